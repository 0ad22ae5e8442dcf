/**
 * The simulation worker's memory use, from `performance.measureUserAgentSpecificMemory`. That API needs cross-origin
 * isolation. Without it no number is shown, and none is estimated.
 */
import { useEffect, useRef, useState } from "react";

export type WorkerMemory =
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
export function useWorkerMemory(processes: number): WorkerMemory {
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
