/** Lets other pages open the Sweep page without importing its code. */

import { uiStore } from "../state/hooks.ts";
import { setPage, setParams } from "../state/ui-store.ts";

/**
 * Opens the Sweep page, and starts a sweep of the open run over a variable's suggested values. Without a name, it varies the run's
 * first factor.
 */
export function startSweepOf(variable: string | undefined, untilS?: number): void {
  setParams(uiStore, "sweep", { vary: variable, until: untilS, starts: true });
  setPage(uiStore, "sweep");
}
