/**
 * Finds out what an exit would do by trying it on a copy of the world. Where signals do not show that it caused another exit, a
 * second copy without it decides. The world itself is only read, and may move on between the steps of a trial.
 */

import type { Pid } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { Action, InputRecord } from "#beam/world/faults/action.ts";
import { World } from "#beam/world/world.ts";
import type { WorldSnapshot } from "#beam/world/world-snapshot.ts";
import { processesOf } from "../run/samples.ts";
import { type Crash, type Exit, exitIn, exitsOf, FORECAST_US, keyOf, liveProcess } from "./crash.ts";
import { CrashLog } from "./crash-log.ts";
import { isFinishedTask } from "./exit-cause.ts";

/**
 * Processes above which the Supervisors page does not try a kill on a copy of the run.
 * @limit Size of a world
 */
const PROCESSES_MAX = 20_000;
/**
 * Nodes above which the Supervisors page does not try a kill on a copy of the run.
 * @limit Size of a world
 */
const NODES_MAX = 64;
/** A busy world is followed for a shorter time, so that the answer comes soon. */
const EVENTS_MAX = 60_000;
/** Few, because one event of a process that computes can take milliseconds. */
const STEP_EVENTS = 4;

export interface Forecast {
  /** The first is that of the process itself. There are none if it would have exited by then anyway. */
  readonly exits: readonly Exit[];
  /** The copy as it was left, which knows the new processes. */
  readonly copy: World;
}

interface Trial {
  readonly copy: World;
  readonly crash: Crash | undefined;
  /** The processes of the original that exited, other than tasks that finished. */
  readonly exited: readonly Pid[];
}

/** A world at one moment. Only its code and settings are read from `world`. */
export interface Origin {
  readonly world: World;
  readonly snapshot: WorldSnapshot;
}

export function isTooLargeToCopy(world: World): boolean {
  return processesOf(world) > PROCESSES_MAX || world.nodes.length > NODES_MAX;
}

/** `reason` is "killed", or an exit reason as a plan writes it. */
export function* forecastExit(origin: Origin, pid: Pid, reason = "killed"): Generator<void, Forecast> {
  const trial = yield* tryExit(origin, pid, reason);
  const verdicts = yield* correctionsOf(origin, trial);
  const { copy, crash } = verdicts.size === 0 ? trial : yield* tryExit(origin, pid, reason, verdicts);
  return { copy, exits: crash === undefined ? [] : exitsOf(copy, crash) };
}

/** By `keyOf`, the processes that are alive at `untilUs` if the run gets only the inputs `given`. */
export function* survivorsOf(
  origin: Origin,
  given: readonly InputRecord[],
  untilUs: number,
): Generator<void, ReadonlySet<number>> {
  const control = copyOf(origin, given);
  yield* runInSteps(control, untilUs, Number.POSITIVE_INFINITY);
  return new Set(control.nodes.flatMap((node) => [...node.processes()].map(({ pid }) => keyOf(pid))));
}

function* runInSteps(copy: World, untilUs: number, eventsMax: number): Generator<void, void> {
  for (let count = 0; count < eventsMax; count += STEP_EVENTS) {
    yield;
    if (copy.runUntil(untilUs, STEP_EVENTS) < STEP_EVENTS) return;
  }
}

/** The copy shares the loaded code. Without `given`, it leaves out what the user did later, before rewinding to this moment. */
function copyOf({ world, snapshot }: Origin, given?: readonly InputRecord[]): World {
  const { seed, parameters, resources, defects, actions } = world;
  const scenario = { ...world.scenario, code: () => [...world.code.values()] };
  const copy = new World({
    scenario,
    seed,
    parameters,
    resources,
    defects,
    knownActions: actions,
    isLean: true,
  });
  copy.restore(snapshot);
  if (given !== undefined) copy.replaceGiven(given);
  else copy.controls.dropInputsAfter(scenario.script?.length ?? 0);
  return copy;
}

function* tryExit(
  origin: Origin,
  pid: Pid,
  reason: string,
  verdicts?: CrashLog["verdicts"],
): Generator<void, Trial> {
  const copy = copyOf(origin);
  const log = new CrashLog(copy);
  log.verdicts = verdicts;
  const exited: Pid[] = [];
  let crash: Crash | undefined;
  for (const node of copy.nodes) {
    const newestSerial = node.serial;
    node.onEmit = (name, data, seq) =>
      log.recordEvent({ atUs: copy.nowUs, node: node.index, seq, name, data } as DomainEvent);
    node.onExit = (process, why) => {
      log.recordExit(node, process, why);
      if (process.pid === pid && log.shown?.exits[0].pid === pid) crash = log.shown;
      if ((node.halting || !isFinishedTask(process, why, copy.nowUs)) && process.pid.serial <= newestSerial)
        exited.push(process.pid);
    };
  }
  const target = pid.toString();
  const action: Action =
    reason === "killed"
      ? { kind: "kill_process", target, reason: "kill" }
      : { kind: "exit_process", target, reason };
  copy.schedule({ atUs: copy.nowUs + 1, action });
  yield* runInSteps(copy, copy.nowUs + FORECAST_US, EVENTS_MAX);
  return { copy, crash, exited };
}

/** Judges each doubtful exit by whether it also happens without the crash. Empty if the trial was right about all of them. */
function* correctionsOf(
  origin: Origin,
  { copy, crash, exited }: Trial,
): Generator<void, ReadonlyMap<number, boolean>> {
  const verdicts = new Map<number, boolean>();
  if (crash === undefined) return verdicts;
  const doubtful = exited.filter((pid) => (exitIn(crash, pid)?.cause ?? "missing") === "missing");
  if (doubtful.length === 0) return verdicts;
  const control = copyOf(origin);
  yield* runInSteps(control, copy.nowUs, 2 * EVENTS_MAX);
  if (control.nowUs < copy.nowUs) return verdicts;
  for (const pid of doubtful) verdicts.set(keyOf(pid), liveProcess(control, pid) !== undefined);
  return [...verdicts].some(([key, isCaused]) => isCaused !== crash.places.has(key)) ? verdicts : new Map();
}
