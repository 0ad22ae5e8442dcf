/** The run details popover: seed, stop time, hash and rates, and branches. */
import { type ReactNode, useEffect, useRef, useState } from "react";
import { parseTime } from "#beam/world/faults/quantities.ts";
import { type OverlayProps, Popover } from "../../parts/aria/popover.tsx";
import { formatCount, formatNumber, formatTime } from "../../parts/widgets/format.ts";
import { FrameRate } from "../../parts/widgets/frame-rate.tsx";
import { partsOff } from "../../state/display.ts";
import { useAssigns, useRun, useUi } from "../../state/hooks.ts";
import { useSession } from "../../state/session-context.tsx";
import { writeSeconds } from "../../state/virtual-time.ts";
import { BranchPanel } from "./branch-panel.tsx";
import { SeedField } from "./seed-field.tsx";
import { useDraft } from "./use-draft.ts";
import "./panels.css";

export function DetailsPopover(overlay: OverlayProps): ReactNode {
  const off = partsOff(useUi((state) => state.display));
  return (
    <Popover {...overlay} placement="top end">
      <div className="menu-panel">
        <div className="control-row menu-panel-row">
          <SeedField />
          <RunUntil />
        </div>
        {off.includes("figures") ? null : <RunFigures />}
        {off.includes("strip") || off.includes("lock-time") ? null : <BranchPanel />}
      </div>
    </Popover>
  );
}

/** A field for the time at which the run pauses automatically. Empty means never. */
function RunUntil() {
  const session = useSession();
  const untilUs = useRun((run) => run.untilUs);
  const isOpen = useRun(() => true) ?? false;
  const { draft, problem, inputId, problemId, submit, field } = useDraft({
    parse: (text) => {
      const time = parseTime(text);
      return time.ok ? time.value : time.error;
    },
    take: (us) => void session.transport({ kind: "run_until", us }),
  });
  return (
    <form className="control-row menu-field" onSubmit={submit}>
      <label htmlFor={inputId}>Run until</label>
      <input
        {...field}
        inputMode="decimal"
        placeholder="–"
        disabled={!isOpen}
        value={draft ?? (untilUs === null ? "" : writeSeconds(untilUs))}
        title="Virtual time in seconds at which the run pauses. Press Enter to run."
      />
      <span aria-hidden="true">s</span>
      {problem === null ? null : (
        <p id={problemId} role="alert">
          {problem}
        </p>
      )}
    </form>
  );
}

// Run statistics: event count and rate, frame rate, memory, and the state hash.

const BYTES_PER_MB = 1_000_000;
const HASH_DIGITS = 8;

function RunFigures() {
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

// The simulation worker's memory use, from `performance.measureUserAgentSpecificMemory`. That API needs cross-origin
// isolation. Without it no number is shown, and none is estimated.

type WorkerMemory =
  | { readonly kind: "measuring" }
  | { readonly kind: "measured"; readonly bytes: number; readonly bytesEach: number | undefined }
  | { readonly kind: "unavailable" };

interface Breakdown {
  readonly bytes: number;
  readonly attribution: readonly { readonly scope: string }[];
}

type Measure = () => Promise<{ readonly breakdown: readonly Breakdown[] }>;

const EVERY_MS = 5_000;
const WORKER_SCOPE = "DedicatedWorkerGlobalScope";

/**
 * The browser's own measurement; undefined where it is not offered. It needs a host that sends `Cross-Origin-Opener-Policy:
 * same-origin` and `Cross-Origin-Embedder-Policy: require-corp`.
 */
function memoryMeasure(): Measure | undefined {
  const { measureUserAgentSpecificMemory: measure } = performance as {
    measureUserAgentSpecificMemory?: Measure;
  };
  return globalThis.crossOriginIsolated === true && measure !== undefined
    ? measure.bind(performance)
    : undefined;
}

function workerBytes(breakdown: readonly Breakdown[]): number {
  return breakdown
    .filter(({ attribution }) => attribution.some(({ scope }) => scope === WORKER_SCOPE))
    .reduce((sum, { bytes }) => sum + bytes, 0);
}

/** A measurement takes seconds, so the result is undefined if the process count changed by more than 5% meanwhile. */
export function bytesPerProcess(bytes: number, before: number, after: number): number | undefined {
  return after > 0 && Math.abs(after - before) <= after / 20 ? bytes / after : undefined;
}

/** `processes` is the current number of live processes. */
function useWorkerMemory(processes: number): WorkerMemory {
  const living = useRef(processes);
  useEffect(() => {
    living.current = processes;
  }, [processes]);
  const [memory, setMemory] = useState<WorkerMemory>({ kind: "measuring" });
  useEffect(() => {
    const measure = memoryMeasure();
    if (measure === undefined) {
      setMemory({ kind: "unavailable" });
      return undefined;
    }
    let isOver = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const again = async () => {
      try {
        const before = living.current;
        const { breakdown } = await measure();
        if (isOver) return;
        const bytes = workerBytes(breakdown);
        setMemory({ kind: "measured", bytes, bytesEach: bytesPerProcess(bytes, before, living.current) });
        timer = setTimeout(again, EVERY_MS);
      } catch {
        if (!isOver) setMemory({ kind: "unavailable" });
      }
    };
    void again();
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  }, []);
  return memory;
}
