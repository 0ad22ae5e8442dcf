/**
 * Does to the open run what each step of the demo needs, through the same commands as a user.
 *
 * Invariant: a step starts from whatever state the run is in, since the presenter may have acted or gone back.
 */

import type { InputRecord } from "../../../../host/protocol.ts";
import { runStore, uiStore } from "../../../../web/state/hooks.ts";
import type { RunState } from "../../../../web/state/run-store.ts";
import type { Session } from "../../../../web/state/session.ts";
import { LANDING_RUN } from "../../../../web/state/session-address.ts";
import { createSlowMotion } from "../../../../web/state/slow-motion.ts";
import type { StepId } from "./steps.ts";

/** The cluster has a leader, and has hardly trained. */
const START_US = 600_000;
/** Every agent has a checkpoint to restart from. */
const CRASH_EARLIEST_US = 5_000_000;
const BEFORE_CRASH_US = 500_000;
const REWIND_HOPS = 6;
const HOP_MS = 300;
const POLL_MS = 50;
/** A seek that a violation or the presenter has stopped never arrives. */
const POLLS_MAX = 400;

export interface Director {
  /** Steps are carried out one after another. Those that a newer one has overtaken are left out. */
  enter(step: StepId): void;
  close(): void;
}

/** The newest crash of a machine on the open branch, also while it lies ahead. */
export function crashIn({ assigns }: RunState): InputRecord | undefined {
  return assigns.timeline?.inputs.findLast(({ action }) => action.kind === "crash_node");
}

const assigns = (): RunState["assigns"] => runStore.getState().assigns;
const nowUs = (): number => assigns().run?.nowUs ?? 0;
const wait = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export function createDirector(session: Session): Director {
  const slowMotion = createSlowMotion({
    session,
    runStore,
    storyIn: (state) => state.assigns.overview?.data?.story,
    isAutomatic: () => true,
  });
  let [queue, newest, isClosed, isOpening] = [Promise.resolve(), 0, false, false];
  const until = async (isReached: () => boolean): Promise<void> => {
    for (let poll = 0; poll < POLLS_MAX && !isClosed && !isReached(); poll++) await wait(POLL_MS);
  };
  const seek = async (us: number): Promise<void> => {
    await session.transport({ kind: "seek", us });
    await until(() => nowUs() === us && assigns().run?.seekPercent === null);
  };
  const play = async (speed: number): Promise<void> => {
    await session.transport({ kind: "speed", speed });
    await session.transport({ kind: "play" });
  };
  const commands = { session, until, seek, play, replay: slowMotion.replay };
  return {
    enter(step) {
      const turn = ++newest;
      const isCurrent = (): boolean => turn === newest && !isClosed;
      // The first step opens the run that the others need.
      isOpening ||= step === "draw";
      queue = queue.then(async () => {
        if (isCurrent() || step === "draw") await carryOut(step, commands, isCurrent);
        if (step === "draw") isOpening = false;
      });
    },
    close() {
      isClosed = true;
      slowMotion.close();
      void session.transport({ kind: "speed", speed: 1 });
      // Left paused before anything has happened, the dashboard would look hung.
      if (isOpening || nowUs() === START_US) void queue.then(() => session.transport({ kind: "play" }));
    },
  };
}

interface Commands {
  readonly session: Session;
  readonly until: (isReached: () => boolean) => Promise<void>;
  readonly seek: (us: number) => Promise<void>;
  readonly play: (speed: number) => Promise<void>;
  readonly replay: (atUs: number) => Promise<void>;
}

async function carryOut(step: StepId, commands: Commands, isCurrent: () => boolean): Promise<void> {
  const { session, until, seek, play, replay } = commands;
  if (step === "draw") {
    const start = {
      lens: "overview",
      selection: null,
      atUs: START_US,
      untilUs: null,
      speed: 1,
      inputs: [],
    } as const;
    await session.openLink({ ...LANDING_RUN, ...start }, false);
    return until(() => nowUs() === START_US && assigns().overview?.prediction !== undefined);
  }
  uiStore.setState({ lens: "overview" });
  await until(() => assigns().overview !== undefined);
  const known = crashIn(runStore.getState());
  if (step === "learn" || step === "label") {
    if (known !== undefined) await takeBack(known, commands);
    await sendSample(commands);
    return play(step === "learn" ? 0.25 : 0.5);
  }
  const crash = known ?? (await crashLeader(commands));
  if (crash === undefined) return;
  if (step === "crash") return known === undefined ? undefined : replay(crash.atUs);
  const [fromUs, toUs] = [nowUs(), Math.max(0, crash.atUs - BEFORE_CRASH_US)];
  const hops = step === "rewind" && fromUs > toUs ? REWIND_HOPS : 1;
  for (let hop = 1; hop <= hops && isCurrent(); hop++)
    await Promise.all([seek(Math.round(fromUs + ((toUs - fromUs) * hop) / hops)), wait(HOP_MS)]);
}

/** Goes back to before the crash, and drops it with all that came after. */
async function takeBack({ atUs }: InputRecord, { session, seek, until }: Commands): Promise<void> {
  await seek(Math.max(0, atUs - BEFORE_CRASH_US));
  await session.plan([]);
  await until(() => crashIn(runStore.getState()) === undefined);
}

/** Only if nobody has drawn a digit. */
async function sendSample({ session }: Commands): Promise<void> {
  const { overview, timeline } = assigns();
  const sample = overview?.prediction?.inputs.examples[0]?.values;
  if (sample === undefined || timeline?.inputs.some(({ action }) => action.kind === "watch_prediction"))
    return;
  await session.act({ kind: "watch_prediction", target: "network", request: JSON.stringify(sample) });
}

async function crashLeader(commands: Commands): Promise<InputRecord | undefined> {
  const { session, seek, play, until } = commands;
  await sendSample(commands);
  if (nowUs() < CRASH_EARLIEST_US) await seek(CRASH_EARLIEST_US);
  await play(1);
  await until(() => assigns().run?.leader != null && assigns().run?.playing === true);
  const target = assigns().run?.leader;
  if (target == null || !(await session.act({ kind: "crash_node", target }))) return undefined;
  await until(() => crashIn(runStore.getState()) !== undefined);
  return crashIn(runStore.getState());
}
