/**
 * Whom an event concerns. Most events concern no checker, and that has to be found out at once: lookouts say in a few bits what
 * is new, most of them only when a certain server has run, and each checker stands behind gates that some of those bits open.
 *
 * Invariants: a lookout looks at most once after an event, before any checker does; no checker sees what it has found in an earlier one.
 */

import { assert } from "../../base/index.ts";
import { type Node, Rows } from "../../kernel/index.ts";

/**
 * After which events a lookout looks; it may be asked more often.
 *
 * - `turn`: a process has run.
 * - `roll`: there is a new note in the node's roll. `rest`: the same, as soon as the node has come to rest.
 * - `server`: the one of this name has run; with `orDirty` also whenever it may have come or gone.
 */
export type Occasion = "turn" | "dirty" | "rest" | { readonly server: string; readonly orDirty?: true };

export interface ChangeDetector {
  readonly after: Occasion;
  /** A bit for each kind of news that the event has brought, or `AGAIN`. */
  lookAt(node: Node): number;
  /** The details of its news; cleared before any lookout looks again. */
  change?: unknown;
  /** Of one that follows the roll and the clock: from when on it looks at this node in any case. */
  dueUs?(node: Node): number;
}

/** Instead of news, by one that looks at nodes at rest: to be asked again the next time. */
export const AGAIN = -1;

/** Open when the lookout has any of this news. */
export interface Subscription {
  readonly detector: ChangeDetector;
  readonly changeBits: number;
}

/** A lookout, the news that somebody wants of it, and where its bits stand among those of all. */
interface Post extends Subscription {
  readonly shift: number;
}

/** What is known of a node: the count of its roll, when a lookout is due, and who waits for it to come to rest. */
interface Round {
  count: number;
  dueUs: number;
  waiting: number;
}

const BITS_MAX = 31;

/** Sets of posts are numbers here, with a bit for each. */
export class Subscriptions {
  /** Of each checker the bits that open a gate of it; undefined for one that every event concerns. */
  private readonly masks: readonly (number | undefined)[];
  private readonly posts: readonly Post[];
  private readonly ofTurn: number;
  private readonly onDirty: number;
  private readonly ofRest: number;
  private readonly ofServers: readonly { readonly server: string; readonly posts: number }[];
  private readonly timed: readonly ChangeDetector[];
  private readonly rounds: readonly Round[];
  /** Who is concerned, by the news there is: there are few combinations. */
  private readonly known = new Rows<readonly number[]>();
  private readonly unfiltered: readonly number[];
  /** Those that have a change. */
  private finders = 0;

  constructor(ofCheckers: readonly (readonly Subscription[] | undefined)[], nodes: readonly Node[]) {
    const posts = postsOf(ofCheckers.flatMap((subscriptions) => subscriptions ?? []));
    const detectors = posts.map(({ detector }) => detector);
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

  /** The places of the checkers that have to look at the event that has just happened in `node`. To be asked once. */
  concernedBy(node: Node): readonly number[] {
    const { ran, dirtyProcesses } = node;
    const round = this.rounds[node.index] as Round;
    let asked = ran === undefined ? 0 : this.ofTurn | this.ofServer(ran.name);
    if (round.count !== dirtyProcesses.count || node.nowUs >= round.dueUs) {
      asked |= this.onDirty;
      if (round.count !== dirtyProcesses.count) round.waiting |= this.ofRest;
      round.count = dirtyProcesses.count;
      if (this.timed.length > 0) round.dueUs = firstDueUs(this.timed, node);
    }
    if (round.waiting !== 0 && isAtRest(node)) {
      asked |= round.waiting;
      round.waiting = 0;
    }
    return asked === 0 ? this.unfiltered : this.ask(asked, node, round);
  }

  /** The world has been put to another moment. */
  reset(): void {
    for (const round of this.rounds) round.count = -1;
  }

  private ask(asked: number, node: Node, round: Round): readonly number[] {
    for (; this.finders !== 0; this.finders &= this.finders - 1)
      this.firstOf(this.finders).detector.change = undefined;
    let open = 0;
    for (let left = asked; left !== 0; left &= left - 1) {
      const post = this.firstOf(left);
      const changeBits = post.detector.lookAt(node);
      if (changeBits === AGAIN) round.waiting |= left & -left;
      else if (changeBits !== 0) {
        this.finders |= left & -left;
        open |= (changeBits & post.changeBits) << post.shift;
      }
    }
    return open === 0 ? this.unfiltered : (this.known.get(open) ?? this.behind(open));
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

function firstDueUs(timed: readonly ChangeDetector[], node: Node): number {
  return timed.reduce((us, detector) => Math.min(us, detector.dueUs?.(node) ?? us), Number.POSITIVE_INFINITY);
}

/** Everything sent at this instant has arrived, and nobody waits for a scheduler. */
function isAtRest({ arrivals, ready }: Node): boolean {
  return arrivals.length === 0 && ready.length === 0;
}

function postsOf(subscriptions: readonly Subscription[]): readonly Post[] {
  const wanted = new Map<ChangeDetector, number>();
  for (const { detector, changeBits } of subscriptions)
    wanted.set(detector, (wanted.get(detector) ?? 0) | changeBits);
  let bits = 0;
  return Array.from(wanted, ([detector, changeBits]) => {
    const shift = bits;
    bits += 32 - Math.clz32(changeBits);
    assert(bits <= BITS_MAX, `checkers of one scenario wait for at most ${BITS_MAX} kinds of news`);
    return { detector, changeBits, shift };
  });
}
