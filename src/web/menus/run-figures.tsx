/** Run statistics: event count and rate, frame rate, memory, and the state hash. */
import { type ReactNode, useEffect } from "react";
import { useSession } from "../shell/session-context.tsx";
import { useAssigns, useRun } from "../state/hooks.ts";
import { formatCount, formatNumber, formatTime } from "../widgets/format.ts";
import { FrameRate } from "../widgets/frame-rate.tsx";
import { useWorkerMemory } from "./use-worker-memory.ts";

const BYTES_PER_MB = 1_000_000;
const HASH_DIGITS = 8;

export function RunFigures() {
  const events = useRun((run) => run.events);
  const rate = useRun((run) => run.eventsPerSecond);
  const planted = useRun((run) => run.defects) ?? [];
  const hash = useRun((run) => run.hash) ?? "";
  const hashAtUs = useRun((run) => run.hashAtUs);
  useHashEachSecond();
  return (
    <dl className="run-figures">
      <div>
        <dt>Events</dt>
        <dd className="data">{formatCount(events)}</dd>
      </div>
      <div>
        <dt>Event rate</dt>
        <dd className="data">{formatNumber(rate, "events/s")}</dd>
      </div>
      <div>
        <dt>Frame rate</dt>
        <FrameRate />
      </div>
      <Memory />
      {planted.length === 0 ? null : (
        <div title="This run has a deliberate bug that violates an invariant.">
          <dt>Seeded bugs</dt>
          <dd className="data">{planted.join(", ")}</dd>
        </div>
      )}
      <div
        title={`State hash ${hash}: the same scenario, seed and interventions give the same hash everywhere.`}
      >
        <dt>State hash</dt>
        <dd className="data">
          {hash.slice(0, HASH_DIGITS) || "–"} at {formatTime(hashAtUs)}
        </dd>
      </div>
    </dl>
  );
}

/** Browsers report a worker's memory only to cross-origin isolated pages, and some never do. */
function Memory(): ReactNode {
  const memory = useWorkerMemory(useRun((run) => run.processes) ?? 0);
  if (memory.kind !== "measured") return null;
  const each = memory.bytesEach === undefined ? "" : `, ${formatNumber(memory.bytesEach, "B")} per process`;
  return (
    <div>
      <dt>Worker memory</dt>
      <dd className="data">{`${formatNumber(memory.bytes / BYTES_PER_MB, "MB")}${each}`}</dd>
    </div>
  );
}

/** The worker hashes a playing run only while it is asked to, and each run that is opened must be asked anew. */
function useHashEachSecond(): void {
  const { client } = useSession();
  const runId = useAssigns("timeline", (timeline) => timeline.runId) ?? null;
  useEffect(() => {
    if (runId === null) return undefined;
    void client.transport({ kind: "hash_seconds", isOn: true });
    return () => void client.transport({ kind: "hash_seconds", isOn: false });
  }, [client, runId]);
}
