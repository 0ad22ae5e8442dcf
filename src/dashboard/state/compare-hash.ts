/** Compares the state hash after a journal's replay with the recorded one, if there is one, and reports the result either way. */

import { describeOtherVersion, isEarlierEngine } from "#beam/world/engine.ts";
import type { Client } from "#worker/client.ts";
import type { JournalRun } from "./journal-file.ts";
import type { RunStore } from "./run-store.ts";
import { addNotice, addRunProblem, type UiStore } from "./ui-store.ts";
import { writeSeconds } from "./virtual-time.ts";

/** The scrubber's ids are positive, and those of `arriveAt` negative. */
const FIRST_INSTANT_SEEK_ID = 0;

/** A replay with more events than this beyond those of another version's journal is another run, and not its last instant. */
const INSTANT_EVENTS_MAX = 1_000;

/** Waits for the replay to finish, reports any violation, and compares once. If the user plays on first, only another version's note is given. */
export function compareHash(
  {
    client,
    runStore,
    uiStore,
  }: { readonly client: Client; readonly runStore: RunStore; readonly uiStore: UiStore },
  wanted: Pick<JournalRun, "untilUs" | "events" | "hash" | "inputs" | "otherEngine">,
): void {
  let hasToldViolation = false;
  let hasSought = false;
  let hasSteppedBack = false;
  const { otherEngine } = wanted;
  const note =
    otherEngine === undefined
      ? undefined
      : describeOtherVersion({ ...wanted, isJournal: true, isNewer: !isEarlierEngine(otherEngine) });
  const events = wanted.hash === "" ? undefined : wanted.events;
  const { openRequests } = runStore.getState();
  const stop = runStore.subscribe((state) => {
    if (state.openRequests !== openRequests) return stop();
    const { run } = state.assigns;
    if (run === undefined || run.seekPercent !== null) return;
    const broken = Object.values(run.invariants).find(({ violation }) => violation !== null);
    // A violation at the journal's end is the moment on the screen, so it needs no notice that stays.
    if (broken?.violation && broken.violation.atUs < wanted.untilUs && !hasToldViolation) {
      hasToldViolation = true;
      const { atUs, text } = broken.violation;
      addRunProblem(uiStore, `This journal violates an invariant at t ${writeSeconds(atUs)} s: ${text}`);
    }
    if (hasSteppedBack ? run.events !== events : run.nowUs < wanted.untilUs) return;
    if (run.nowUs > wanted.untilUs || run.playing) {
      if (note !== undefined) addNotice(uiStore, "info", note);
      return stop();
    }
    if (run.hashAtUs !== run.nowUs) return;
    // A run that is opened at time 0 has handled no event yet.
    if (wanted.untilUs === 0 && wanted.hash !== "" && events !== 0 && run.seekId !== FIRST_INSTANT_SEEK_ID) {
      if (hasSought) return;
      hasSought = true;
      return void client.transport({ kind: "seek", us: 0, id: FIRST_INSTANT_SEEK_ID });
    }
    // The replay has finished its last instant, but the journal of a single step can end in the middle of it.
    const surplusMax = otherEngine === undefined ? Number.POSITIVE_INFINITY : INSTANT_EVENTS_MAX;
    if (events !== undefined && run.events > events && run.events - events <= surplusMax) {
      hasSteppedBack = true;
      return void client.transport({ kind: "seek_count", events });
    }
    stop();
    const where = `replayed to t ${writeSeconds(wanted.untilUs)} s${broken && !hasToldViolation ? ", where it violates an invariant" : ""}`;
    if (note !== undefined && run.hash !== wanted.hash) {
      const isUnfinished = run.invariants["tests_pass"]?.whyIdle !== undefined;
      const next = isUnfinished ? " Its tests are still running: press Play for their verdict." : "";
      addNotice(uiStore, "info", `Journal ${where}. ${note}${next}`);
      // That version's count of events means nothing in a run that differs.
      if (hasSteppedBack) void client.transport({ kind: "seek", us: wanted.untilUs });
    } else if (wanted.hash === "") addNotice(uiStore, "info", `Journal ${where}.`);
    else if (run.hash === wanted.hash)
      addNotice(uiStore, "info", `Journal ${where}: the same state, hash ${run.hash}.`);
    else
      addRunProblem(
        uiStore,
        `Journal ${where}, but the state differs: hash ${run.hash} instead of ${wanted.hash}.`,
      );
  });
}
