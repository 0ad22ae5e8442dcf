/**
 * Plays the demo's scenes on the open run, through the same commands as a user.
 *
 * Invariants
 * - Doing what a scene asks ends it at once. A scene that is skipped is carried out first, so the next finds what it needs.
 * - A visitor who has rewound to before the scene is taken back to its start, with the inputs that it began with.
 * - The demo is over once the visitor has opened another run, and does nothing to that run.
 * - No scene waits for ever, unless it is paused: the visitor may have changed the run so that its event never comes.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import { DAY } from "#analysis/variants/day.ts";
import { bindToRun } from "../../../state/bound-session.ts";
import { runStore, uiStore } from "../../../state/hooks.ts";
import { addressOfHash } from "../../../state/run-spec.ts";
import type { Session } from "../../../state/session.ts";
import { LANDING_RUN } from "../../../state/session-address.ts";
import { setParams } from "../../../state/ui-store.ts";
import { type Facts, factsOf, TOGETHER } from "./facts.ts";
import { DAY_END_US, SCENES, type Scene, SUBJECT_PAGES } from "./scenes.ts";

/** The landing run, but only the demo changes the traffic. At its start the cluster has a leader, and has hardly trained. */
const MAIN_RUN = {
  ...LANDING_RUN,
  parameters: { ...LANDING_RUN.parameters, trafficPattern: "steady" },
  atUs: 600_000,
};
/** At its start each agent has learnt its own digits. */
const TOGETHER_RUN = {
  ...LANDING_RUN,
  scenario: TOGETHER,
  parameters: {},
  atUs: 3_000_000,
};
/** With this seed and no inputs, the runs with fixed sizes are recorded, so only the agents' run has to be computed. */
const DAY_RUN = { ...MAIN_RUN, scenario: DAY.scenario, seed: DAY.seed, parameters: {} };
const RUNS = { main: MAIN_RUN, together: TOGETHER_RUN, day: DAY_RUN } as const;

const POLL_MS = 100;
/** How long a scene waits for its event: in the run, and on the clock if the scene has paused the run. */
const PATIENCE = { us: 20_000_000, ms: 60_000 } as const;
/** A slow device gets the last scene after this time, and computes the rest of the day in it. */
const DAY_PATIENCE_MS = 12_000;
const SKIP_US = 500_000;
const RESULT_MS = 4_000;
/** How long a demo that runs by itself leaves a rewound run alone. */
const REWOUND_MS = 12_000;

export interface Progress {
  readonly index: number;
  /** Whether scenes end by themselves. */
  readonly isAutomatic: boolean;
  /** Counts the times that a scene's wait has begun. */
  readonly waits: number;
  /** Whether the visitor has rewound the run to before the scene. */
  readonly isRewound: boolean;
  /** Whether the scene's run is still being opened, on a page that is not the scene's. */
  readonly isOpening: boolean;
}

/** Where a demo was left: its step, its run as a link, and the times at which its scenes began. */
export interface Bookmark {
  readonly step: number;
  readonly hash: string;
  readonly runId: string | undefined;
  readonly startsUs: readonly number[];
}

export interface Director {
  readonly progress: StoreApi<Progress>;
  /** To the next scene, or back to the beginning of a step. */
  turn(by: 1 | -1): void;
  /** Turns for a speaker, who sets the pace from then on. */
  takeOver(by: 1 | -1): void;
  /** Stops both the run and the captions, or lets them go on as before. */
  togglePause(): void;
  /** The visitor is busy, so the scene's wait begins again. */
  postpone(): void;
  /** In the step that rewinds the run, plays on from the latest moment. */
  resumeRun(): void;
  /** Undefined in the first two steps and in the last, where there is nothing to resume. */
  bookmark(): Bookmark | undefined;
  /** Resolves when the demo has stopped, to true if that was because the visitor opened another run. */
  readonly wasReplaced: Promise<boolean>;
  close(): void;
}

interface Stage {
  readonly session: Session;
  readonly progress: StoreApi<Progress>;
  /** Presses that have not been carried out yet. */
  readonly turns: (1 | -1)[];
  readonly startsUs: number[];
  /** The link of the run at the start of the scene, before the visitor could leave its branch. */
  sceneHash?: string;
  /** Whether the scene has used its `retry`. */
  hasRetried?: boolean;
  /** Whether the demo is on its way to the next scene by itself. */
  isMovingOn?: boolean;
  /** What a pause in this scene has stopped. */
  beforePause?: { readonly isAutomatic: boolean; readonly isPlaying: boolean } | undefined;
  readonly isClosed: boolean;
}

