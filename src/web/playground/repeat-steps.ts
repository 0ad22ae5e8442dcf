/**
 * Repeats an earlier run's entries and kills in the open run.
 *
 * Entries wait in the console's queue, but a kill takes effect at once. So each kill is given only when the entries before it
 * have their answers, and its process is looked up then.
 */

import { createStore } from "zustand/vanilla";
import { SECOND_US } from "../../engine/base/index.ts";
import type { InputRecord, Skipped } from "../../host/protocol.ts";
import { evaluateAtEnd, returnToEnd } from "../console/give-input.ts";
import { untilState } from "../state/arrival.ts";
import { runStore } from "../state/hooks.ts";
import { liveAssigns, type RunState } from "../state/run-store.ts";
import type { Session } from "../state/session.ts";
import { playgroundStore, remember, rememberEntries } from "./playground-store.ts";
import { isKill, type KillStep, splitAtKill, stepsOf } from "./steps.ts";

/** The restarts after a kill get the time that they had before, within these limits. */
const AFTER_KILL_US = { min: 10_000, max: SECOND_US } as const;
/** Kills keep their distance up to this time, because a supervisor gives up after too many restarts in its period. */
const BETWEEN_KILLS_MAX_US = 61 * SECOND_US;

/** The run in which steps are being repeated. */
export const repeatStore = createStore<{ readonly opened?: RunState["opened"] }>(() => ({}));

/** Undefined until the first frame of the run that was opened last. */
export function inputsOf(state: RunState): readonly InputRecord[] | undefined {
  const { timeline } = liveAssigns(state);
  return timeline?.runId === state.opened?.id ? timeline?.inputs : undefined;
}

/** Keeps the open file's steps equal to those of the open run. */
export function rememberSteps(): void {
  const state = runStore.getState();
  const inputs = inputsOf(state);
  const { entries } = playgroundStore.getState().lastRun;
  if (inputs !== undefined) rememberEntries(stepsOf(inputs, state.assigns.console?.kills ?? [], entries));
}

interface Repetition {
  readonly session: Session;
  readonly node: string;
  /** False once the user has turned to another run or file. */
  readonly isWanted: () => boolean;
}

async function skipUntil(
  { session, node, isWanted }: Repetition,
  us: number,
  place?: KillStep["place"],
): Promise<Skipped | undefined> {
  await returnToEnd(session);
  while (isWanted()) {
    const reply = await session.client.skipUntil(node, us, place);
    if (!reply.ok) break;
    if (reply.value.isThere) return isWanted() ? reply.value : undefined;
  }
  return undefined;
}

/** Resolves to its time, or to undefined if it was refused. */
async function repeatKill(how: Repetition, kill: KillStep, notBeforeUs: number): Promise<number | undefined> {
  const { session, isWanted } = how;
  const skipped = await skipUntil(how, notBeforeUs, kill.place);
  if (skipped === undefined) return undefined;
  const { nowUs, pid } = skipped;
  if (pid !== null) return (await session.act({ ...kill.action, target: pid })) ? nowUs : undefined;
  // The missed kill goes behind all inputs so far, so the page must know them.
  const count = session.client.inputs().length;
  const isKnown = (state: RunState): boolean => !isWanted() || (inputsOf(state)?.length ?? 0) >= count;
  if (!(await untilState(runStore, isKnown).then(isWanted, () => false))) return undefined;
  rememberSteps();
  remember({
    entries: [...playgroundStore.getState().lastRun.entries, { ...kill, atUs: nowUs, isMissed: true }],
  });
  return nowUs;
}

/** Takes the steps from `lastRun.earlier` one by one, so that those which it does not get to are still offered. */
export async function repeatEarlier(session: Session, node: string): Promise<void> {
  const [{ opened }, { openings, lastRun }] = [runStore.getState(), playgroundStore.getState()];
  const isWanted = (): boolean => {
    const now = playgroundStore.getState();
    return (
      runStore.getState().opened === opened && now.openings === openings && now.lastRun.code === lastRun.code
    );
  };
  const how = { session, node, isWanted };
  repeatStore.setState({ opened });
  let [steps, last] = [lastRun.earlier, undefined as { thenUs: number; nowUs: number } | undefined];
  for (let [step] = steps; step !== undefined && isWanted(); [step] = steps) {
    if (isKill(step)) {
      const notBeforeUs = last ? last.nowUs + Math.min(step.atUs - last.thenUs, BETWEEN_KILLS_MAX_US) : 0;
      const nowUs = await repeatKill(how, step, notBeforeUs);
      if (nowUs === undefined) break;
      [steps, last] = [steps.slice(1), { thenUs: step.atUs, nowUs }];
      const { min, max } = AFTER_KILL_US;
      await skipUntil(how, nowUs + Math.max(min, Math.min(max, step.untilNextUs ?? min)));
    } else {
      const [entries, rest] = splitAtKill(steps);
      if (!(await evaluateAtEnd(session, node, entries))) break;
      steps = rest;
    }
    if (isWanted()) remember({ earlier: steps });
  }
  if (repeatStore.getState().opened === opened) repeatStore.setState({}, true);
}
