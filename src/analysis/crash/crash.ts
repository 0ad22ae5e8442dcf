/** The record of a crash: one exit, every exit that it caused, and the processes that replaced them. */

import { SECOND_US } from "#beam/base/index.ts";
import type { Pid, Process, Term } from "#beam/kernel/index.ts";
import { isSupervisor, type SupervisedChild } from "#beam/otp/index.ts";
import type { World } from "#beam/world/world.ts";
import type { FailedRestart } from "./failed-restart.ts";

/**
 * - `input`, `own`, `signal`: the first exit, by an action, by the process's own code, or by another's exit signal.
 * - `link`: it was linked to a process that exited. `reaction`: it exited over a DOWN, an EXIT or a message that followed.
 * - `supervisor`: its supervisor stopped it. `gave_up`, `auto_shutdown`: it is a supervisor that stopped itself.
 * - `missing`: it used a pid, name or table that was gone. `node`: its node stopped.
 * - `indirect`: it exits only in the copy of the run that has the crash.
 */
export type ExitCause =
  | "input"
  | "own"
  | "signal"
  | "link"
  | "reaction"
  | "supervisor"
  | "gave_up"
  | "auto_shutdown"
  | "missing"
  | "node"
  | "indirect";

export interface Budget {
  readonly used: number;
  readonly max: number;
  readonly periodS: number;
}

export interface ChildSpec extends Pick<SupervisedChild, "id" | "restart"> {
  readonly supervisor: Pid;
  readonly strategy: string;
  readonly isDynamic: boolean;
}

export interface Successor {
  readonly pid: Pid;
  readonly atUs: number;
  /** Who had it started, if that is known. */
  readonly by: Pid | undefined;
  /** Present if the start counted towards a supervisor's restart intensity. */
  readonly budget?: Budget;
  /** It refills a pool: it is a new dynamic child of the same kind, which the program started and no supervisor restarted. */
  readonly isRefill?: boolean;
}

export interface Exit {
  readonly pid: Pid;
  readonly name: string;
  readonly label: string;
  /** Its registered name or registry key, by which its successor is recognised. */
  readonly address: string | undefined;
  readonly kind: "supervisor" | "server" | "process";
  readonly ownsTables: boolean;
  readonly parent: Pid | undefined;
  readonly spec: ChildSpec | undefined;
  readonly atUs: number;
  /** Of its record in the trace. */
  readonly seq: number;
  readonly reason: Term;
  readonly cause: ExitCause;
  /** The process that `cause` refers to. */
  readonly by?: Pid | undefined;
  /** The restart intensity that it exceeded. */
  readonly budget?: Budget | undefined;
  /** When it gave up, which is before it stopped its children and exited. */
  readonly gaveUpUs?: number | undefined;
  readonly successor?: Successor | undefined;
  readonly failedRestart?: FailedRestart | undefined;
}

/** What a supervisor is doing about the exit of a child. */
export interface Response {
  readonly kind: "told" | "stopping_siblings" | "gave_up" | "auto_shutdown";
  readonly budget?: Budget;
  readonly gaveUpUs?: number;
}

/** The maps are keyed by `keyOf`, unless they say otherwise. */
export interface Crash {
  /** A user or a script asked for it. */
  readonly isDeliberate: boolean;
  /** By node, the serial of its newest process at the first exit. */
  readonly serials: readonly number[];
  /** In order. A successor that exits in the same crash shares the entry of the process that it replaced. */
  readonly exits: [Exit, ...Exit[]];
  /** The place in `exits` of each process that exited, and of each successor. */
  readonly places: Map<number, number>;
  /** By `addressKey`, `childKey` or `poolKey`, the place of an exit that such a new process would make up for. */
  readonly awaited: Map<string, number>;
  /** Read once for each supervisor, because a child can outlive it. */
  readonly specs: Map<number, ChildSpec>;
  readonly responses: Map<number, Response>;
  /** Exits within `FORECAST_US` of a deliberate crash that no signal connects with it. Only a run without the crash tells which it caused. */
  suspects?: Crash | undefined;
}

