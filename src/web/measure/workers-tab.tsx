/** Would this world be faster on two workers? Says how it runs and why, and measures it here on request. */
import { useStore } from "zustand";
import type { ModeMetrics } from "../../host/mode-choice.ts";
import { experimentStore } from "../state/experiment-store.ts";
import { useRun } from "../state/hooks.ts";
import { Button } from "../widgets/button.tsx";
import { formatDuration } from "../widgets/format.ts";
import { ProgressRow } from "./progress-row.tsx";

const US_PER_MS = 1_000;

export function WorkersTab() {
  const facade = useStore(experimentStore, (state) => state.facade);
  const modes = useStore(experimentStore, (state) => state.modes);
  const title = useRun((run) => run.scenarioTitle) ?? "This world";
  const isRunning = modes?.status === "running";
  return (
    <>
      <p>
        <strong>The run you watch lives in one worker</strong>, whatever its size: invariants, the record and
        going back need the whole world in one place.
      </p>
      <p className="measure-what">
        A world without a screen can be spread over several workers. They play one window, as long as the
        shortest delay between nodes, and then tell each other what they sent. That pays when a window holds
        enough events.
      </p>
      <div className="measure-buttons">
        <Button
          disabled={facade === null || isRunning}
          onPress={() => void experimentStore.getState().verbs?.compareModes()}
        >
          Measure {title} on one and on two workers
        </Button>
      </div>
      {isRunning ? (
        <ProgressRow label="Workers" share={null} text="Playing it on both, in turns…" isRunning />
      ) : null}
      {modes?.figures == null ? null : <Verdict scenario={modes.scenario} figures={modes.figures} />}
    </>
  );
}

function Verdict({ scenario, figures }: { readonly scenario: string; readonly figures: ModeMetrics }) {
  const { workers, eventsPerWindow, breakEven, aloneMs, spreadMs, virtualUs, isEqual } = figures;
  const { eventUs, exchangeUs } = figures;
  const rows = [
    ["Events in a window", writeCount(eventsPerWindow)],
    ["One event", formatDuration(eventUs)],
    ["One exchange between two workers", formatDuration(exchangeUs)],
    ["Two workers pay from", `${Math.ceil(breakEven)} events in a window`],
    [`${formatDuration(virtualUs)} of it on one worker`, formatDuration(aloneMs * US_PER_MS)],
    ["The same on two workers", formatDuration(spreadMs * US_PER_MS)],
  ] as const;
  return (
    <section className="measure-found" aria-label="Which mode serves this world">
      <p role="status">
        <strong>{workers === 1 ? "One worker" : `${workers} workers`}</strong> for{" "}
        <span className="data">{scenario}</span>: {reasonOf(figures)}
      </p>
      <table className="measure-table">
        <caption className="visually-hidden">Measured on this machine, just now</caption>
        <tbody>
          {rows.map(([name, value]) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td className="number measure-number">{value}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className="measure-hint">
        {isEqual
          ? "Both came to the same state hash. Measured on this machine, just now, without shared memory."
          : "The two came to different hashes. That must never happen: please report this run."}
      </p>
    </section>
  );
}

/** Why so many: what a window holds, beside what it must hold. */
function reasonOf({ workers, eventsPerWindow, breakEven }: ModeMetrics): string {
  const holds = `a window holds ${writeCount(eventsPerWindow)} events`;
  const needs = `two workers pay from ${Math.ceil(breakEven)}`;
  if (workers > 1) return `${holds}, and ${needs}.`;
  return eventsPerWindow < breakEven
    ? `${holds}, but ${needs}.`
    : `${holds}; ${needs}, but they would gain less than a fifth.`;
}

function writeCount(count: number): string {
  return count < 10 ? count.toFixed(1) : String(Math.round(count));
}
