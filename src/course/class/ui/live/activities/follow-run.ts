/** How an activity follows the open run: through the view `classroom`, which is mounted while any of them is open. */

import { runStore } from "#dashboard/state/hooks.ts";
import { dropView } from "#dashboard/state/run-store.ts";
import type { ClassroomAssigns } from "#worker/assigns/classroom.ts";
import { FAULT_SECONDS } from "../../../model/activities/fault.ts";
import type { ActivityContext } from "../activity.ts";

const TICKS_PER_SECOND = 10;
/**
 * Inputs of a journal that students can fill. The rest are the presenter's.
 *
 * @limit Live class
 */
const STUDENT_INPUTS_MAX = 9_000;

const followers = new Set<unknown>();

/** `isSecond` is true once a second. */
type Step = (view: ClassroomAssigns, isSecond: boolean) => Promise<void>;

/** Calls `step` ten times a second while the activity is open, and never while the last call is unfinished. Returns how to stop. */
export function followRun<State extends { readonly isOpen: boolean }>(
  context: ActivityContext<State>,
  step: Step,
): () => void {
  const { client } = context.session;
  let [secondMs, isBusy] = [performance.now(), false];
  let { openRequests } = runStore.getState();
  const unmountView = (): void => {
    void client.unmount("classroom");
    dropView(runStore, "classroom");
  };
  const leave = (): void => {
    if (followers.delete(context) && followers.size === 0) unmountView();
  };
  const tick = async (): Promise<void> => {
    if (!context.state().isOpen) return leave();
    followers.add(context);
    // The view is still that of the run before, but an input would reach the one that is opening.
    if (openRequests !== runStore.getState().openRequests) {
      openRequests = runStore.getState().openRequests;
      unmountView();
    }
    const { classroom, run } = runStore.getState().assigns;
    if (run === undefined) return;
    if (classroom === undefined)
      return void (await client.mount({ view: "classroom", params: { faultUs: 1e6 * FAULT_SECONDS } }));
    const isSecond = performance.now() - secondMs >= 1_000;
    if (isSecond) secondMs = Math.max(secondMs + 1_000, performance.now() - 500);
    await step(classroom, isSecond);
  };
  const timer = setInterval(async () => {
    if (isBusy) return;
    isBusy = true;
    await tick().finally(() => {
      isBusy = false;
    });
  }, 1_000 / TICKS_PER_SECOND);
  return () => {
    clearInterval(timer);
    leave();
  };
}

/** Sets these fields, unless they already have equal values: every update is stored and may be sent to all phones. */
export function setFields<State extends object>(
  context: ActivityContext<State>,
  fields: Partial<State>,
): void {
  const state = context.state();
  const isNew = (name: keyof State): boolean => JSON.stringify(state[name]) !== JSON.stringify(fields[name]);
  if ((Object.keys(fields) as (keyof State)[]).some(isNew)) context.update((now) => ({ ...now, ...fields }));
}

export function isJournalFull<State>({ session }: ActivityContext<State>): boolean {
  return session.client.inputs().length >= STUDENT_INPUTS_MAX;
}

/** Why a drawing or a fault cannot enter the run now. In the past it would open a branch behind the presenter's back. */
export function whyNoInput<State>(
  context: ActivityContext<State>,
  { motion, held }: ClassroomAssigns,
): string | null {
  if (isJournalFull(context)) return "This run's journal is full; the presenter has to start a new run.";
  if (motion === "playing") return null;
  if (held) return "The run is waiting for the class to vote.";
  return motion === "paused" ? "The run is paused." : "The presenter is showing an earlier moment.";
}