const facts = (): Facts | undefined => factsOf(runStore.getState());
const run = () => runStore.getState().assigns.run;
const runOf = (scene: Scene) => RUNS[scene.run ?? "main"];
const isOnDay = (scene: Scene): boolean => scene.run === "day";
const currentScene = ({ progress }: Stage): Scene => SCENES[progress.getState().index] ?? SCENES[0];
const nowUs = (): number => run()?.nowUs ?? 0;
const wait = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export function createDirector(unbound: Session, from?: Bookmark): Director {
  const session = bindToRun(unbound);
  let isClosed = false;
  const index = SCENES.findIndex(({ step }) => step === (from?.step ?? 0));
  const progress = createStore<Progress>(() => ({
    index,
    isAutomatic: from === undefined,
    waits: 0,
    isRewound: false,
    isOpening: true,
  }));
  const stage: Stage = {
    session,
    progress,
    turns: [],
    startsUs: [...(from?.startsUs ?? [])],
    get isClosed() {
      return isClosed || !session.isCurrent();
    },
  };
  const played = play(stage, from);
  return {
    progress,
    turn(by) {
      press(stage, by);
      // Otherwise it would leave the step again by itself.
      if (by < 0) progress.setState({ isAutomatic: false });
    },
    takeOver(by) {
      progress.setState({ isAutomatic: false });
      press(stage, by);
    },
    togglePause: () => togglePause(stage),
    postpone: () => restartWait(stage),
    resumeRun() {
      const { timeline } = runStore.getState().assigns;
      const scene = currentScene(stage);
      if (!scene.looksBack || isOnDay(scene) || timeline === undefined) return;
      void session.transport({ kind: "seek", us: timeline.frontierUs });
      void session.transport({ kind: "play" });
    },
    bookmark() {
      const scene = currentScene(stage);
      return scene.step < 2 || isOnDay(scene)
        ? undefined
        : {
            step: scene.step,
            hash: stage.sceneHash ?? from?.hash ?? session.linkHash(),
            runId: runStore.getState().opened?.id,
            startsUs: stage.startsUs,
          };
    },
    wasReplaced: played.then(() => !isClosed),
    close() {
      isClosed = true;
      for (const page of new Set(Object.values(SUBJECT_PAGES))) setParams(uiStore, page, {});
      void session.transport({ kind: "speed", speed: 1 });
      // Left paused before anything has happened, the dashboard would look hung.
      if (progress.getState().waits === 0) void played.then(() => session.transport({ kind: "play" }));
    },
  };
}

function press(stage: Stage, by: 1 | -1): void {
  // A press that meets the demo's own turn would skip a scene.
  if (by < 0 || !stage.isMovingOn) stage.turns.push(by);
}

function restartWait({ progress }: Stage): void {
  progress.setState(({ waits }) => ({ waits: waits + 1 }));
}

function togglePause(stage: Stage): void {
  const now = { isAutomatic: stage.progress.getState().isAutomatic, isPlaying: run()?.playing === true };
  const isMoving = now.isAutomatic || now.isPlaying;
  // A scene that stops time shows one moment, and its caption would be wrong at any other.
  const { speed, looksBack } = currentScene(stage);
  const isPlaying = !isMoving && (speed > 0 || looksBack === true);
  const next = (isMoving ? undefined : stage.beforePause) ?? { isAutomatic: false, isPlaying };
  stage.beforePause = isMoving ? now : undefined;
  stage.progress.setState({ isAutomatic: next.isAutomatic });
  void setPlaying(stage, next.isPlaying);
}

/** The day stops at its end, because its recorded runs end there. */
async function setPlaying(stage: Stage, isPlaying: boolean): Promise<void> {
  const { session } = stage;
  if (!isPlaying) await session.transport({ kind: "pause" });
  else if (!isOnDay(currentScene(stage))) await session.transport({ kind: "play" });
  else if (!run()?.playing && nowUs() < DAY_END_US)
    await session.transport({ kind: "run_until", us: DAY_END_US });
}

/** The last frame of the run before may show the same moment as the one that is awaited. */
function showsOpenedRun(): boolean {
  const { assigns, opened } = runStore.getState();
  return assigns.timeline?.runId === opened?.id;
}

/** Opens the scene's run, paused at this moment. */
async function openAt(stage: Stage, scene: Scene, atUs: number, inputs: Facts["inputs"]): Promise<void> {
  const start = { lens: "overview", selection: null, atUs, untilUs: null, speed: 1, inputs } as const;
  stage.progress.setState({ isOpening: true });
  await stage.session.openLink({ ...runOf(scene), ...start }, false);
  // The replay up to a late step may outlast one wait.
  while (!(await until(stage, () => showsOpenedRun() && facts()?.nowUs === atUs)))
    if (stage.isClosed || run()?.seekPercent == null) break;
}

