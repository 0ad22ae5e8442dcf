/**
 * Selects the checkers to run after an event. Most events concern none, so this must be fast: change detectors report what
 * changed as a few bits, mostly only after a given server has run, and each checker subscribes to a mask of those bits.
 *
 * Invariants: a detector runs at most once per event, before any checker; no checker sees a change from an earlier event.
 */

import { type Node, Rows } from "../../kernel/index.ts";

/**
 * The events after which a detector runs; it may be run more often.
 *
 * - `turn`: a process has run.
 * - `dirty`: a process was marked dirty. `rest`: the same, but only once the node is quiescent.
 * - `server`: the named server has run; with `orDirty`, also whenever it may have started or exited.
 */
export type Occasion = "turn" | "dirty" | "rest" | { readonly server: string; readonly orDirty?: true };

export interface ChangeDetector {
  readonly after: Occasion;
  /** One bit for each kind of change that the event caused, or `AGAIN`. */
  lookAt(node: Node): number;
  /** The details of the change; cleared before any detector runs again. */
  change?: unknown;
  /** For a `dirty` detector that also depends on time: when it must next run on this node regardless. */
  dueUs?(node: Node): number;
}

/** Returned by a `rest` detector instead of change bits: run it again next time. */
export const AGAIN = -1;

/** Matches when the detector reports any of these bits. */
export interface Subscription {
  readonly detector: ChangeDetector;
  readonly changeBits: number;
}

/** The checkers to run for the changes found so far. Few combinations occur, so each is computed once. */
interface Selection {
  readonly checkers: readonly number[];
  /** The selections after one more change: by the detector's index, then by its change bits. */
  readonly next: (Rows<Selection> | undefined)[];
}

/** Per node: the last dirty count seen, when a timed detector is due, and the detectors that await quiescence. */
interface Round {
  count: number;
  dueUs: number;
  waiting: number;
}

const DETECTORS_MAX = 31;

/** Is told what a detector has thrown. If it returns, the other detectors still run. */
type OnError = (error: unknown, node: Node, detector: ChangeDetector) => void;

const rethrow: OnError = (error) => {
  throw error;
};

type OfCheckers = readonly (readonly Subscription[] | undefined)[];

/** Sets of detectors are represented as bit masks. Those that do not fit go into a second `Subscriptions`. */
export class Subscriptions {
  private readonly overflow: Subscriptions | undefined;
  /** Undefined for a checker that runs after every event. */
  private readonly ofCheckers: OfCheckers;
  private readonly detectors: readonly ChangeDetector[];
  private readonly ofTurn: number;
  private readonly onDirty: number;
  private readonly ofRest: number;
  private readonly ofServers: ReadonlyMap<string, number>;
  private readonly timed: readonly ChangeDetector[];
  private readonly rounds: readonly Round[];
  private readonly unfiltered: Selection;
  /** The detectors that currently hold a change. */
  private finders = 0;
  private readonly onError: OnError;

  constructor(all: OfCheckers, nodes: readonly Node[], onError = rethrow) {
    this.onError = onError;
    const wanted = new Set(
      all.flatMap((subscriptions) => subscriptions?.map(({ detector }) => detector) ?? []),
    );
    const detectors = [...wanted].slice(0, DETECTORS_MAX);
    const fits = ({ detector }: Subscription): boolean => detectors.includes(detector);
    const rest = all.map((subscriptions) => subscriptions?.filter((one) => !fits(one)) ?? []);
    this.overflow = rest.some(({ length }) => length > 0)
      ? new Subscriptions(rest, nodes, onError)
      : undefined;
    const those = (is: (after: Occasion) => unknown): number =>
      detectors.reduce((set, { after }, i) => (is(after) ? set | (1 << i) : set), 0);
    this.ofCheckers = all;
    this.detectors = detectors;
    this.ofTurn = those((after) => after === "turn");
    this.onDirty = those((after) => (typeof after === "object" ? after.orDirty : after === "dirty"));
    this.ofRest = those((after) => after === "rest");
    const servers = new Set(detectors.flatMap(({ after }) => serverOf(after) ?? []));
    this.ofServers = new Map(
      Array.from(servers, (server) => [server, those((after) => serverOf(after) === server)]),
    );
    this.timed = detectors.filter(({ dueUs }) => dueUs !== undefined);
    this.rounds = nodes.map(() => ({ count: -1, dueUs: Number.POSITIVE_INFINITY, waiting: 0 }));
    this.unfiltered = { checkers: [...all.keys()].filter((i) => all[i] === undefined), next: [] };
  }

