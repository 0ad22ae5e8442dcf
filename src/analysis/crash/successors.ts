/** Follows what supervisors do about a crash, and matches the processes that they start with those that exited. */

import { SECOND_US } from "#beam/base/index.ts";
import {
  describeElixirCrash,
  formatTerm,
  isTagged,
  Pid,
  type Process,
  type Term,
} from "#beam/kernel/index.ts";
import { decideRestart, readSupervisor } from "#beam/otp/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import { hasRegistryKey, processName } from "#beam/world/process-name.ts";
import type { World } from "#beam/world/world.ts";
import { type Crash, type Exit, exitIn, keyOf, liveProcess, type Response, type Successor } from "./crash.ts";
import { recentCauses } from "./exit-cause.ts";

export function addressOf(process: Process): string | undefined {
  return process.name ?? (hasRegistryKey(process) ? processName(process) : undefined);
}

const addressKey = (node: number, address: string | undefined): string => `${node} ${address}`;

/** A supervisor and its successors share the place of its exit. */
function childKey(crash: Crash, supervisor: Pid, id: Term): string {
  return `${exitIn(crash, supervisor)?.pid ?? supervisor} ${formatTerm(id)}`;
}

/** A server that is started later than this is a new one, although it has the id of one that exited. */
const REPLACED_US = 2 * SECOND_US;
const REASON_LENGTH_MAX = 60;

/** Dynamic children share their id. That of a task or of an Elixir module says nothing about whom the next child replaces. */
function isKnownById({ spec, kind, name }: Exit): boolean {
  return spec !== undefined && (!spec.isDynamic || (kind !== "process" && spec.id === name));
}

/** Whether it is a nameless server among dynamic children, so that any new one of its kind can take its place. */
function isOfPool(exit: Exit): boolean {
  return (
    exit.spec !== undefined && exit.kind !== "process" && exit.address === undefined && !isKnownById(exit)
  );
}

function poolKey(crash: Crash, supervisor: Pid, name: string): string {
  return `pool ${childKey(crash, supervisor, name)}`;
}

export function awaitSuccessor(world: World, crash: Crash, place: number): void {
  const exit = crash.exits[place] as Exit;
  const { pid, address, spec } = exit;
  if (address !== undefined) crash.awaited.set(addressKey(pid.node, address), place);
  if (spec !== undefined && isOfPool(exit)) {
    const key = poolKey(crash, spec.supervisor, exit.name);
    crash.awaited.set(key, Math.min(place, crash.awaited.get(key) ?? place));
  }
  if (spec === undefined || !isKnownById(exit)) return;
  crash.awaited.set(childKey(crash, spec.supervisor, spec.id), place);
  // A child that takes long to terminate can outlast the restart of its supervisor.
  if (!spec.isDynamic) matchChildren(world, crash, exitIn(crash, spec.supervisor)?.successor?.pid);
}

/** Enters a domain event into the crash. Returns whether that changed it. */
export function followResponse(world: World, crash: Crash, { name, data, atUs, node }: DomainEvent): boolean {
  const { responses } = crash;
  const respond = (supervisor: Pid, response: Response): boolean =>
    responses.has(keyOf(supervisor)) && Boolean(responses.set(keyOf(supervisor), response));
  switch (name) {
    case "otp.child_terminated":
      return childTerminated(crash, data);
    case "otp.restart_intensity_reached": {
      const budget = { used: data.restarts, max: data.intensity, periodS: data.period };
      return respond(data.supervisor, { kind: "gave_up", budget, gaveUpUs: atUs });
    }
    case "otp.auto_shutdown":
      return respond(data.supervisor, { kind: "auto_shutdown" });
    case "otp.child_started":
      return childStarted(world, crash, data);
    case "otp.child_start_failed":
      return responses.has(keyOf(data.supervisor)) && startFailed(world, crash, data);
    case "otp.child_restarted": {
      const { pid, previous, supervisor } = data;
      if (pid === undefined || !respond(supervisor, { kind: "told" })) return false;
      const place =
        crash.places.get(keyOf(pid)) ??
        (previous instanceof Pid ? crash.places.get(keyOf(previous)) : undefined);
      const budget = { used: data.restartsInWindow, max: data.intensity, periodS: data.period };
      if (place !== undefined) succeed(world, crash, place, { pid, atUs, by: supervisor, budget });
      return true;
    }
    case "placement.copy_started": {
      const { pid, id } = data;
      const place = crash.exits.findIndex(
        ({ spec, successor }) => spec?.id === id && (successor?.pid ?? pid) === pid,
      );
      if (place < 0 || !(pid instanceof Pid)) return false;
      succeed(world, crash, place, { pid, atUs, by: world.nodes[node]?.ran?.pid });
      return true;
    }
    default:
      return false;
  }
}