/** Whether the open branch has these inputs, as far as they come before `beforeUs`. */
function hasInputs(inputs: Facts["inputs"], beforeUs = Number.POSITIVE_INFINITY): boolean {
  const textOf = (all: Facts["inputs"]): string => JSON.stringify(all.filter(({ atUs }) => atUs < beforeUs));
  return textOf(facts()?.inputs ?? inputs) === textOf(inputs);
}

async function play(stage: Stage, from: Bookmark | undefined): Promise<void> {
  const { startsUs } = stage;
  const first = stage.progress.getState().index;
  let opened = SCENES[first] ?? SCENES[0];
  const firstUs = startsUs[first] ?? runOf(opened).atUs;
  const earlier = (from && addressOfHash(from.hash, runStore)?.inputs) ?? [];
  await openAt(
    stage,
    opened,
    firstUs,
    earlier.filter(({ atUs }) => atUs < firstUs),
  );
  /** By scene, the inputs that it began with, with which Back opens an earlier run again. */
  const startInputs: Facts["inputs"][] = [];
  for (let index = first; !stage.isClosed;) {
    const scene = SCENES[index] ?? SCENES[0];
    if (runOf(scene) !== runOf(opened)) {
      opened = scene;
      stage.progress.setState({ index });
      await openAt(stage, scene, startsUs[index] ?? runOf(scene).atUs, startInputs[index] ?? []);
    }
    const sinceUs = await begin(stage, scene, index);
    startsUs[index] = sinceUs;
    stage.sceneHash = stage.session.linkHash();
    stage.hasRetried = false;
    const inputs = facts()?.inputs ?? [];
    startInputs[index] = inputs;
    const isRewound = (): boolean => !scene.looksBack && (nowUs() < sinceUs || !hasInputs(inputs, sinceUs));
    const by = await watch(stage, scene, sinceUs, isRewound);
    if (by !== 0 && isRewound()) {
      await (hasInputs(inputs) ? seek(stage, sinceUs) : openAt(stage, scene, sinceUs, inputs));
      if (by > 0) continue;
    }
    if (by > 0) {
      const isSkipped = !isOver(scene, sinceUs);
      await complete(stage, scene, sinceUs);
      if (isSkipped && scene.endsOnResult) await showResult(stage);
      index++;
    } else if (by < 0) {
      const previous = SCENES[index - 1] ?? scene;
      index = SCENES.findIndex(({ step }) => step === previous.step);
      if (runOf(previous) !== runOf(scene)) continue;
      await seek(stage, startsUs[index] ?? runOf(scene).atUs);
      await dropLaterInputs(stage);
    }
  }
}

/** Resolves to the time at which the scene starts. */
async function begin(stage: Stage, scene: Scene, index: number): Promise<number> {
  const { startUs, params, speed, subject } = scene;
  const { session } = stage;
  if (stage.isClosed) return nowUs();
  // After a click on Telemetry, the screen shows a recorded frame until the run has arrived.
  await runStore.getState().scrub?.settle();
  const known = facts();
  const toUs = known && startUs?.(known);
  if (toUs !== undefined) await seek(stage, toUs);
  const sinceUs = nowUs();
  if (stage.isClosed) return sinceUs;
  const page = SUBJECT_PAGES[subject];
  setParams(uiStore, page, (known && params?.(known)) ?? {});
  uiStore.setState({ lens: page, selection: null });
  stage.progress.setState({ index, isRewound: false, isOpening: false });
  stage.isMovingOn = false;
  stage.beforePause = undefined;
  // A change of speed ends slow motion, so a paused scene sets the speed of the one that its action begins.
  const coming = SCENES.slice(index).find((one) => one.speed > 0 && one.run === scene.run)?.speed ?? 1;
  if (coming !== run()?.speed) await session.transport({ kind: "speed", speed: coming });
  await setPlaying(stage, speed > 0);
  restartWait(stage);
  return sinceUs;
}

function isOverdue(scene: Scene, sinceUs: number, waitedMs: number): boolean {
  if (isOnDay(scene)) return waitedMs >= DAY_PATIENCE_MS;
  return nowUs() - sinceUs > PATIENCE.us || (scene.speed === 0 && waitedMs > PATIENCE.ms);
}

function isOver(scene: Scene, sinceUs: number): boolean {
  const known = facts();
  return known !== undefined && (scene.isOver?.(known, sinceUs) ?? true);
}

