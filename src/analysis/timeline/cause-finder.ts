/**
 * Finds the causes of events that have left the trace buffers, by replaying that part of the branch in a hidden second world.
 *
 * That world is created on demand, restored to the last checkpoint before the event, and run until the event recurs. It works in
 * slices, so the host stays responsive.
 *
 * Invariants
 * - The shown run is only read.
 * - What is found is what happened: the same seed, the same inputs, so the same records.
 * - A chain that cannot be completed says so: `lost` is why.
 */

import { type EventId, INPUT_NODE, type TraceRecord, type TraceTail } from "#beam/kernel/index.ts";
import { World } from "#beam/world/world.ts";
import type { Lost } from "../narration/chain-ends.ts";
import { type GrowingChain, growChain, originOf, readWithCause, type WhyChain } from "../narration/why.ts";
import type { Branch } from "./branch.ts";
import type { Place } from "./checkpoint.ts";
import { firstOf, loaded, nearestIn } from "./past.ts";
import type { Timeline } from "./timeline.ts";

export interface FoundChain extends WhyChain {
  /** Why the causes before the last record are unavailable; undefined when they are known or the search is still running. */
  readonly lost: Lost | undefined;
}

/** Number of most recently requested chains to cache. */
const CHAINS_KEPT = 8;
/** Number of single records to cache, for pages of events that were viewed. */
const RECORDS_KEPT = 4_096;

export class CauseFinder {
  readonly #timeline: Timeline;
  /** Number of events replayed so far. */
  searched = 0;
  #branch: Branch;
  #world: World | undefined;
  #chains = new Map<string, GrowingChain>();
  #records = new Map<string, TraceRecord>();
  /** Why an event cannot be found. */
  #lost = new Map<string, Lost>();
  /** The events still to find, in request order. */
  #wanted = new Map<string, EventId>();
  #goal: EventId | undefined;

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
    this.#branch = timeline.branch;
  }

  /** Whether a search is pending. `work` continues it. */
  get isSearching(): boolean {
    this.#followBranch();
    return this.#goal !== undefined || this.#wanted.size > 0;
  }

  /** Returns the known part of an event's chain, and starts a search for the rest. */
  chain(event: EventId): FoundChain {
    this.#followBranch();
    const key = keyOf(event);
    const chain = this.#chains.get(key) ?? { records: [], next: event };
    this.#chains.delete(key);
    this.#chains.set(key, chain);
    forgetOldest(this.#chains, CHAINS_KEPT);
    growChain(chain, (id) => this.#read(id));
    const origin = originOf(chain);
    const lost = origin.kind === "beyond" ? this.#want(chain.next as EventId) : undefined;
    return { records: chain.records, origin, lost };
  }

  /** The record of an event; undefined while it is looked for, or when there is none. */
  record(event: EventId): TraceRecord | undefined {
    this.#followBranch();
    const record = this.#read(event) ?? this.#chains.get(keyOf(event))?.records[0];
    if (record === undefined) this.#want(event);
    return record;
  }

  /** Replays at most `maxEvents` events. Returns true when there is more to do. */
  work(maxEvents: number): boolean {
    this.#followBranch();
    this.#goal ??= this.#nextGoal();
    const goal = this.#goal;
    if (goal === undefined) return false;
    const world = this.#world ?? this.#openWorld();
    const trace = world.nodes[goal.node]?.trace;
    const endSteps = this.#branch.frontier.steps;
    let count = 0;
    while (count < maxEvents && trace !== undefined && trace.seq < goal.seq && world.steps < endSteps) {
      if (!world.step()) break;
      count++;
    }
    this.searched += count;
    if (count === maxEvents && trace !== undefined && trace.seq < goal.seq) return true;
    this.#arrive(goal, world);
    return this.isSearching;
  }

  #read(event: EventId): TraceRecord | undefined {
    const shown = this.#timeline.run.world.nodes[event.node]?.trace.read(event.seq);
    return shown ?? this.#records.get(keyOf(event));
  }

  /** Queues a search for the event, or returns the reason why it cannot be found. */
  #want(event: EventId): Lost | undefined {
    const key = keyOf(event);
    const lost = this.#timeline.recording().off === null ? this.#isUnknown(event, key) : "too_large";
    if (lost === undefined) this.#wanted.set(key, event);
    return lost;
  }

  /** At the frontier, the trace's sequence number tells whether the event has happened. In the past, only a search can tell. */
  #isUnknown(event: EventId, key: string): Lost | undefined {
    const { run, isPast } = this.#timeline;
    if (isPast) return this.#lost.get(key);
    this.#lost.clear();
    return event.seq > (run.world.nodes[event.node]?.trace.seq ?? 0) ? "not_here" : undefined;
  }

  /** Takes the next queued event that is still missing, and moves the second world to a point before it. */
  #nextGoal(): EventId | undefined {
    for (const [key, event] of this.#wanted) {
      this.#wanted.delete(key);
      if (this.#read(event) !== undefined) continue;
      this.#bringBefore(event);
      return event;
    }
    return undefined;
  }

  #bringBefore(event: EventId): void {
    const isEarlyEnough = ({ traceSeqs }: Place): boolean => (traceSeqs[event.node] ?? 0) < event.seq;
    const from = nearestIn(this.#branch, isEarlyEnough) ?? firstOf(this.#branch);
    const known = this.#world;
    const seq = known?.nodes[event.node]?.trace.seq ?? event.seq;
    if (known !== undefined && seq < event.seq && known.steps >= from.steps) return;
    const world = known ?? this.#openWorld();
    const { capture } = loaded(this.#branch, from);
    world.restore(capture.world);
    for (const [i, node] of world.nodes.entries()) node.trace.putBack(capture.traces[i] as TraceTail);
    world.replaceGiven(this.#branch.given);
  }

  /** Caches the part of the goal's chain that the second world holds. */
  #arrive(goal: EventId, world: World): void {
    this.#goal = undefined;
    let next: EventId | undefined = goal;
    let isFound = false;
    while (next !== undefined && next.node !== INPUT_NODE && this.#read(next) === undefined) {
      const record = readWithCause(next, ({ node, seq }) => world.nodes[node]?.trace.read(seq));
      if (record === undefined) break;
      isFound = true;
      this.#records.set(keyOf(next), record);
      next = record.cause;
    }
    if (!isFound) this.#lost.set(keyOf(goal), "not_here");
    for (const chain of this.#chains.values()) growChain(chain, (id) => this.#read(id));
    forgetOldest(this.#records, RECORDS_KEPT);
  }

  /** Creates the second world. The code is stateless, so both worlds share it. */
  #openWorld(): World {
    const { scenario, seed, parameters, code, nodes } = this.#timeline.run.world;
    this.#world = new World({
      scenario: { ...scenario, code: () => [...code.values()] },
      seed,
      parameters,
      resources: {},
      defects: [...(nodes[0]?.defects ?? [])],
    });
    this.#world.replaceGiven(this.#branch.given);
    return this.#world;
  }

  /** Drops the caches when the branch changes, because another branch has a different past. */
  #followBranch(): void {
    const { branch } = this.#timeline;
    if (branch === this.#branch) return;
    this.#branch = branch;
    this.#world = undefined;
    this.#goal = undefined;
    for (const known of [this.#chains, this.#records, this.#lost, this.#wanted]) known.clear();
  }
}

function keyOf({ node, seq }: EventId): string {
  return `${node}#${seq}`;
}

function forgetOldest(known: Map<string, unknown>, max: number): void {
  for (const key of known.keys()) {
    if (known.size <= max) return;
    known.delete(key);
  }
}
