/**
 * Selects the checkers to run after an event. Most events concern none, so this must be fast: change detectors report what
 * changed as a few bits, mostly only after a given server has run, and each checker subscribes to a mask of those bits.
 *
 * Invariants: a detector runs at most once per event, before any checker; no checker sees a change from an earlier event.
 */

import { assert } from "../../base/index.ts";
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

/** A detector, the union of its subscribed bits, and their offset in the combined mask. */
interface Post extends Subscription {
  readonly shift: number;
}

/** Per node: the last dirty count seen, when a timed detector is due, and the detectors that await quiescence. */
interface Round {
  count: number;
  dueUs: number;
  waiting: number;
}

const BITS_MAX = 31;

/** Is told what a detector has thrown. If it returns, the other detectors still run. */
type OnError = (error: unknown, node: Node, detector: ChangeDetector) => void;

const rethrow: OnError = (error) => {
  throw error;
};

type OfCheckers = readonly (readonly Subscription[] | undefined)[];

/** Sets of `Post`s are represented as bit masks. The detectors whose bits do not fit go into a second `Subscriptions`. */
export class Subscriptions {
  private readonly overflow: Subscriptions | undefined;
  /** Each checker's subscription mask; undefined for a checker that runs after every event. */
  private readonly masks: readonly (number | undefined)[];
  private readonly posts: readonly Post[];
  private readonly ofTurn: number;
  private readonly onDirty: number;
  private readonly ofRest: number;
  private readonly ofServers: readonly { readonly server: string; readonly posts: number }[];
  private readonly timed: readonly ChangeDetector[];
  private readonly rounds: readonly Round[];
  /** The checkers to run, memoised by change mask: there are few combinations. */
  private readonly known = new Rows<readonly number[]>();
  private readonly unfiltered: readonly number[];
  /** The detectors that currently hold a change. */
  private finders = 0;
  private readonly onError: OnError;

  constructor(all: OfCheckers, nodes: readonly Node[], onError = rethrow) {
    this.onError = onError;
    const posts = postsOf(all.flatMap((subscriptions) => subscriptions ?? []));
    const detectors = posts.map(({ detector }) => detector);
    const fits = ({ detector }: Subscription): boolean => detectors.includes(detector);
    const ofCheckers = all.map((subscriptions) => subscriptions?.filter(fits));
    const rest = all.map((subscriptions) => subscriptions?.filter((one) => !fits(one)) ?? []);
    this.overflow = rest.some(({ length }) => length > 0)
      ? new Subscriptions(rest, nodes, onError)
      : undefined;
    const bitsOf = ({ detector, changeBits }: Subscription): number =>
      changeBits << (posts[detectors.indexOf(detector)] as Post).shift;
    const those = (is: (after: Occasion) => unknown): number =>
      detectors.reduce((set, { after }, i) => (is(after) ? set | (1 << i) : set), 0);
    this.masks = ofCheckers.map((subscriptions) =>
      subscriptions?.reduce((mask, subscription) => mask | bitsOf(subscription), 0),
    );
    this.posts = posts;
    this.ofTurn = those((after) => after === "turn");
    this.onDirty = those((after) => (typeof after === "object" ? after.orDirty : after === "dirty"));
    this.ofRest = those((after) => after === "rest");
    const servers = new Set(detectors.flatMap(({ after }) => serverOf(after) ?? []));
    this.ofServers = Array.from(servers, (server) => ({
      server,
      posts: those((after) => serverOf(after) === server),
    }));
    this.timed = detectors.filter(({ dueUs }) => dueUs !== undefined);
    this.rounds = nodes.map(() => ({ count: -1, dueUs: Number.POSITIVE_INFINITY, waiting: 0 }));
    this.unfiltered = this.behind(0);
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
    return asked === 0 ? this.unfiltered : this.ask(asked, node, round);
  }

  /** Call after the world is restored to another moment. */
  reset(): void {
    for (const round of this.rounds) round.count = -1;
    this.overflow?.reset();
  }

  private clearChanges(): void {
    for (; this.finders !== 0; this.finders &= this.finders - 1)
      this.firstOf(this.finders).detector.change = undefined;
  }

  private ask(asked: number, node: Node, round: Round): readonly number[] {
    this.clearChanges();
    let open = 0;
    for (let left = asked; left !== 0; left &= left - 1) {
      const post = this.firstOf(left);
      let changeBits = 0;
      try {
        changeBits = post.detector.lookAt(node);
      } catch (error) {
        this.onError(error, node, post.detector);
      }
      if (changeBits === AGAIN) round.waiting |= left & -left;
      else if (changeBits !== 0) {
        this.finders |= left & -left;
        open |= (changeBits & post.changeBits) << post.shift;
      }
    }
    return open === 0 ? this.unfiltered : (this.known.get(open) ?? this.behind(open));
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

  private firstOf(posts: number): Post {
    return this.posts[31 - Math.clz32(posts & -posts)] as Post;
  }

  private ofServer(name: string | undefined): number {
    if (name === undefined) return 0;
    return this.ofServers.find(({ server }) => server === name)?.posts ?? 0;
  }

  private behind(open: number): readonly number[] {
    const places = this.masks.flatMap((mask, i) => (mask === undefined || (mask & open) !== 0 ? [i] : []));
    this.known.set(open, places);
    return places;
  }
}

function serverOf(after: Occasion): string | undefined {
  return typeof after === "object" ? after.server : undefined;
}

/** Everything sent at this instant has arrived, and nobody waits for a scheduler. */
function isAtRest({ arrivals, ready }: Node): boolean {
  return arrivals.length === 0 && ready.length === 0;
}

/** As many of the detectors as have room for their bits. */
function postsOf(subscriptions: readonly Subscription[]): readonly Post[] {
  const wanted = new Map<ChangeDetector, number>();
  for (const { detector, changeBits } of subscriptions)
    wanted.set(detector, (wanted.get(detector) ?? 0) | changeBits);
  let bits = 0;
  return Array.from(wanted).flatMap(([detector, changeBits]) => {
    const shift = bits;
    const width = 32 - Math.clz32(changeBits);
    assert(width <= BITS_MAX, `a change detector has at most ${BITS_MAX} bits`);
    bits += width;
    return bits <= BITS_MAX ? [{ detector, changeBits, shift }] : [];
  });
}
