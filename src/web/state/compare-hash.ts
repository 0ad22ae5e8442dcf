/** Compares the state hash after a journal's replay with the recorded one, if there is one, and reports the result either way. */

import type { Client } from "../../host/client.ts";
import type { JournalRun } from "./journal-file.ts";
import type { RunStore } from "./run-store.ts";
import { addNotice, addRunProblem, type UiStore } from "./ui-store.ts";
import { writeSeconds } from "./virtual-time.ts";

/** Waits for the replay to finish, reports any violation, and compares once. Gives up silently if the user moves on first. */
export function compareHash(
  {
    client,
    runStore,
    uiStore,
  }: { readonly client: Client; readonly runStore: RunStore; readonly uiStore: UiStore },
  wanted: Pick<JournalRun, "untilUs" | "events" | "hash">,
): void {
  let hasToldViolation = false;
  let hasSteppedBack = false;
  const stop = runStore.subscribe(({ assigns: { run } }) => {
    if (run === undefined || run.seekPercent !== null) return;
    const broken = Object.values(run.invariants).find(({ violation }) => violation !== null);
    // A violation at the journal's end is the moment on the screen, so it needs no notice that stays.
    if (broken?.violation && broken.violation.atUs < wanted.untilUs && !hasToldViolation) {
      hasToldViolation = true;
      const { atUs, text } = broken.violation;
      addRunProblem(uiStore, `This journal violates an invariant at t ${writeSeconds(atUs)} s: ${text}`);
    }
    if (hasSteppedBack ? run.events !== wanted.events : run.nowUs < wanted.untilUs) return;
    if (run.nowUs > wanted.untilUs || run.playing) return stop();
    if (run.hashAtUs !== run.nowUs) return;
    // The replay has finished its last instant, but the journal of a single step can end in the middle of it.
    if (wanted.hash !== "" && wanted.events !== undefined && run.events > wanted.events) {
      hasSteppedBack = true;
      return void client.transport({ kind: "seek_count", events: wanted.events });
    }
    stop();
    const where = `replayed to t ${writeSeconds(wanted.untilUs)} s${broken && !hasToldViolation ? ", where it violates an invariant" : ""}`;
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
