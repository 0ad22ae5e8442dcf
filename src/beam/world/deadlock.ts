/**
 * Finds processes that wait for each other in a cycle, as soon as it closes. Scripts, tests and consoles all use it.
 *
 * A process waits for another in a call, a start, a stop, a remote call, and while it awaits tasks. A plain `receive` waits for nobody in particular.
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
}

const KEPT_MAX = 20;
const MEMBERS_NAMED_MAX = 6;

const findProcess = (nodes: readonly Node[], pid: Pid): Process | undefined => nodes[pid.node]?.find(pid);

function listWaits(nodes: readonly Node[], process: Process): Wait[] {
  const node = nodes[process.pid.node] as Node;
  const waits: Wait[] = [];
  for (const { target, call } of listAwaited(node, process)) {
    const pid = "name" in target ? nodes[target.node]?.names.get(target.name) : target;
    const awaited = pid && findProcess(nodes, pid);
    if (awaited !== undefined) waits.push({ node, process, awaited, call });
  }
  return waits;
}

/** The fewest waits that lead from a process back to it, with its own last. */
function findCycle(nodes: readonly Node[], process: Process | undefined): readonly Wait[] | undefined {
  const queue = process === undefined ? [] : listWaits(nodes, process);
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
    queue.push(...listWaits(nodes, wait.awaited));
  }
  return undefined;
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
    if (ran?.alive === true && findCycle(this.#nodes, ran) !== undefined)
      this.#suspects = [ran.pid, ...this.#suspects.filter((pid) => pid !== ran.pid)];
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
    const cycle = findCycle(this.#nodes, findProcess(this.#nodes, suspect));
    if (cycle === undefined) return true;
    if (!cycle.every(isStuck)) return false;
    const members = listMembers(cycle);
    // Several tasks of one process may each close such a cycle, and it closes one again whenever a result wakes it.
    const known = this.found.findLast(
      (one) =>
        one.members.some(this.#isWaiting) &&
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
