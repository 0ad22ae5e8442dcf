/**
 * A table of all processes of a run, of which only a window is read. It is filtered, and sorted only as far as the window
 * needs. Keys live in reused typed arrays, so nothing is allocated per process.
 *
 * Invariants
 * - The order is total: ties are broken by ascending pid.
 * - `gather` takes a snapshot; windows and positions are consistent with each other until the next one.
 */

import { labelNode } from "#beam/base/index.ts";
import type { Node, Pid, Process } from "#beam/kernel/index.ts";
import { processName } from "#beam/world/process-name.ts";
import type { World } from "#beam/world/world.ts";
import { readRegistry } from "#foundation/registry/index.ts";
import type { ProcessColumn } from "#worker/assigns/views.ts";
import { type FactsInTree, factsInTree, kindOf, statusOf } from "#worker/views/process-facts.ts";
import { busyPercentOf, heldBy, oldestMailUs } from "./process-figures.ts";
import { selectRange } from "./select-range.ts";

export interface TableQuery {
  readonly sort: ProcessColumn;
  readonly descending: boolean;
  readonly filter: string;
  /** Only the processes in their node's process registry. */
  readonly registered?: boolean;
}

/** Serials stay far below it. */
const NODE_STRIDE = 2 ** 40;

export interface Filtered {
  readonly process: Process;
  readonly label: string;
  readonly node: string;
  readonly kind: string;
}

export type TextFilter = (entry: Filtered) => boolean;

/** Characters a pid is written with. */
const PID_TEXT = /^[<>n.\d]+$/;

/**
 * The text filter of the process table: whether the typed text occurs in a process's "pid name node kind status".
 *
 * Returns undefined for an empty filter, which matches every process.
 *
 * A text without a space lies within one field, so fields are tested separately, and results for shared values (name, node,
 * kind, status) are cached. Only a text with a space may need the whole line, and only for processes with a field that ends
 * in the text's first word.
 */
function createTextFilter(filter: string): TextFilter | undefined {
  if (filter === "") return undefined;
  const occursIn = remembered((text) => text.includes(filter));
  if (filter.includes(" ")) {
    const head = filter.slice(0, filter.indexOf(" "));
    const endsSo = remembered((text) => text.endsWith(head));
    const mayBeginWithPid = head === "" || head.endsWith(">");
    return (entry) => {
      const { label, node, kind } = entry;
      if (occursIn(label)) return true;
      if (!mayBeginWithPid && !endsSo(label) && !endsSo(node) && !endsSo(kind)) return false;
      return lineOf(entry).includes(filter);
    };
  }
  const isPidText = PID_TEXT.test(filter);
  return ({ process, label, node, kind }) =>
    occursIn(label) ||
    occursIn(node) ||
    occursIn(kind) ||
    occursIn(statusOf(process)) ||
    (isPidText && process.pid.toString().includes(filter));
}

/** Memoizes a predicate, which receives the text in lower case. */
function remembered(holds: (text: string) => boolean): (text: string) => boolean {
  const known = new Map<string, boolean>();
  return (text) => {
    let answer = known.get(text);
    if (answer === undefined) {
      answer = holds(text.toLowerCase());
      known.set(text, answer);
    }
    return answer;
  };
}

function lineOf({ process, label, node, kind }: Filtered): string {
  return `${process.pid.toString()} ${label} ${node} ${kind} ${statusOf(process)}`.toLowerCase();
}

export class ProcessTable {
  total = 0;
  matching = 0;
  #who: (Process | undefined)[] = [];
  /** Filled only when sorting by name. */
  #labels: string[] = [];
  #keys = new Float64Array(0);
  #pids = new Float64Array(0);
  #order = new Uint32Array(0);
  #direction = 1;

  /** Takes a snapshot of the matching processes and their sort keys. */
  gather(world: World, query: TableQuery): void {
    let count = 0;
    for (const node of world.nodes) count += node.processCount;
    this.total = count;
    this.#reserve(count);
    this.#direction = query.descending ? -1 : 1;
    const filter = createTextFilter(query.filter);
    let at = 0;
    for (const node of world.nodes) at = this.#gatherNode(node, world, query, { filter, at });
    // Drops references from the previous snapshot, so that dead processes can be collected.
    for (let i = at; i < this.matching; i++) this.#who[i] = undefined;
    this.matching = at;
    if (query.sort === "label") this.#rankLabels();
    for (let i = 0; i < at; i++) this.#order[i] = i;
  }

