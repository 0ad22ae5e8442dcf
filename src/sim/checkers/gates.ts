/**
 * Whom an event concerns. Most events concern no checker, and that has to be found out at once: lookouts say in a few bits what
 * is new, most of them only when a certain server has run, and each checker stands behind gates that some of those bits open.
 *
 * Invariants: a lookout looks at most once after an event, before any checker does; what it has found is gone with the next one.
 */

import { assert } from "../../base/index.ts";
import type { Node } from "../../kernel/index.ts";
import { type Census, censusOf, isSameCensus, NO_CENSUS } from "./census.ts";

/**
 * After which events a lookout looks: all, those in which a process has run, or those in which the one of this name has; with
 * `orCensus` also whenever that one may have come or gone.
 */
export type Occasion = "event" | "turn" | { readonly server: string; readonly orCensus?: true };

export interface Lookout {
  readonly after: Occasion;
  /** A bit for each kind of news that the event has brought. The lookout keeps the details until it is told to `forget`. */
  lookAt(node: Node): number;
  forget(): void;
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

const BITS_MAX = 31;

export class Gates {
  /** Of each checker the bits that open a gate of it; undefined for one that every event concerns. */
  private readonly masks: readonly (number | undefined)[];
  private readonly ofEvent: readonly Post[];
  private readonly ofTurn: readonly Post[];
  private readonly ofCensus: readonly Post[];
  private censuses: Census[] = [];
  private readonly ofServer = new Map<string, readonly Post[]>();
  /** Who is concerned, by the news there is: there are few combinations. */
  private readonly known = new Map<number, readonly number[]>();
  private readonly ungated: readonly number[];
  private readonly finders: Lookout[] = [];

  constructor(ofCheckers: readonly (readonly Gate[] | undefined)[]) {
    const posts = postsOf(ofCheckers.flatMap((gates) => gates ?? []));
    const bitsOf = ({ lookout, news }: Gate): number =>
      news << (posts.find((post) => post.lookout === lookout) as Post).shift;
    this.masks = ofCheckers.map((gates) => gates?.reduce((mask, gate) => mask | bitsOf(gate), 0));
    this.ofEvent = posts.filter(({ lookout }) => lookout.after === "event");
    this.ofTurn = posts.filter(({ lookout }) => typeof lookout.after === "string");
    this.ofCensus = posts.filter(({ lookout: { after } }) => typeof after === "object" && after.orCensus);
    for (const post of posts) {
      const { after } = post.lookout;
      if (typeof after === "object") this.ofServer.set(after.server, [...this.ofTurnOf(after.server), post]);
    }
    this.ungated = this.behind(0);
  }

  /** The places of the checkers that have to look at the event that has just happened in `node`. To be asked once. */
  concernedBy(node: Node): readonly number[] {
    const { finders } = this;
    while (finders.length > 0) finders.pop()?.forget();
    let posts = node.ran === undefined ? this.ofEvent : this.ofTurnOf(node.ran.name);
    if (this.ofCensus.length > 0 && !isSameCensus(node, this.censuses[node.index] ?? NO_CENSUS)) {
      this.censuses[node.index] = censusOf(node);
      posts = Array.from(new Set(posts.concat(this.ofCensus)));
    }
    let open = 0;
    for (let i = 0; i < posts.length; i++) {
      const post = posts[i] as Post;
      const news = post.lookout.lookAt(node);
      if (news === 0) continue;
      finders.push(post.lookout);
      open |= (news & post.news) << post.shift;
    }
    return open === 0 ? this.ungated : (this.known.get(open) ?? this.behind(open));
  }

  /** The world has been put to another moment. */
  reset(): void {
    this.censuses = [];
  }

  private ofTurnOf(name: string | undefined): readonly Post[] {
    return (name === undefined ? undefined : this.ofServer.get(name)) ?? this.ofTurn;
  }

  private behind(open: number): readonly number[] {
    const places = this.masks.flatMap((mask, i) => (mask === undefined || (mask & open) !== 0 ? [i] : []));
    this.known.set(open, places);
    return places;
  }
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
