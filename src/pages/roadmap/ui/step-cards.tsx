/** The cards below a step's picture: the fix and the metric that it moves, or the roadmap's snippets. */

import type { ReactNode } from "react";
import type { FaultStep, MetricId, Story } from "../../../features/roadmap/index.ts";
import { Card } from "../../../web/parts/page.tsx";
import { DEBT_PROGRAMS, ROADMAP_SNIPPETS, runSnippet } from "../../../web/playground/roadmap-code.ts";
import { useSession } from "../../../web/shell/session-context.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { Icon } from "../../../web/widgets/icon.tsx";
import { diffLines } from "./diff.ts";
import { openProgram } from "./open-runs.ts";
import { describeTarget, formatMetric, METRIC_TITLES } from "./wording.ts";

const DIFF_LINES_MAX = 5;
const SIGNS = { removed: "−", added: "+", kept: " " } as const;

const FIXES = {
  registry: "The fix: call the configured backend",
  supervision: "The fix: start it under a supervisor",
  calls: "The fix: cast instead of call",
} as const;

export function FixCard({ debt }: { readonly debt: keyof typeof FIXES }): ReactNode {
  const session = useSession();
  const { before, after } = DEBT_PROGRAMS[debt];
  const buttons = (
    <div className="control-row">
      <Button onPress={() => void openProgram(session, debt, "before")}>Run before</Button>
      <Button variant="primary" onPress={() => void openProgram(session, debt, "after")}>
        Run after
      </Button>
    </div>
  );
  return (
    <Card title={FIXES[debt]} hint="in Elixir" action={buttons}>
      <div className="roadmap-code">
        {diffLines(before.text, after.text, DIFF_LINES_MAX).map(({ change, text }) => (
          <code key={change + text} data-change={change}>{`${SIGNS[change]} ${text}`}</code>
        ))}
      </div>
    </Card>
  );
}

export function FailoverCard({ onWatch }: { readonly onWatch: () => void }): ReactNode {
  return (
    <Card
      title="The fix: supervise across nodes"
      action={
        <Button variant="primary" onPress={onWatch}>
          Watch it recover
        </Button>
      }
    >
      <p className="roadmap-prose">
        A supervisor restarts only the processes of its own node, and dies with that node. The distributed
        supervisor records in the cluster's Raft log where each agent runs. When a node stops answering, it
        starts that node's agents on the others.
      </p>
    </Card>
  );
}

/** The metric of each step, and the phases after which it is shown. */
const STEP_METRICS: Readonly<Record<FaultStep, readonly [MetricId, readonly number[]]>> = {
  registry: ["backend_delegation", [0, 1]],
  supervision: ["supervision_coverage", [0, 1, 3]],
  calls: ["call_reduction", [1, 2]],
  failover: ["agents_lost", [3, 4]],
};

export function MetricCard({ story, step }: { readonly story: Story; readonly step: FaultStep }): ReactNode {
  const [id, stages] = STEP_METRICS[step];
  const metric = story.metrics[id];
  const cells = stages.map((stage) => ({ stage, value: null, met: false, ...metric.cells[stage] }));
  const isMet = cells.at(-1)?.met === true;
  return (
    <Card title={METRIC_TITLES[id][0]}>
      <ol className="roadmap-figures">
        {cells.map(({ stage, value, met }, index) => (
          <li key={stage} data-tone={met ? "good" : index === 0 ? "bad" : "warning"}>
            <strong>{formatMetric(id, value)}</strong>{" "}
            <span className="hint">{index === 0 ? "before" : `after phase ${stage}`}</span>
          </li>
        ))}
      </ol>
      <p className="roadmap-target" data-met={isMet}>
        <Icon name={isMet ? "check" : "close"} size={18} />
        {`Target ${isMet ? "met" : "not met"}: ${describeTarget(id, metric)}`}
      </p>
    </Card>
  );
}

/** Its first call, with the arguments on a line of their own. */
function abbreviateSnippet(text: string): string {
  const [call = ""] = text.replace(/^\{.*?\} = /, "").split("\n");
  return call
    .replace(/%\{.*\}/, "%{…}")
    .replace("(", "(\n  ")
    .replaceAll(".", "\u200b.");
}

export function SnippetCards(): ReactNode {
  const session = useSession();
  return Object.values(ROADMAP_SNIPPETS).map(({ title, text }, index, all) => {
    const variant = index === all.length - 1 ? "primary" : "plain";
    const run = (
      <Button variant={variant} onPress={() => void runSnippet(session, text)}>
        Run
      </Button>
    );
    return (
      <Card key={title} title={title} action={run}>
        <code className="roadmap-snippet">{abbreviateSnippet(text)}</code>
      </Card>
    );
  });
}
