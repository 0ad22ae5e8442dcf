/**
 * Slows the run while the story of a fault unfolds. The limit is the worker's own and not the run's speed, so no link,
 * journal or reload keeps it.
 *
 * Invariant: it ends with the story, on Skip, when the user chooses a speed, and when the run goes elsewhere.
 */
import type { Story } from "../../analysis/cluster/story.ts";
import type { StoryPhase } from "../../analysis/cluster/story-steps.ts";
import { readKept, writeKept } from "./kept-text.ts";
import type { RunState, RunStore } from "./run-store.ts";
import type { Session } from "./session.ts";

export interface SlowMotion {
  /** Slows down for the story of the input at this time. */
  begin(atUs: number): void;
  /** Goes back to just before that input, and plays on in slow motion. */
  replay(atUs: number): Promise<void>;
  skip(): void;
  /** Ends it, and stops following the run. */
  close(): void;
}

export interface SlowMotionOptions {
  readonly session: Pick<Session, "transport">;
  readonly runStore: RunStore;
  /** Finds the story in the assigns of the view that has it. */
  readonly storyIn: (state: RunState) => Story | null | undefined;
  /** Whether it begins by itself when the user injects a fault or a cure. */
  readonly isAutomatic: () => boolean;
}

/** The speed of each phase, and the age of the story up to which it is slowed. A leader's crash then takes about 10 s. */
const PACES: Readonly<Record<StoryPhase, { readonly speed: number; readonly untilUs: number }>> = {
  timeout: { speed: 0.15, untilUs: 1_500_000 },
  voting: { speed: 0.025, untilUs: 1_500_000 },
  detection: { speed: 0.8, untilUs: 3_500_000 },
  recovery: { speed: 0.15, untilUs: 1_000_000 },
};

const RUN_UP_US = 50_000;
/** An input whose story has not appeared by then has none. */
const STORY_DUE_US = 150_000;
const STORY_KINDS =
  /^((crash|pause|restart|resume)_node|(cut|heal)_links?|partition|split|rejoin|heal_all|(kill|hang|suspend)_process)$/;

/** Null when the story needs no slow motion any more. */
function paceOf({ phase, atUs }: Story, nowUs: number): number | null {
  return phase !== null && nowUs - atUs < PACES[phase].untilUs ? PACES[phase].speed : null;
}

export function createSlowMotion({ session, runStore, storyIn, isAutomatic }: SlowMotionOptions): SlowMotion {
  let fromUs: number | null = null;
  let sent: number | null = null;
  const send = (speed: number | null): void => {
    if (speed === null) fromUs = null;
    if (speed === sent) return;
    sent = speed;
    void session.transport({ kind: "slow_motion", speed });
  };
  const begin = (atUs: number): void => {
    fromUs = atUs;
    send(PACES.timeout.speed);
  };
  const stop = runStore.subscribe((state, before) => {
    const { run } = state.assigns;
    const givenUs = newFaultUs(state, before);
    if (givenUs !== undefined && isAutomatic()) return begin(givenUs);
    if (fromUs === null) return;
    const isLeft = run === undefined || state.opened !== before.opened || run.seekPercent !== null;
    if (isLeft || run.speed !== before.assigns.run?.speed || run.nowUs < fromUs - 2 * RUN_UP_US)
      return send(null);
    const story = storyIn(state);
    if (story != null && story.atUs >= fromUs) send(paceOf(story, run.nowUs));
    else if (run.nowUs > fromUs + STORY_DUE_US) send(null);
  });
  return {
    begin,
    async replay(atUs) {
      send(null);
      const us = Math.max(0, atUs - RUN_UP_US);
      await session.transport({ kind: "seek", us });
      await arrival(runStore, us);
      begin(atUs);
      await session.transport({ kind: "play" });
    },
    skip: () => send(null),
    close() {
      stop();
      send(null);
    },
  };
}

/** The time of a fault or cure that was given just now. Those of a link or a journal are there from the first frame. */
function newFaultUs(state: RunState, before: RunState): number | undefined {
  const [inputs, known] = [state.assigns.timeline?.inputs, before.assigns.timeline?.inputs];
  const [run, was] = [state.assigns.run, before.assigns.run];
  if (inputs === known || known === undefined || run?.seekPercent !== null || was?.seekPercent !== null)
    return undefined;
  return inputs?.findLast(
    ({ atUs, action }) =>
      atUs >= was.nowUs &&
      atUs <= run.nowUs + 1 &&
      STORY_KINDS.test(action.kind) &&
      !known.some((one) => one.atUs === atUs),
  )?.atUs;
}

/** Resolves when a seek to `us` has ended, there or, if it was interrupted, before. */
function arrival(runStore: RunStore, us: number): Promise<void> {
  return new Promise((resolve) => {
    const check = ({ assigns: { run } }: RunState): void => {
      if (run !== undefined && (run.seekPercent !== null || run.nowUs > us)) return;
      stop();
      resolve();
    };
    const stop = runStore.subscribe(check);
    check(runStore.getState());
  });
}

const KEY = "mabeam.slow-motion";

/** The user's remembered choice; on unless it was turned off. */
export function isSlowMotionWanted(): boolean {
  return readKept(KEY) !== "off";
}

export function keepSlowMotionWanted(isWanted: boolean): void {
  writeKept(KEY, isWanted ? "on" : "off");
}