/** How long a run with a crash is compared with one without it. Later, the two differ by chance as well. */
export const FORECAST_US = SECOND_US;

/** No smaller than the largest world that gets a forecast. */
export const EXITS_MAX = 20_000;

/** Whether a crash is so large that its further exits are not recorded. */
export function isTruncated({ exits }: { readonly exits: readonly Exit[] }): boolean {
  return exits.length > EXITS_MAX;
}

/** More than a world has nodes. */
const NODES_MAX = 8_192;

/** A process as trace records name it. */
export function keyOf({ node, serial }: Pick<Pid, "node" | "serial">): number {
  return serial * NODES_MAX + node;
}

export function exitIn(crash: Crash, pid: Pick<Pid, "node" | "serial"> | undefined): Exit | undefined {
  return pid && crash.exits[crash.places.get(keyOf(pid)) ?? -1];
}

/** The failed restarts of the first process that they have left down. */
export function failedRestartIn(exits: readonly Exit[]): FailedRestart | undefined {
  return exits.find(({ failedRestart, successor }) => failedRestart && !successor)?.failedRestart;
}

export function copyCrash({
  isDeliberate,
  serials,
  exits,
  places,
  awaited,
  specs,
  responses,
  suspects,
}: Crash): Crash {
  return {
    isDeliberate,
    serials,
    exits: [...exits],
    places: new Map(places),
    awaited: new Map(awaited),
    specs: new Map(specs),
    responses: new Map(responses),
    suspects: suspects && copyCrash(suspects),
  };
}

export function liveProcess({ nodes }: Pick<World, "nodes">, pid: Pid | undefined): Process | undefined {
  return pid && nodes[pid.node]?.find(pid);
}

/** Each search for an unnamed replacement scans a node, so only the first exits get one. */
const SEARCHED_MAX = 20;

/**
 * The exits, also with the successors that no supervisor announced: a process that has taken the same name, or one of the same
 * kind that the same parent, or its successor, has started since.
 */
export function exitsOf(world: World, crash: Crash): readonly Exit[] {
  const taken = new Set<Process>();
  const exits = [...crash.exits];
  const withSuccessor = (exit: Exit, place: number): Exit => {
    const node = world.nodes[exit.pid.node];
    if (node === undefined) return exit;
    if (place >= SEARCHED_MAX && exit.address === undefined) return exit;
    const parentExit = exit.parent && exits[crash.places.get(keyOf(exit.parent)) ?? -1];
    const parent = liveProcess(world, parentExit?.successor?.pid ?? exit.parent);
    const isNew = (one: Process | undefined): one is Process =>
      one !== undefined &&
      one.spawnedAtUs >= exit.atUs &&
      one.pid.serial > exit.pid.serial &&
      !taken.has(one);
    // A supervisor announces its child once `init` has returned, which may be well after the name was taken.
    const isSupervised = (one: Process): boolean => {
      const above = liveProcess(world, one.parent);
      return (
        above !== undefined && (isSupervisor(above) || exit.spec !== undefined) && one.loop === undefined
      );
    };
    // A parent that starts tasks all the time does not replace one by starting the next.
    const mayBeRespawned =
      place < SEARCHED_MAX &&
      exit.spec === undefined &&
      (exit.kind !== "process" || parent?.pid !== exit.parent || parent?.trapExit);
    const found =
      liveProcess(world, node.names.get(exit.address ?? "")) ??
      (parent !== undefined && mayBeRespawned
        ? node.slots.find((one) => isNew(one) && one.parent === parent.pid && one.label === exit.label)
        : undefined);
    if (!isNew(found) || isSupervised(found)) return exit;
    taken.add(found);
    return { ...exit, successor: { pid: found.pid, atUs: found.spawnedAtUs, by: found.parent } };
  };
  // Oldest first, so that a parent's successor is known before those of its children are sought.
  const open = [...exits.entries()].filter(([, { successor }]) => successor === undefined);
  for (const [place, exit] of open.sort(([, a], [, b]) => a.pid.serial - b.pid.serial))
    exits[place] = withSuccessor(exit, place);
  return exits;
}
