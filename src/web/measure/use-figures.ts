/** The metrics that Measure lists, with the score named for the open run's task. */
import { useStore } from "zustand";
import type { MetricFacts } from "../../analysis/experiments/metric-list.ts";
import { hasOwnTeam } from "../../catalog/folders.ts";
import { experimentStore } from "../state/experiment-store.ts";
import { useRun } from "../state/hooks.ts";

export function useFigures(): readonly MetricFacts[] {
  const figures = useStore(experimentStore, (state) => state.facade?.figures) ?? [];
  const isRegression = useRun((run) => run.baselines?.metric === "r2");
  const isOwnTeam = useRun(hasOwnTeam);
  if (isOwnTeam) return figures.filter(({ id }) => id !== "accuracy" && id !== "tasks");
  return figures.map((facts) =>
    isRegression && facts.id === "accuracy" ? { ...facts, title: "Validation R²" } : facts,
  );
}