async function retryRefusal(stage: Stage, scene: Scene): Promise<void> {
  const known = facts();
  const action = known && scene.retry?.(known);
  if (action === undefined || stage.hasRetried) return;
  stage.hasRetried = true;
  await stage.session.act(action);
}

/** Waits until the scene has ended, and resolves to the direction in which to go on, or to 0 if the demo was closed. */
async function watch(stage: Stage, scene: Scene, sinceUs: number, isRewound: () => boolean): Promise<number> {
  const isLast = scene === SCENES.at(-1);
  let [waitedMs, waits, wasOver] = [0, 0, false];
  while (!stage.isClosed) {
    const turn = stage.turns.shift();
    if (turn !== undefined && (turn < 0 || !isLast)) return turn;
    const rewound = isRewound();
    if (rewound !== stage.progress.getState().isRewound) stage.progress.setState({ isRewound: rewound });
    if (!rewound) await retryRefusal(stage, scene);
    const progress = stage.progress.getState();
    const over = !rewound && isOver(scene, sinceUs);
    if (over && scene.ask) return 1;
    const isNews = over && !wasOver;
    if (isNews && scene.holds) await stage.session.transport({ kind: "pause" });
    // The run may have left that state before the pause arrived.
    if (rewound) wasOver = false;
    else if (wasOver && !over && scene.endsOnResult) {
      wasOver = false;
      await stage.session.transport({ kind: "play" });
    }
    // A result needs its own time to be read, however late it comes.
    if (progress.waits !== waits || !progress.isAutomatic || (isNews && scene.speed === 0)) waitedMs = 0;
    else if (isNews && scene.endsOnResult) waitedMs = Math.min(waitedMs, 1_000 * scene.seconds - RESULT_MS);
    [waits, wasOver] = [progress.waits, wasOver || over];
    const isDue = rewound
      ? waitedMs >= REWOUND_MS
      : waitedMs >= 1_000 * scene.seconds && (wasOver || isOverdue(scene, sinceUs, waitedMs) || scene.ask);
    stage.isMovingOn = !isLast && Boolean(isDue);
    if (stage.isMovingOn) return 1;
    await wait(POLL_MS);
    const shouldPlay = scene.speed > 0 && !rewound && !(scene.holds && wasOver);
    // The demo waits with its run, which the visitor has paused or whose page is hidden.
    if (!document.hidden && (run()?.playing || !shouldPlay)) waitedMs += POLL_MS;
  }
  return 0;
}

/** Does what the visitor has not done, or runs ahead to what has not happened yet. */
async function complete(stage: Stage, scene: Scene, sinceUs: number): Promise<void> {
  await until(stage, () => run()?.seekPercent === null);
  const known = facts();
  if (known === undefined || stage.isClosed || isOver(scene, sinceUs)) return;
  const action = scene.ask?.action(known) ?? undefined;
  if (action !== undefined && "seekUs" in action) await seek(stage, action.seekUs);
  else if (action !== undefined && (await stage.session.act(action)))
    await until(stage, () => isOver(scene, sinceUs));
  if (scene.ask || scene.speed === 0 || isOnDay(scene)) return;
  for (let us = nowUs() + SKIP_US; us - sinceUs <= PATIENCE.us && !isOver(scene, sinceUs); us += SKIP_US) {
    await retryRefusal(stage, scene);
    if (!(await seek(stage, us))) return;
  }
}

/** Leaves time to read the caption, unless a speaker sets the pace or the visitor presses again. */
async function showResult({ progress, turns }: Stage): Promise<void> {
  if (!progress.getState().isAutomatic) return;
  for (let ms = 0; ms < RESULT_MS && turns.length === 0; ms += POLL_MS) await wait(POLL_MS);
  if (turns[0] === 1) turns.shift();
}

async function dropLaterInputs(stage: Stage): Promise<void> {
  const isDropped = (): boolean => facts()?.inputs.every(({ atUs }) => atUs <= nowUs()) ?? true;
  if (!stage.isClosed && !isDropped() && (await stage.session.plan([]))) await until(stage, isDropped);
}

/** Resolves to false if a violation or the visitor has stopped it. */
async function seek(stage: Stage, us: number): Promise<boolean> {
  if (stage.isClosed) return false;
  await stage.session.transport({ kind: "seek", us });
  return until(stage, () => nowUs() === us && run()?.seekPercent === null);
}

async function until(stage: Stage, isReached: () => boolean): Promise<boolean> {
  for (let ms = 0; ms < PATIENCE.ms / 3 && !stage.isClosed; ms += POLL_MS / 2) {
    if (isReached()) return true;
    await wait(POLL_MS / 2);
  }
  return false;
}