  /** The processes at places `from` to `from + count` of the order. */
  window(from: number, count: number): Process[] {
    const order = this.#order.subarray(0, this.matching);
    const to = Math.min(this.matching, from + count);
    if (from >= to) return [];
    selectRange(order, (a, b) => this.#compare(a, b), from, to);
    return Array.from(order.subarray(from, to), (index) => this.#who[index] as Process);
  }

  /** Place of a process in the order; undefined when it does not match or was not there. */
  placeOf(process: Process): number | undefined {
    const index = this.#pids.subarray(0, this.matching).indexOf(pidKey(process));
    if (index < 0) return undefined;
    let place = 0;
    for (let i = 0; i < this.matching; i++) if (this.#compare(i, index) < 0) place++;
    return place;
  }

  #compare(a: number, b: number): number {
    const byKey = (this.#keys[a] as number) - (this.#keys[b] as number);
    if (byKey !== 0) return this.#direction * byKey;
    return (this.#pids[a] as number) - (this.#pids[b] as number);
  }

  #gatherNode(
    node: Node,
    { nowUs, scenario }: World,
    { sort, registered }: TableQuery,
    { filter, at }: { readonly filter: TextFilter | undefined; readonly at: number },
  ): number {
    const inTree = factsInTree(node);
    const isInTree = slotsOf(node, inTree);
    const keys = registered ? registryKeys(node) : undefined;
    const nodeLabel = labelNode(node.index, scenario.outsideNode);
    let next = at;
    for (const process of node.slots) {
      if (process === undefined || keys?.has(process.pid) === false) continue;
      const facts = isInTree[process.pid.slot] === 1 ? inTree.get(process) : undefined;
      const label =
        keys?.get(process.pid) ??
        facts?.label ??
        (filter !== undefined || sort === "label" ? processName(process) : "");
      if (filter !== undefined) {
        const kind = facts?.kind ?? kindOf(process);
        if (!filter({ process, label, node: nodeLabel, kind })) continue;
      }
      this.#who[next] = process;
      this.#pids[next] = pidKey(process);
      this.#keys[next] = keyOf(process, sort, nowUs) ?? facts?.restarts ?? 0;
      if (sort === "label") this.#labels[next] = label;
      next++;
    }
    return next;
  }

  /** Replaces names with ranks, so that each distinct name is sorted only once. */
  #rankLabels(): void {
    const labels = this.#labels;
    labels.length = this.matching;
    const ranks = new Map(
      Array.from(new Set(labels))
        .sort(byText)
        .map((label, rank) => [label, rank]),
    );
    for (let i = 0; i < this.matching; i++) this.#keys[i] = ranks.get(labels[i] as string) as number;
    this.#labels = [];
  }

  #reserve(count: number): void {
    if (this.#order.length >= count) return;
    const size = Math.ceil(count * 1.25);
    this.#who = new Array<Process | undefined>(size).fill(undefined);
    this.#keys = new Float64Array(size);
    this.#pids = new Float64Array(size);
    this.#order = new Uint32Array(size);
  }
}

export function registryKeys(node: Node): ReadonlyMap<Pid, string> {
  return new Map(readRegistry(node)?.entries.map(({ pid, key }) => [pid, key]));
}

function slotsOf(node: Node, inTree: FactsInTree): Uint8Array {
  const marks = new Uint8Array(node.slots.length);
  for (const process of inTree.keys()) marks[process.pid.slot] = 1;
  return marks;
}

function pidKey({ pid }: Process): number {
  return pid.node * NODE_STRIDE + pid.serial;
}

const STATUS_ORDER = ["blocked", "ready", "running", "suspended", "waiting"];

/** The number to sort by; undefined for restarts, which the tree knows. Names are ranked later. */
function keyOf(process: Process, sort: ProcessColumn, nowUs: number): number | undefined {
  switch (sort) {
    case "pid":
      return pidKey(process);
    case "node":
      return process.pid.node;
    case "status":
      return STATUS_ORDER.indexOf(statusOf(process));
    case "mailbox":
      return process.mailboxLength;
    case "oldestAgeMs": {
      // An empty mailbox sorts below every age.
      const atUs = oldestMailUs(process);
      return atUs === undefined ? -1 : nowUs - atUs;
    }
    case "handled":
      return process.handled;
    case "busyPercent":
      return busyPercentOf(process, nowUs);
    case "ageUs":
      return nowUs - process.spawnedAtUs;
    case "retained":
      return heldBy(process);
    default:
      return undefined;
  }
}

function byText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
