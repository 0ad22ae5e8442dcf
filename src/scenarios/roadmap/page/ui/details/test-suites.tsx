/** Runs the platform's test suites on a node, and lists their results. */
import { type ReactNode, useState } from "react";
import { Card } from "#dashboard/parts/page.tsx";
import { type Column, Table } from "#dashboard/parts/table.tsx";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import type { Suite } from "#mabeam/platform/index.ts";
import type { Action } from "#worker/protocol.ts";
import { formatValue } from "../../../index.ts";
import type { TestsData } from "../../view/assigns.ts";
import { Choice } from "./choice.tsx";

type Row = TestsData["results"][number];

const TITLES: Readonly<Record<Suite, string>> = {
  integration: "Integration tests",
  waiting: "Three ways to wait",
  fixture: "Tests that start servers",
  leak: "Leak tests",
  benchmark: "Benchmarks",
  overhead: "Supervision overhead",
};

const PURPOSES: Readonly<Record<Suite, string>> = {
  integration: "A read through Raft, 40 times. On a healthy cluster every failure is a flake.",
  waiting: "The same test by sleep, by poll and by event. A Raft follower shows the difference best.",
  fixture: "Concurrent tests that each start a server and look it up by name.",
  leak: "Cycles of start and stop. The test with the planted leak should fail.",
  benchmark:
    "Times a real operation of every service against a budget. A later run fails if its p99 is more than 5% above the first, beyond noise.",
  overhead: "Times bare spawns and supervised tasks.",
};

/** In the order shown. */
const FIGURES: readonly (readonly [name: string, title: string])[] = [
  ["failures", "failures"],
  ["runs", "runs"],
  ["foreignServers", "saw another test's server"],
  ["growth", "growth"],
  ["slope", "slope"],
  ["baselineSlope", "idle slope"],
  ["p99Ms", "p99"],
  ["p99HighMs", "upper limit"],
  ["p95Ms", "p95"],
  ["medianMs", "median"],
  ["budgetMs", "budget"],
  ["meanMs", "mean"],
  ["samples", "samples"],
];

function figuresOf({ figures }: Row): string {
  return FIGURES.filter(([name]) => name in figures)
    .map(([name, title]) => `${title} ${formatValue(figures[name] ?? null, name.endsWith("Ms") ? "ms" : "")}`)
    .join(", ");
}

const COLUMNS: readonly Column<Row>[] = [
  { title: "Test", value: ({ test }) => test, widthPx: 260 },
  {
    title: "Verdict",
    value: ({ verdict }) => verdict,
    render: ({ verdict }) => (
      <span data-bad={verdict !== "passed"} className="roadmap-verdict">
        {verdict}
      </span>
    ),
    widthPx: 100,
  },
  { title: "Run", value: ({ node, run }) => `${run} on ${node}`, widthPx: 90 },
  { title: "Figures", value: figuresOf, widthPx: 800 },
];

interface Props {
  readonly data: TestsData;
  readonly act: (action: Action) => void;
}

export function TestSuites({ data: { suites, nodes, queue, results }, act }: Props): ReactNode {
  const [suite, setSuite] = useState<Suite>("integration");
  const [chosen, setChosen] = useState("");
  const target = nodes.includes(chosen) ? chosen : nodes[0];
  if (target === undefined) return null;
  const waiting = queue.map((one) => `${TITLES[one.suite]} on ${one.node}`).join(", ");
  return (
    <Card
      title="Test suites"
      hint="They run inside the simulation, and the stage decides how they are written"
    >
      <div className="control-row roadmap-controls">
        <Choice
          label="Suite"
          value={suite}
          options={suites}
          textOf={(one) => TITLES[one]}
          onChoose={setSuite}
        />
        <Choice label="Node" value={target} options={nodes} onChoose={setChosen} />
        <Button onPress={() => act({ kind: "run_tests", target, suite })}>Run the suite</Button>
        <span role="status">{waiting === "" ? "" : `In progress: ${waiting}`}</span>
        <p className="hint roadmap-note">{PURPOSES[suite]}</p>
      </div>
      {results.length === 0 ? null : (
        <Table
          label="Test results"
          columns={COLUMNS}
          rows={results}
          rowId={({ node, run, test }) => `${node} ${run} ${test}`}
          visibleRowsMax={18}
          empty="No test has run yet."
        />
      )}
    </Card>
  );
}
