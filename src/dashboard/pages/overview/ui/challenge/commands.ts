/** What a player can do: enter a round, move the slider, play, start again, and leave. */

import { SECOND_US } from "#beam/base/index.ts";
import type { VariableValue } from "#mabeam/variables/index.ts";
import type { RunSpec } from "#worker/compare-protocol.ts";
import { untilState } from "../../../../state/arrival.ts";
import { bindToRun } from "../../../../state/bound-session.ts";
import { runStore, uiStore } from "../../../../state/hooks.ts";
import { markRunSaved, recall, remember } from "../../../../state/saved/tab.ts";
import type { Session } from "../../../../state/session.ts";
import { addNotice, dismissNotice, isLocked } from "../../../../state/ui-store.ts";
import { type Address, writeAddress } from "../../../../state/url-state.ts";
import { hasInput, moveTo, ROUND, type Rules } from "../../view/challenge/rules.ts";
import { rivalsOf } from "../../view/challenge/score.ts";

export const BACK_LABEL = "Back to my run";
const OFFER = "The agents get the same surge.";
/** The tab remembers the visitor's own run under these names, also across a reload. */
const OWN_RUN = { link: "challenge.link", id: "challenge.run" } as const;
const END_US = ROUND.endS * SECOND_US;
const PLACE = { lens: "overview", selection: null, speed: 1 } as const;

export function openSpecOf({ client }: Session): RunSpec | null {
  const { run } = runStore.getState().assigns;
  return run
    ? { scenario: run.scenario, seed: run.seed, ...client.settings(), inputs: client.inputs() }
    : null;
}

function roundAddress(run: RunSpec, { script }: Rules): Address {
  const parameters = { ...run.parameters, tuning: "off" };
  return { ...run, ...PLACE, parameters, inputs: script, atUs: ROUND.startS * SECOND_US, untilUs: END_US };
}

/** Opens a round with the open run's seed and parameters, as a new entry of the browser's history. */
export async function enterRound(session: Session, rules: Rules): Promise<void> {
  const spec = openSpecOf(session);
  if (spec === null || isLocked(uiStore, "scenario") || isLocked(uiStore, "faults")) return;
  const { opened } = runStore.getState();
  const isTouched = spec.inputs.some((input) => !hasInput(rules.script, input));
  // The agents' run, which has only the script, does not take the place of the visitor's own.
  if (isTouched || spec.inputs.length === 0) {
    remember(OWN_RUN.link, session.linkHash());
    remember(OWN_RUN.id, opened?.id);
  }
  // The address of a playing run has no time, so Back finds that in the saved run.
  if (isTouched && opened?.id !== undefined) markRunSaved(opened.id);
  dismissOffer();
  const address = { ...roundAddress(spec, rules), display: uiStore.getState().display };
  await session.returnTo(writeAddress(address), undefined);
}

export async function restartRound(session: Session, rules: Rules): Promise<void> {
  const spec = openSpecOf(session);
  if (spec !== null && !isLocked(uiStore, "time")) await session.openLink(roundAddress(spec, rules), false);
}

/** Plays to the end of the round. */
export async function playRound(session: Session, rules: Rules): Promise<void> {
  const bound = bindToRun(session);
  if (!rules.script.every((input) => hasInput(bound.client.inputs(), input)))
    await restoreScript(bound, rules);
  await bound.goOn(END_US, false);
}

/** A new branch has no future inputs. The run must be paused. */
async function restoreScript(session: Session, { script }: Rules): Promise<void> {
  // The journal has the worker's time, which the last frame may not have.
  const journal = await session.client.journal();
  if (journal.ok) await session.plan(script.filter(({ atUs }) => atUs > journal.value.untilUs));
}

/** A move in the past replaces the later moves, and keeps the surge. It resolves when a frame has the move. */
export async function moveSlider(session: Session, rules: Rules, value: VariableValue): Promise<void> {
  const bound = bindToRun(session);
  const { run, timeline } = runStore.getState().assigns;
  if (run === undefined || timeline === undefined || run.nowUs >= END_US) return;
  const isPast = timeline.nowUs < timeline.frontierUs;
  if (isPast && run.playing) await bound.transport({ kind: "pause" });
  const isTaken = await bound.act(moveTo(rules, value));
  if (isPast && isTaken) await restoreScript(bound, rules);
  if (isPast && run.playing) await bound.goOn(END_US, false);
  // The shell reports a worker that fails meanwhile.
  if (isTaken)
    await untilState(runStore, ({ assigns }) => assigns.timeline?.recipes !== timeline.recipes).catch(
      () => undefined,
    );
}

/** Plays the agents' run on the Overview, from just before the surge. */
export async function watchAgents(session: Session, rules: Rules): Promise<void> {
  const spec = openSpecOf(session);
  if (spec === null || isLocked(uiStore, "scenario")) return;
  const [agents] = rivalsOf(spec, rules);
  const atUs = (ROUND.surgeS - 1) * SECOND_US;
  if ((await session.openLink({ ...agents, ...PLACE, atUs, untilUs: null }, true)) && hasOwnRun())
    addNotice(uiStore, "info", OFFER, {
      label: BACK_LABEL,
      isWayBack: true,
      press: () => void returnToOwnRun(session),
    });
}

export function hasOwnRun(): boolean {
  return recall(OWN_RUN.link) !== undefined;
}

export async function returnToOwnRun(session: Session): Promise<void> {
  const link = recall(OWN_RUN.link);
  dismissOffer();
  if (link !== undefined) await session.returnTo(link, recall(OWN_RUN.id));
}

function dismissOffer(): void {
  for (const { id, text } of uiStore.getState().notices) if (text === OFFER) dismissNotice(uiStore, id);
}
