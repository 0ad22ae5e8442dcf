/** The Tests page: runs the platform's test suites on a node, and lists their results. */
import { type ReactNode, useState } from "react";
import type { Suite } from "../../../platform/cluster/index.ts";
import type { LensProps } from "../../../web/lens.ts";
import { Card, Page } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { formatValue } from "../measure/format.ts";
import type { TestsAssigns } from "../view/assigns.ts";
import { Choice } from "./choice.tsx";
import "./roadmap.css";

type Row = TestsAssigns["results"][number];

const PURPOSES: Readonly<Record<Suite, string>> = {
  integration: "A read through Raft, 40 times. On a healthy cluster every failure is a flake.",
  waiting: "The same test by sleep, by poll and by event. A Raft follower shows the difference best.",
  fixture: "Concurrent tests that each start a server and look it up by name.",
  leak: "Cycles of start and stop. The test with the planted leak should fail.",
  benchmark:
    "Times every service. A later run fails if its p99 is more than 5% above the first, beyond noise.",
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
  { title: "Run", value: ({ node, run, suite }) => `${node} #${run} ${suite}`, widthPx: 150 },
  { title: "Figures", value: figuresOf, widthPx: 720 },
];

export function Lens({ assigns: { suites, nodes, queue, results }, act }: LensProps<"tests">): ReactNode {
  const [suite, setSuite] = useState<Suite>("integration");
  const [chosen, setChosen] = useState("");
  const target = nodes.includes(chosen) ? chosen : nodes[0];
  if (target === undefined)
    return (
      <EmptyState title="No test runner is running" reason="Each running node of the platform has one." />
    );
  return (
    <Page
      label="Tests"
      lead="These suites run inside the simulation. The roadmap's flags decide how they are written."
    >
      <Card title="Run a suite">
        <div className="roadmap-controls">
          <Choice label="Suite" value={suite} options={suites} onChoose={setSuite} />
          <Choice label="Node" value={target} options={nodes} onChoose={setChosen} />
          <Button variant="primary" onPress={() => act({ kind: "run_tests", target, suite })}>
            Run tests
          </Button>
          <span role="status">{queue.length === 0 ? "" : `In progress: ${queue.join(", ")}`}</span>
          <p className="roadmap-note">{PURPOSES[suite]}</p>
        </div>
      </Card>
      <Card title="Results" hint="Newest first">
        <Table
          label="Test results"
          columns={COLUMNS}
          rows={results}
          rowId={({ node, run, test }) => `${node} ${run} ${test}`}
          visibleRowsMax={18}
          empty="No test has run yet."
        />
      </Card>
    </Page>
  );
}
