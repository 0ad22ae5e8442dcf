/** Would this world be faster on two workers? Says how it runs and why, and measures it here on request. */
import { useStore } from "zustand";
import type { ModeMetrics } from "../../host/mode-choice.ts";
import { PlainTable } from "../parts/plain-table.tsx";
import { experimentStore } from "../state/experiment-store.ts";
import { useRun } from "../state/hooks.ts";
import { Button } from "../widgets/button.tsx";
import { formatDuration } from "../widgets/format.ts";
import { ProgressRow } from "./progress-row.tsx";

const US_PER_MS = 1_000;

export function WorkersTab() {
  const facade = useStore(experimentStore, (state) => state.facade);
  const modes = useStore(experimentStore, (state) => state.modes);
  const title = useRun((run) => run.scenarioTitle) ?? "This scenario";
  const isRunning = modes?.status === "running";
  const needsOneWorker = useRun((run) => run.needsOneWorker);
  if (needsOneWorker)
    return (
      <p>
        <strong>{title} always runs on one worker.</strong> Erlang's connections are simulated with both ends
        in one place, so its nodes cannot be sharded.
      </p>
    );
  return (
    <>
      <p>
        <strong>The interactive run always uses one worker</strong>, whatever its size: invariant checking,
        tracing and time travel need the whole cluster in one place.
      </p>
      <p className="hint measure-what">
        A headless run can be sharded across several workers. Each simulates one time window, as long as the
        minimum network latency, and then they exchange messages. This is faster only if a window contains
        enough events.
      </p>
      <div className="control-row">
        <Button
          disabled={facade === null || isRunning}
          onPress={() => void experimentStore.getState().verbs?.compareModes()}
        >
          Measure {title} on one and two workers
        </Button>
      </div>
      {isRunning ? (
        <ProgressRow label="Workers" share={null} text="Running both configurations alternately…" isRunning />
      ) : null}
      {modes?.figures == null ? null : <Verdict scenario={modes.scenario} figures={modes.figures} />}
    </>
  );
}

function Verdict({ scenario, figures }: { readonly scenario: string; readonly figures: ModeMetrics }) {
  const { workers, eventsPerWindow, breakEven, aloneMs, spreadMs, virtualUs, isEqual } = figures;
  const { eventUs, exchangeUs } = figures;
  const rows = [
    ["Events per window", writeCount(eventsPerWindow)],
    ["Time per event", formatDuration(eventUs)],
    ["Time per exchange between workers", formatDuration(exchangeUs)],
    ["Break-even for two workers", `${Math.ceil(breakEven)} events per window`],
    [`Time to simulate ${formatDuration(virtualUs)} on one worker`, formatDuration(aloneMs * US_PER_MS)],
    ["The same on two workers", formatDuration(spreadMs * US_PER_MS)],
  ] as const;
  return (
    <section className="slab measure-found" aria-label="Recommended worker count">
      <p role="status">
        <strong>{workers === 1 ? "One worker" : `${workers} workers`}</strong> for{" "}
        <span className="data">{scenario}</span>: {reasonOf(figures)}
      </p>
      <PlainTable
        className="ruled measure-table"
        caption="Measured on this machine, just now"
        hidesCaption
        columns={[
          { cell: ([name]) => name },
          { cell: ([, value]) => value, className: "number measure-number" },
        ]}
        rows={rows}
        rowId={([name]) => name}
      />
      <p className="hint measure-hint">
        {isEqual
          ? "Both reached the same state hash. Measured on this machine, just now, without shared memory."
          : "The state hashes differ. This is a bug in the simulator: please report this run."}
      </p>
    </section>
  );
}

/** Explains the worker count by comparing the events per window with the break-even number. */
function reasonOf({ workers, eventsPerWindow, breakEven }: ModeMetrics): string {
  const holds = `a window contains ${writeCount(eventsPerWindow)} events`;
  const needs = `two workers break even at ${Math.ceil(breakEven)}`;
  if (workers > 1) return `${holds}, and ${needs}.`;
  return eventsPerWindow < breakEven
    ? `${holds}, but ${needs}.`
    : `${holds}; ${needs}, but the speedup would be under 20%.`;
}

function writeCount(count: number): string {
  return count < 10 ? count.toFixed(1) : String(Math.round(count));
}
