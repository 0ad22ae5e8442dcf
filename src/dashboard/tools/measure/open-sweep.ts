/** Lets other pages open the Sweep page and Find good values without importing their code. */

import { uiStore, useRun } from "../../state/hooks.ts";
import { setPage, setParams } from "../../state/ui-store.ts";

/**
 * Opens the Sweep page, and starts a sweep of the open run over a variable's suggested values. Without a name, it varies the run's
 * first factor.
 */
export function startSweepOf(variable: string | undefined, untilS?: number): void {
  setParams(uiStore, "sweep", { vary: variable, until: untilS, starts: true });
  setPage(uiStore, "sweep");
}

/** Opens Find good values, and starts a search of the open run unless it has one. */
export function findGoodValues(): void {
  setParams(uiStore, "advice", { starts: true });
  setPage(uiStore, "advice");
}

/** Whether the open run has live variables, and the parameter that applies a search's answer. */
export function useCanSearch(): boolean {
  return (
    useRun((run) => run.parameterSpecs.some(({ name, isOptional }) => name === "ranges" && isOptional)) ===
    true
  );
}
