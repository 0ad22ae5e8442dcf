/**
 * Whom an event concerns. Most events concern no checker, and that has to be found out at once: lookouts say in a few bits what
 * is new, most of them only when a certain server has run, and each checker stands behind gates that some of those bits open.
 *
 * Invariants: a lookout looks at most once after an event, before any checker does; no checker sees what it has found in an earlier one.
 */

import { assert } from "../../base/index.ts";
import { type Node, Rows } from "../../kernel/index.ts";

/**
 * After which events a lookout looks: those in which a process has run, those that have left a note in the node's roll, or those
 * in which the server of this name has run; with `orRoll` also whenever that one may have come or gone. It may be asked more often.
 */
export type Occasion = "turn" | "roll" | { readonly server: string; readonly orRoll?: true };

export interface Lookout {
  readonly after: Occasion;
  /** A bit for each kind of news that the event has brought. The lookout keeps the details in `change`, which is cleared before any looks again. */
  lookAt(node: Node): number;
  change?: unknown;
  /** Said by one that follows the roll when it has looked: when it wants to look at that node again in any case, in µs. */
  due?: number | "at rest" | undefined;
}

/** Open when the lookout has any of this news. */
export interface Gate {
  readonly lookout: Lookout;
  readonly news: number;
}

/** A lookout, the news that somebody wants of it, and where its bits stand among those of all. */
interface Post extends Gate {
  readonly shift: number;
}

/** Who looks after an event: usually, and when the roll has a note or somebody is due. */
interface Round {
  readonly server: string | undefined;
  readonly usual: readonly Post[];
  readonly whole: readonly Post[];
}

/** For how long the usual round will do in a node: while its roll has this count, and nobody is due. */
interface Calm {
  readonly count: number;
  readonly untilUs: number | undefined;
  readonly isUntilRest: boolean;
}

const BITS_MAX = 31;

export class Gates {
  /** Of each checker the bits that open a gate of it; undefined for one that every event concerns. */
  private readonly masks: readonly (number | undefined)[];
  private readonly ofNobody: Round;
  private readonly ofAnybody: Round;
  private readonly ofServers: readonly Round[];
  /** By node. */
  private calms: Calm[] = [];
  /** Who is concerned, by the news there is: there are few combinations. */
  private readonly known = new Rows<readonly number[]>();
  private readonly ungated: readonly number[];
  /** The first `found` of them have a change. */
  private readonly finders: Lookout[] = [];
  private found = 0;

  constructor(ofCheckers: readonly (readonly Gate[] | undefined)[]) {
    const posts = postsOf(ofCheckers.flatMap((gates) => gates ?? []));
    const bitsOf = ({ lookout, news }: Gate): number =>
      news << (posts.find((post) => post.lookout === lookout) as Post).shift;
    this.masks = ofCheckers.map((gates) => gates?.reduce((mask, gate) => mask | bitsOf(gate), 0));
    this.ofNobody = roundOf(posts, false);
    this.ofAnybody = roundOf(posts, true);
    this.ofServers = posts.flatMap(({ lookout: { after } }) =>
      typeof after === "object" ? roundOf(posts, true, after.server) : [],
    );
    this.ungated = this.behind(0);
  }

  /** The places of the checkers that have to look at the event that has just happened in `node`. To be asked once. */
  concernedBy(node: Node): readonly number[] {
    const { ran, index } = node;
    const round = ran === undefined ? this.ofNobody : this.ofTurnOf(ran.name);
    const calm = this.calms[index];
    if (calm !== undefined && lasts(calm, node))
      return round.usual.length === 0 ? this.ungated : this.ask(round.usual, node);
    const concerned = this.ask(round.whole, node);
    this.calms[index] = calmAfter(this.ofNobody.whole, node);
    return concerned;
  }

  /** The world has been put to another moment. */
  reset(): void {
    this.calms = [];
  }

  private ask(posts: readonly Post[], node: Node): readonly number[] {
    const { finders } = this;
    while (this.found > 0) (finders[--this.found] as Lookout).change = undefined;
    let open = 0;
    for (let i = 0; i < posts.length; i++) {
      const post = posts[i] as Post;
      const news = post.lookout.lookAt(node);
      if (news === 0) continue;
      finders[this.found++] = post.lookout;
      open |= (news & post.news) << post.shift;
    }
    return open === 0 ? this.ungated : (this.known.get(open) ?? this.behind(open));
  }

  private ofTurnOf(name: string | undefined): Round {
    if (name !== undefined) for (const round of this.ofServers) if (round.server === name) return round;
    return this.ofAnybody;
  }

  private behind(open: number): readonly number[] {
    const places = this.masks.flatMap((mask, i) => (mask === undefined || (mask & open) !== 0 ? [i] : []));
    this.known.set(open, places);
    return places;
  }
}

function roundOf(posts: readonly Post[], isTurn: boolean, server?: string): Round {
  const isUsual = ({ lookout: { after } }: Post) =>
    typeof after === "object" ? after.server === server : isTurn && after === "turn";
  const followsRoll = ({ lookout: { after } }: Post) =>
    typeof after === "object" ? after.orRoll : after === "roll";
  return {
    server,
    usual: posts.filter(isUsual),
    whole: posts.filter((post) => isUsual(post) || followsRoll(post)),
  };
}

function calmAfter(posts: readonly Post[], { roll }: Node): Calm {
  let untilUs: number | undefined;
  let isUntilRest = false;
  for (let i = 0; i < posts.length; i++) {
    const { due } = (posts[i] as Post).lookout;
    if (typeof due === "number") untilUs = Math.min(untilUs ?? due, due);
    else if (due !== undefined) isUntilRest = true;
  }
  return { count: roll.count, untilUs, isUntilRest };
}

function lasts({ count, untilUs, isUntilRest }: Calm, node: Node): boolean {
  return (
    count === node.roll.count &&
    (untilUs === undefined || node.nowUs < untilUs) &&
    !(isUntilRest && isAtRest(node))
  );
}

/** Everything sent at this instant has arrived, and nobody waits for a scheduler. */
export function isAtRest({ arrivals, ready }: Node): boolean {
  return arrivals.length === 0 && ready.length === 0;
}

function postsOf(gates: readonly Gate[]): readonly Post[] {
  const wanted = new Map<Lookout, number>();
  for (const { lookout, news } of gates) wanted.set(lookout, (wanted.get(lookout) ?? 0) | news);
  let bits = 0;
  return Array.from(wanted, ([lookout, news]) => {
    const shift = bits;
    bits += 32 - Math.clz32(news);
    assert(bits <= BITS_MAX, `checkers of one scenario wait for at most ${BITS_MAX} kinds of news`);
    return { lookout, news, shift };
  });
}
