/**
 * Finds processes that wait for each other in a cycle, as soon as it closes. Scripts, tests and consoles all use it.
 *
 * A process waits for another in a call, a start, a stop, a remote call, and while it awaits tasks. A plain `receive` waits for nobody in particular.
 * A wait for any one of several processes is stuck only if all of them are.
 */

import { listAwaited, type Node, type Pid, type Process, type Ref } from "../kernel/index.ts";
import { consolePid, processName } from "./process-name.ts";

export interface DeadlockMember {
  readonly pid: Pid;
  readonly name: string;
  /** Whether it has called the next member. Otherwise it waits for that one's start, result or exit. */
  readonly isCalling: boolean;
  readonly isInInit: boolean;
  /** The kernel's number for its wait. */
  readonly waitSerial: number | undefined;
}

export interface Deadlock {
  readonly atUs: number;
  /** Each waits for the next. The last one has closed the cycle. */
  readonly members: readonly DeadlockMember[];
  /** When a timeout or an exit ended it. */
  readonly endedUs?: number;
}

export interface DeadlockLogCapture {
  readonly suspects: readonly Pid[];
  readonly found: readonly Deadlock[];
}

interface Wait {
  readonly node: Node;
  readonly process: Process;
  readonly awaited: Process;
  /** The monitor of a call. */
  readonly call: Ref | undefined;
  /** How many of the process's waits may last for ever without blocking it. */
  readonly spare: number;
}

/** Bounds the cost of each wait for many tasks. A cycle through one of the others is found when fewer are left. */
const AWAITED_MAX = 32;
const KEPT_MAX = 20;
/** A cycle that closes again within this time has only lost one of its tasks. */
const REOPENED_US = 1_000;
const MEMBERS_NAMED_MAX = 6;

const findProcess = (nodes: readonly Node[], pid: Pid): Process | undefined => nodes[pid.node]?.find(pid);

function listWaits(nodes: readonly Node[], process: Process, max = AWAITED_MAX): Wait[] {
  const node = nodes[process.pid.node] as Node;
  const waits: Wait[] = [];
  for (const { target, call, spare } of listAwaited(node, process, max)) {
    const pid = "name" in target ? nodes[target.node]?.names.get(target.name) : target;
    const awaited = pid && findProcess(nodes, pid);
    if (awaited !== undefined) waits.push({ node, process, awaited, call, spare });
  }
  return waits;
}

/** The fewest waits that lead from a process back to it, with its own last. */
function findCycle(
  process: Process | undefined,
  waitsOf: (process: Process) => readonly Wait[],
): readonly Wait[] | undefined {
  const queue = process === undefined ? [] : [...waitsOf(process)];
  if (queue.length === 0) return undefined;
  const reachedBy = new Map<Process, Wait>();
  for (const wait of queue) {
    if (wait.awaited === process) {
      const backwards = [wait];
      for (let one = reachedBy.get(wait.process); one !== undefined; one = reachedBy.get(one.process))
        backwards.push(one);
      const own = backwards.pop() as Wait;
      return [...backwards.reverse(), own];
    }
    if (reachedBy.has(wait.awaited)) continue;
    reachedBy.set(wait.awaited, wait);
    queue.push(...waitsOf(wait.awaited));
  }
  return undefined;
}

/** `ran`, if it is in a cycle. It may be beyond `AWAITED_MAX` in a large group, and then the group's owner stands for it. */
function findSuspect(nodes: readonly Node[], ran: Process): Process | undefined {
  const owners: Process[] = [];
  const cycle = findCycle(ran, (process) => {
    const waits = listWaits(nodes, process);
    if (process !== ran && (waits[0]?.spare ?? 0) > 0) owners.push(process);
    return waits;
  });
  if (cycle !== undefined) return ran;
  return owners.find((owner) => findCycle(owner, (process) => listWaits(nodes, process)) !== undefined);
}

/** Whether only the callee can answer a call. A server that has put a request aside may have left the reply to another process. */
function holdsRequest({ process, awaited, call }: Wait): boolean {
  if (!awaited.watchers().some(({ ref }) => ref === call)) return false;
  if (!awaited.isHandling) return true;
  const messages = [awaited.frame?.input[1], ...awaited.mail().map(({ body }) => body)];
  return messages.some((one) => Array.isArray(one) && Array.isArray(one[1]) && one[1][0] === process.pid);
}

/** A reply that is still on its way can open the cycle again. */
function isStuck(wait: Wait): boolean {
  const { node, process, call } = wait;
  const isQuiet = node.arrivals.length === 0 && !process.busy && !process.queued;
  return isQuiet && (call === undefined || holdsRequest(wait));
}

/**
 * The waits of those processes, reachable from `start`, that cannot go on because too many of those they await cannot.
 * Undefined while a request or a reply is still on its way.
 */
function findBlocked(
  nodes: readonly Node[],
  start: Process,
): ReadonlyMap<Process, readonly Wait[]> | undefined {
  const blocked = new Map<Process, readonly Wait[]>();
  const reached = new Set([start]);
  for (const process of reached) {
    const waits = listWaits(nodes, process, Number.POSITIVE_INFINITY);
    if (!waits.every(isStuck)) return undefined;
    blocked.set(process, waits);
    for (const { awaited } of waits) reached.add(awaited);
  }
  let sizeBefore: number;
  do {
    sizeBefore = blocked.size;
    for (const [process, waits] of blocked) {
      const lasting = waits.filter(({ awaited }) => blocked.has(awaited));
      if (lasting.length <= (waits[0]?.spare ?? 0)) blocked.delete(process);
    }
  } while (blocked.size < sizeBefore);
  return blocked;
}

