/** Measured performance of the process map: frame rate, event rate and worker memory. */
import { useRun } from "../../../../web/state/hooks.ts";
import { formatCount, formatNumber } from "../../../../web/widgets/format.ts";
import { FrameRate } from "../../../../web/widgets/frame-rate.tsx";
import { useWorkerMemory } from "./use-worker-memory.ts";

const BYTES_PER_MB = 1_000_000;
const NO_MEMORY = "Browsers report worker memory only to cross-origin isolated pages, and some never do.";
const MEMORY_SOURCE =
  "Memory of the whole simulation worker as measured by the browser, divided by the number of live processes.";

export interface DensityFiguresProps {
  readonly total: number;
  /** Slots per side of a raster cell. */
  readonly cell: number;
}

export function DensityFigures({ total, cell }: DensityFiguresProps) {
  const rate = useRun((run) => run.eventsPerSecond);
  return (
    <dl className="density-figures">
      <div>
        <dt>one cell</dt>
        <dd className="data">{cell === 1 ? "1 process" : `${formatCount(cell * cell)} slots`}</dd>
      </div>
      <div>
        <dt>page</dt>
        <FrameRate />
      </div>
      <div>
        <dt>worker</dt>
        <dd className="data">{formatNumber(rate, "events/s")}</dd>
      </div>
      <Memory total={total} />
    </dl>
  );
}

function Memory({ total }: { readonly total: number }) {
  const memory = useWorkerMemory(total);
  if (memory.kind !== "measured") {
    const isRefused = memory.kind === "unavailable";
    return (
      <div title={isRefused ? NO_MEMORY : MEMORY_SOURCE}>
        <dt>memory</dt>
        <dd>{isRefused ? "not measurable in this browser" : "measuring…"}</dd>
      </div>
    );
  }
  return (
    <div title={MEMORY_SOURCE}>
      <dt>memory</dt>
      <dd className="data">
        {formatNumber(memory.bytes / BYTES_PER_MB, "MB")}
        {total === 0 ? null : `, ${eachText(memory.bytesEach)}`}
      </dd>
    </div>
  );
}

function eachText(bytesEach: number | undefined): string {
  return bytesEach === undefined ? "measuring per process…" : `${formatNumber(bytesEach, "B")} per process`;
}
