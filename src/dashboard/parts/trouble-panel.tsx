/**
 * The error panel for a halted run or a lost worker: the cause, the seed and time to reproduce it, the last events, and
 * a recovery button.
 */

import { runStore, uiStore, useRun, useRunState } from "../state/hooks.ts";
import type { Connection } from "../state/run-store.ts";
import { useSession } from "../state/session-context.tsx";
import { Button } from "./widgets/button.tsx";
import { formatTime } from "./widgets/format.ts";
import "./trouble.css";

type Trouble = Exclude<Connection, { readonly kind: "connecting" | "live" }>;

const TITLES = {
  halted: "The run stopped: an engine assertion failed",
  unresponsive: "The simulation worker is not responding",
  lost: "The simulation worker has crashed",
} as const;

const ADVICE = {
  halted: "This is a bug in the simulator, not in the simulated system. The report reproduces it.",
  unresponsive: "It may just be busy. This notice disappears when it responds.",
  lost: "Reopening replays the same scenario, seed and interventions in a new worker, up to this time.",
} as const;

const CODE_ADVICE = "Your draft is kept. To crash only a process, call exit(reason) instead of throwing.";

export function TroublePanel({ trouble }: { readonly trouble: Trouble }) {
  const session = useSession();
  const hasRun = useRun(() => true) ?? false;
  const hasCode = useRunState((state) => state.code !== undefined);
  const isSlow = trouble.kind === "unresponsive" || (trouble.kind === "lost" && trouble.isTimeout === true);
  const blamesCode = hasCode && !isSlow;
  const title = blamesCode ? "The run stopped: an error in your code" : titleOf(trouble, hasRun);
  const { cause, lastEvents } = explain(trouble);
  return (
    <section className="trouble trouble-cover" role="alert" aria-label={title}>
      <h2>{title}</h2>
      <p className="data">{cause}</p>
      {hasRun ? (
        <Whereabouts trouble={trouble} advice={blamesCode ? CODE_ADVICE : ADVICE[trouble.kind]} />
      ) : null}
      <div className="control-row">
        <Button variant="primary" onPress={() => void session.reopen(momentBefore(trouble))}>
          {hasRun ? REOPEN[trouble.kind] : "Try again"}
        </Button>
        {hasCode ? (
          <Button onPress={() => uiStore.setState({ editorOpen: true })}>Show the code</Button>
        ) : null}
        <Button onPress={() => void navigator.clipboard.writeText(report(trouble, session.linkHash()))}>
          Copy report
        </Button>
      </div>
      {lastEvents.length === 0 ? null : <LastEvents lines={lastEvents} />}
    </section>
  );
}

function titleOf(trouble: Trouble, hasRun: boolean): string {
  if (trouble.kind === "lost" && trouble.isTimeout) return "The run took too long, and was stopped";
  return hasRun ? TITLES[trouble.kind] : "The cluster could not start";
}

const REOPEN = {
  halted: "Reopen just before the failure",
  unresponsive: "Reopen the run where it was",
  lost: "Reopen the run where it was",
} as const;

function Whereabouts({ trouble, advice }: { readonly trouble: Trouble; readonly advice: string }) {
  const seed = useRun((run) => run.seed);
  const nowUs = useRun((run) => run.nowUs);
  const { halt } = explain(trouble);
  return (
    <p className="trouble-quiet">
      Seed <span className="data">{halt?.seed ?? seed}</span>, at{" "}
      <span className="data">{formatTime(halt?.atUs ?? nowUs)}</span>. {advice}
    </p>
  );
}

function LastEvents({ lines }: { readonly lines: readonly string[] }) {
  return (
    <>
      <h3>Last events</h3>
      <ol className="slab trouble-events data">
        {lines.map((text, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a fixed list of lines that may repeat
          <li key={index}>{text}</li>
        ))}
      </ol>
    </>
  );
}

/** Cause and last events of any trouble in one shape. */
function explain(trouble: Trouble) {
  if (trouble.kind === "halted")
    return { cause: trouble.halt.message, lastEvents: trouble.halt.lastEvents, halt: trouble.halt };
  return { cause: trouble.cause, lastEvents: trouble.lastEvents, halt: null };
}

/** The last microsecond before a halt; undefined means: where the run was. */
function momentBefore(trouble: Trouble): number | undefined {
  return trouble.kind === "halted" ? trouble.halt.atUs - 1 : undefined;
}

function report(trouble: Trouble, hash: string): string {
  const { run } = runStore.getState().assigns;
  const { cause, lastEvents, halt } = explain(trouble);
  const lines = [
    titleOf(trouble, true),
    cause,
    `scenario ${run?.scenario ?? "unknown"}, seed ${halt?.seed ?? run?.seed ?? "unknown"}`,
    `time ${halt?.atUs ?? run?.nowUs ?? 0} µs, state hash ${run?.hash ?? "unknown"} at ${run?.hashAtUs ?? 0} µs`,
    `link ${hash}`,
    `browser ${navigator.userAgent}`,
    "last events:",
    ...lastEvents,
  ];
  return `${lines.join("\n")}\n`;
}