/** Namesakes are told apart by their pids. */
function listMembers(cycle: readonly Wait[]): DeadlockMember[] {
  const names = cycle.map(({ node, process }) => {
    const isRemote = cycle.some((other) => other.node !== node);
    return isRemote ? `${processName(process)} on ${node.name}` : processName(process);
  });
  return cycle.map(({ process: { pid, frame }, call }, index) => {
    const name = names[index] as string;
    return {
      pid,
      name: names.indexOf(name) === names.lastIndexOf(name) ? name : `${name} ${consolePid(pid)}`,
      isCalling: call !== undefined,
      isInInit: frame?.entry?.fn === "init_it",
      waitSerial: frame?.waitSerial,
    };
  });
}

/** Such as "Deadlock: Rooms waits for Room's init, which calls Rooms." It begins with the oldest process, whichever closed the cycle. */
export function describeDeadlock({ members: cycle }: Deadlock): string {
  const [oldest] = cycle.toSorted((a, b) => a.pid.node - b.pid.node || a.pid.serial - b.pid.serial);
  const at = cycle.indexOf(oldest as DeadlockMember);
  const members = [...cycle.slice(at), ...cycle.slice(0, at)];
  const steps = members.map(({ isCalling }, index) => {
    const { name, isInInit } = members[(index + 1) % members.length] as DeadlockMember;
    return isCalling ? `calls ${name}` : `waits for ${name}${isInInit ? "'s init" : ""}`;
  });
  const first = members[0] as DeadlockMember;
  const start = `Deadlock: ${first.name}${first.isInInit ? "'s init" : ""}`;
  if (members.length <= MEMBERS_NAMED_MAX) return `${start} ${steps.join(", which ")}.`;
  const [head, last] = [steps.slice(0, 2).join(", which "), members.at(-1)?.name];
  return `${start} ${head}, and so on through ${members.length} processes, until ${last} ${steps.at(-1)}.`;
}

/** It only reads the nodes. Call `afterEvent` after each of their events. */
export class DeadlockLog {
  /** The newest ones, oldest first. */
  found: readonly Deadlock[] = [];
  onFound: ((deadlock: Deadlock) => void) | undefined = undefined;
  /** Each has closed a cycle, in which some request or reply was still on its way. */
  #suspects: readonly Pid[] = [];
  readonly #nodes: readonly Node[];

  constructor(nodes: readonly Node[]) {
    this.#nodes = nodes;
  }

  /** The newest one that has not ended. */
  get lasting(): Deadlock | undefined {
    return this.found.findLast(({ endedUs }) => endedUs === undefined);
  }

  afterEvent({ ran, nowUs }: Node): void {
    if (this.found.length > 0) this.#noteEnds(nowUs);
    const suspect = ran?.alive === true ? findSuspect(this.#nodes, ran)?.pid : undefined;
    if (suspect !== undefined) this.#suspects = [suspect, ...this.#suspects.filter((pid) => pid !== suspect)];
    if (this.#suspects.length > 0) this.#suspects = this.#suspects.filter((pid) => !this.#decide(pid, nowUs));
  }

  capture(): DeadlockLogCapture {
    return { suspects: this.#suspects, found: this.found };
  }

  restore({ suspects, found }: DeadlockLogCapture): void {
    this.#suspects = suspects;
    this.found = found;
  }

  readonly #isWaiting = ({ pid, waitSerial }: DeadlockMember): boolean =>
    findProcess(this.#nodes, pid)?.frame?.waitSerial === waitSerial;

  #noteEnds(nowUs: number): void {
    const hasJustEnded = ({ endedUs, members }: Deadlock): boolean =>
      endedUs === undefined && !members.every(this.#isWaiting);
    if (this.found.some(hasJustEnded))
      this.found = this.found.map((one) => (hasJustEnded(one) ? { ...one, endedUs: nowUs } : one));
  }

  /** False while it is too early to tell. */
  #decide(suspect: Pid, nowUs: number): boolean {
    const process = findProcess(this.#nodes, suspect);
    let cycle = findCycle(process, (one) => listWaits(this.#nodes, one));
    if (cycle?.every(isStuck) === false) return false;
    if (process !== undefined && cycle?.some(({ spare }) => spare > 0)) {
      const blocked = findBlocked(this.#nodes, process);
      if (blocked === undefined) return false;
      cycle = findCycle(process, (one) => blocked.get(one) ?? []);
    }
    if (cycle === undefined) return true;
    const members = listMembers(cycle);
    // Several tasks of one process may each close such a cycle, and it closes one again whenever a result wakes it.
    const known = this.found.findLast(
      (one) =>
        (one.members.some(this.#isWaiting) || nowUs - (one.endedUs ?? nowUs) <= REOPENED_US) &&
        one.members.some(({ pid }) => members.some((member) => member.pid === pid)) &&
        one.members.every(({ name }) => members.some((member) => member.name === name)),
    );
    if (known !== undefined && known.endedUs === undefined) return true;
    const deadlock = { atUs: known?.atUs ?? nowUs, members };
    this.found = [...this.found.filter((one) => one !== known), deadlock].slice(-KEPT_MAX);
    if (known === undefined) this.onFound?.(deadlock);
    return true;
  }
}
