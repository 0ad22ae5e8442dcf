/** Compares the state hash after a journal's replay with the recorded one, if there is one, and reports the result either way. */

import type { RunStore } from "./run-store.ts";
import { addNotice, addRunProblem, type UiStore } from "./ui-store.ts";
import { writeSeconds } from "./virtual-time.ts";

/** Waits for the replay to arrive, then compares once. Gives up silently when the person moves on before. */
export function compareHash(
  runStore: RunStore,
  uiStore: UiStore,
  wanted: { readonly untilUs: number; readonly hash: string },
): void {
  const stop = runStore.subscribe(({ assigns: { run } }) => {
    if (run === undefined || run.seekPercent !== null || run.nowUs < wanted.untilUs) return;
    if (run.nowUs > wanted.untilUs || run.playing) return stop();
    if (run.hashAtUs !== wanted.untilUs) return;
    stop();
    const where = `replayed to t ${writeSeconds(wanted.untilUs)} s`;
    if (wanted.hash === "") addNotice(uiStore, "info", `Journal ${where}.`);
    else if (run.hash === wanted.hash)
      addNotice(uiStore, "info", `Journal ${where}: the same state, hash ${run.hash}.`);
    else
      addRunProblem(
        uiStore,
        `Journal ${where}, but the state differs: hash ${run.hash} instead of ${wanted.hash}.`,
      );
  });
}
