/** The way from other pages to the Sweep page. It holds none of that page's code. */

import { uiStore } from "../state/hooks.ts";
import { setPage, setParams } from "../state/ui-store.ts";

/** Sweeps a variable over its suggested values at once, with the open run's inputs. Without a name it takes the run's first. */
export function startSweepOf(variable: string | undefined, untilS?: number): void {
  setParams(uiStore, "sweep", { vary: variable, until: untilS, starts: true });
  setPage(uiStore, "sweep");
}