function childTerminated(
  crash: Crash,
  { supervisor, pid, reason }: DomainEvent<"otp.child_terminated">["data"],
): boolean {
  const key = keyOf(supervisor);
  const exit = exitIn(crash, pid);
  if ((crash.responses.get(key)?.kind ?? "told") !== "told") return false;
  // What the supervisor does next is about another crash.
  if (exit === undefined || exit.successor?.pid === pid) return crash.responses.delete(key);
  const { strategy, restart = "temporary" } = exit.spec ?? {};
  const takesSiblings =
    (strategy === "one_for_all" || strategy === "rest_for_one") &&
    decideRestart(restart, reason) === "restart";
  crash.responses.set(key, { kind: takesSiblings ? "stopping_siblings" : "told" });
  return true;
}

/** A supervisor that cannot start a child reports that child's error inside its own. */
function innermostError(reason: Term): Term {
  const inner = isTagged(reason, "shutdown") ? reason[1] : undefined;
  return isTagged(inner, "failed_to_start_child") ? innermostError(inner[2]) : reason;
}

function startFailed(
  world: World,
  crash: Crash,
  { supervisor, id, reason: outer }: DomainEvent<"otp.child_start_failed">["data"],
): boolean {
  const place = crash.awaited.get(childKey(crash, supervisor, id));
  if (place === undefined) return false;
  const exit = crash.exits[place] as Exit;
  const error = innermostError(outer);
  const held = isTagged(error, "already_started") && error[1] instanceof Pid ? error[1] : undefined;
  const [gone, living] = [exitIn(crash, held), liveProcess(world, held)];
  const holder = held && {
    name: gone?.name ?? (living ? processName(living, crash.specs.get(keyOf(held))?.id) : String(held)),
    isOld: gone !== undefined || exitIn(crash, living?.parent) !== undefined,
  };
  const reason = holder
    ? "already_started"
    : (describeElixirCrash(error) ?? formatTerm(error, REASON_LENGTH_MAX));
  const last = exit.failedRestart;
  const isMixed =
    last !== undefined && (last.isMixed || last.reason !== reason || last.holder?.name !== holder?.name);
  const attempts = (last?.attempts ?? 0) + 1;
  crash.exits[place] = {
    ...exit,
    failedRestart: { child: exit.name, attempts, atUs: world.nowUs, reason, holder, isMixed },
  };
  return true;
}

/**
 * Whether the child that this supervisor has just started was asked for in response to the crash, or by a process that the
 * restart has brought back. A pool that starts a worker for each request does not replace one by starting the next.
 */
function isAskedForByRestart(world: World, crash: Crash, supervisor: Pid): boolean {
  const isOfRestart = (process: Process | undefined): boolean => {
    const { pid, parent } = process ?? {};
    if (pid === undefined || parent === undefined || parent === supervisor) return false;
    if (pid.serial <= (crash.serials[pid.node] ?? 0)) return false;
    return (
      crash.responses.has(keyOf(parent)) ||
      crash.places.has(keyOf(parent)) ||
      isOfRestart(liveProcess(world, parent))
    );
  };
  const [process, home] = [liveProcess(world, supervisor), world.nodes[supervisor.node]];
  if (process === undefined || home === undefined) return false;
  return recentCauses(world, process, home.trace.seq, true).some(({ node, actor, timeUs }) => {
    if (timeUs < crash.exits[0].atUs || (node === supervisor.node && actor === supervisor.serial))
      return false;
    return (
      crash.places.has(keyOf({ node, serial: actor })) ||
      (actor > (crash.serials[node] ?? 0) &&
        isOfRestart(world.nodes[node]?.slots.find((one) => one?.pid.serial === actor)))
    );
  });
}

