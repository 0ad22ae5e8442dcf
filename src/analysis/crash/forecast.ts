/**
 * Finds out what an exit would do by trying it on a copy of the world. Where signals do not show that it caused another exit, a
 * second copy without it decides. The world itself is only read.
 */

import { SECOND_US } from "../../engine/base/index.ts";
import type { Pid } from "../../engine/kernel/index.ts";
import type { DomainEvent } from "../../engine/world/domain-log.ts";
import type { Action } from "../../engine/world/faults/action.ts";
import { World } from "../../engine/world/world.ts";
import { processesOf } from "../run/samples.ts";
import { type Crash, type Exit, exitIn, exitsOf, keyOf, liveProcess } from "./crash.ts";
import { CrashLog } from "./crash-log.ts";
import { isFinishedTask } from "./exit-cause.ts";

const FORECAST_US = SECOND_US;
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
/** A busy world is followed for a shorter time, so that the worker stays responsive. */
const EVENTS_MAX = 60_000;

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

/** `reason` is "killed", or an exit reason as a plan writes it. Undefined if the world is too large to copy. */
export function forecastExit(world: World, pid: Pid, reason = "killed"): Forecast | undefined {
  if (processesOf(world) > PROCESSES_MAX || world.nodes.length > NODES_MAX) return undefined;
  const trial = tryExit(world, pid, reason);
  const verdicts = correctionsOf(world, trial);
  const { copy, crash } = verdicts.size === 0 ? trial : tryExit(world, pid, reason, verdicts);
  return { copy, exits: crash === undefined ? [] : exitsOf(copy, crash) };
}

/** The copy shares the loaded code. It leaves out what the user did later, before rewinding to this moment. */
function copyOf(world: World): World {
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
  copy.restore(world.snapshot());
  copy.controls.dropInputsAfter(scenario.script?.length ?? 0);
  return copy;
}

function tryExit(world: World, pid: Pid, reason: string, verdicts?: CrashLog["verdicts"]): Trial {
  const copy = copyOf(world);
  const log = new CrashLog(copy);
  log.verdicts = verdicts;
  const exited: Pid[] = [];
  let crash: Crash | undefined;
  for (const node of copy.nodes) {
    node.onEmit = (name, data, seq) =>
      log.recordEvent({ atUs: copy.nowUs, node: node.index, seq, name, data } as DomainEvent);
    node.onExit = (process, why) => {
      log.recordExit(node, process, why);
      if (process.pid === pid && log.shown?.exits[0].pid === pid) crash = log.shown;
      if ((node.halting || !isFinishedTask(process, why, copy.nowUs)) && liveProcess(world, process.pid))
        exited.push(process.pid);
    };
  }
  const target = pid.toString();
  const action: Action =
    reason === "killed"
      ? { kind: "kill_process", target, reason: "kill" }
      : { kind: "exit_process", target, reason };
  copy.schedule({ atUs: world.nowUs + 1, action });
  copy.runUntil(world.nowUs + FORECAST_US, EVENTS_MAX);
  return { copy, crash, exited };
}

/** Judges each doubtful exit by whether it also happens without the crash. Empty if the trial was right about all of them. */
function correctionsOf(world: World, { copy, crash, exited }: Trial): ReadonlyMap<number, boolean> {
  const verdicts = new Map<number, boolean>();
  if (crash === undefined) return verdicts;
  const doubtful = exited.filter((pid) => (exitIn(crash, pid)?.cause ?? "missing") === "missing");
  if (doubtful.length === 0) return verdicts;
  const control = copyOf(world);
  control.runUntil(copy.nowUs, 2 * EVENTS_MAX);
  if (control.nowUs < copy.nowUs) return verdicts;
  for (const pid of doubtful) verdicts.set(keyOf(pid), liveProcess(control, pid) !== undefined);
  return [...verdicts].some(([key, isCaused]) => isCaused !== crash.places.has(key)) ? verdicts : new Map();
}
