/** The dummy and linear baselines of a run on a user's table, for every page that shows a validation score. */
import { useMemo } from "react";
import type { TableBaselines } from "#ml/scoring/index.ts";
import { useRun } from "../../state/hooks.ts";
import type { TimeSeriesData } from "../time-series.tsx";

export function useBaselines(): TableBaselines | undefined {
  return useRun((run) => run.baselines) ?? undefined;
}

/** Adds them to a chart's other baselines. Accuracy is charted in percent, and R² from 0 up. */
export function useBaselineLines(
  timeS: readonly number[],
  others?: TimeSeriesData["baselines"],
): TimeSeriesData["baselines"] {
  const baselines = useBaselines();
  return useMemo(() => {
    if (baselines === undefined) return others;
    const { metric, linear, dummy } = baselines;
    const level = (score: number): number[] =>
      timeS.map(() => (metric === "r2" ? Math.max(0, score) : 100 * score));
    return { ...others, Linear: level(linear.value), Dummy: level(dummy.value) };
  }, [baselines, timeS, others]);
}