/** Gives a new dynamic child the place of the first one of its kind that its supervisor will not restart. */
function refillPool(
  world: World,
  crash: Crash,
  supervisor: Pid,
  { pid, name, isOfNewBranch }: Pick<Exit, "pid" | "name"> & { readonly isOfNewBranch: boolean },
): boolean {
  const key = poolKey(crash, supervisor, name);
  const isVacant = (exit: Exit): boolean =>
    exit.successor === undefined &&
    isOfPool(exit) &&
    poolKey(crash, exit.spec?.supervisor as Pid, exit.name) === key;
  let place = crash.awaited.get(key) ?? crash.exits.length;
  while (place < crash.exits.length && !isVacant(crash.exits[place] as Exit)) place++;
  const { spec, reason, atUs = 0 } = crash.exits[place] ?? {};
  if (spec === undefined || world.nowUs - atUs > REPLACED_US) return false;
  if (spec.supervisor === supervisor && decideRestart(spec.restart, reason) === "restart") return false;
  if (!isOfNewBranch && !isAskedForByRestart(world, crash, supervisor)) return false;
  crash.awaited.set(key, place + 1);
  succeed(world, crash, place, { pid, atUs: world.nowUs, by: supervisor, isRefill: true });
  return true;
}

function childStarted(
  world: World,
  crash: Crash,
  { supervisor, id, pid }: DomainEvent<"otp.child_started">["data"],
  isOfNewBranch = false,
): boolean {
  if (crash.awaited.size === 0) return false;
  const process = liveProcess(world, pid);
  if (process === undefined) return false;
  const place =
    crash.awaited.get(addressKey(process.pid.node, addressOf(process))) ??
    crash.awaited.get(childKey(crash, supervisor, id));
  if (place === undefined)
    return refillPool(world, crash, supervisor, {
      pid: process.pid,
      name: processName(process, id),
      isOfNewBranch,
    });
  const { spec, address, atUs } = crash.exits[place] as Exit;
  if (
    spec?.isDynamic &&
    (address === undefined ? world.nowUs - atUs > REPLACED_US : address !== addressOf(process))
  )
    return false;
  succeed(world, crash, place, { pid: process.pid, atUs: world.nowUs, by: supervisor });
  return true;
}

function succeed(world: World, crash: Crash, place: number, successor: Successor): void {
  const exit = crash.exits[place] as Exit;
  crash.exits[place] = { ...exit, successor };
  crash.places.set(keyOf(successor.pid), place);
  crash.awaited.delete(addressKey(exit.pid.node, exit.address));
  const { spec } = exit;
  if (
    spec !== undefined &&
    crash.awaited.delete(childKey(crash, spec.supervisor, spec.id)) &&
    spec.isDynamic
  ) {
    const next = crash.exits.findIndex(
      (one) => !one.successor && one.spec?.supervisor === spec.supervisor && one.name === exit.name,
    );
    if (next >= 0) awaitSuccessor(world, crash, next);
  }
  matchChildren(world, crash, successor.pid);
}

/** A new supervisor has started its children before it is announced itself. */
function matchChildren(world: World, crash: Crash, supervisor: Pid | undefined): void {
  const process = liveProcess(world, supervisor);
  if (process === undefined) return;
  for (const { id, pid } of readSupervisor(process)?.children ?? [])
    if (pid instanceof Pid && !crash.places.has(keyOf(pid)))
      childStarted(world, crash, { supervisor: process.pid, id, pid }, true);
}