  /** The indices of the checkers to run for the latest event in `node`. Call once per event. */
  concernedBy(node: Node): readonly number[] {
    if (this.overflow === undefined) return this.ownConcernedBy(node);
    // A checker may be run for one half's change, and must not find an old one in the other half.
    this.clearChanges();
    this.overflow.clearChanges();
    const own = this.ownConcernedBy(node);
    const further = this.overflow.concernedBy(node);
    return further.length === 0 ? own : [...new Set([...own, ...further])].sort((a, b) => a - b);
  }

  private ownConcernedBy(node: Node): readonly number[] {
    const { ran, dirtyProcesses } = node;
    const round = this.rounds[node.index] as Round;
    let asked = ran === undefined ? 0 : this.ofTurn | this.ofServer(ran.name);
    if (round.count !== dirtyProcesses.count || node.nowUs >= round.dueUs) {
      asked |= this.onDirty;
      if (round.count !== dirtyProcesses.count) round.waiting |= this.ofRest;
      round.count = dirtyProcesses.count;
      if (this.timed.length > 0) round.dueUs = this.firstDueUs(node);
    }
    if (round.waiting !== 0 && isAtRest(node)) {
      asked |= round.waiting;
      round.waiting = 0;
    }
    return asked === 0 ? this.unfiltered.checkers : this.ask(asked, node, round);
  }

  /** Call after the world is restored to another moment. */
  reset(): void {
    for (const round of this.rounds) round.count = -1;
    this.overflow?.reset();
  }

  private clearChanges(): void {
    for (; this.finders !== 0; this.finders &= this.finders - 1)
      (this.detectors[lowestBit(this.finders)] as ChangeDetector).change = undefined;
  }

  private ask(asked: number, node: Node, round: Round): readonly number[] {
    this.clearChanges();
    let selection = this.unfiltered;
    for (let left = asked; left !== 0; left &= left - 1) {
      const index = lowestBit(left);
      const detector = this.detectors[index] as ChangeDetector;
      let changeBits = 0;
      try {
        changeBits = detector.lookAt(node);
      } catch (error) {
        this.onError(error, node, detector);
      }
      if (changeBits === AGAIN) round.waiting |= left & -left;
      else if (changeBits !== 0) {
        this.finders |= left & -left;
        selection = selection.next[index]?.get(changeBits) ?? this.extend(selection, index, changeBits);
      }
    }
    return selection.checkers;
  }

  private firstDueUs(node: Node): number {
    let us = Number.POSITIVE_INFINITY;
    for (const detector of this.timed) {
      try {
        us = Math.min(us, detector.dueUs?.(node) ?? us);
      } catch (error) {
        this.onError(error, node, detector);
      }
    }
    return us;
  }

  private ofServer(name: string | undefined): number {
    if (name === undefined) return 0;
    return this.ofServers.get(name) ?? 0;
  }

  private extend(before: Selection, index: number, changeBits: number): Selection {
    const matches = (one: Subscription): boolean =>
      one.detector === this.detectors[index] && (one.changeBits & changeBits) !== 0;
    const checkers = [...this.ofCheckers.keys()].filter(
      (i) => before.checkers.includes(i) || this.ofCheckers[i]?.some(matches),
    );
    const selection = { checkers, next: [] };
    before.next[index] ??= new Rows();
    before.next[index].set(changeBits, selection);
    return selection;
  }
}

function lowestBit(set: number): number {
  return 31 - Math.clz32(set & -set);
}

function serverOf(after: Occasion): string | undefined {
  return typeof after === "object" ? after.server : undefined;
}

/** Everything sent at this instant has arrived, and nobody waits for a scheduler. */
function isAtRest({ arrivals, ready }: Node): boolean {
  return arrivals.length === 0 && ready.length === 0;
}
