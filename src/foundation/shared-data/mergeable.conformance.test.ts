import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Term } from "#beam/kernel/index.ts";
import { GROWING_COUNTER, PN_COUNTER } from "./counters.ts";
import { DOTTED_REGISTER, type Versions } from "./dotted-versions.ts";
import type { Mergeable } from "./mergeable.ts";
import { compareClocks, mergeClocks, NO_CLOCK, tick, type VectorClock } from "./vector-clock.ts";

type AnyKind = Mergeable<Term>;
const ACTORS = ["a", "b", "c"];

/** Per kind: an operation of a replica that has seen `state`. */
const KINDS: readonly (readonly [string, AnyKind, (state: Term, lot: number) => readonly Term[]])[] = [
  ["growing counter", GROWING_COUNTER as unknown as AnyKind, (_, lot) => ["add", lot]],
  ["pn counter", PN_COUNTER as unknown as AnyKind, (_, lot) => ["add", lot - 3]],
  [
    "dotted register",
    DOTTED_REGISTER as unknown as AnyKind,
    (state, lot) => ["write", lot, lot % 2 === 0 ? ((state as unknown as Versions).context as never) : []],
  ],
];

/** Random histories of three replicas. Each step is a local operation or a merge from another replica. */
const doings = fc.array(
  fc.oneof(fc.record({ at: fc.nat(2), lot: fc.nat(7) }), fc.record({ at: fc.nat(2), from: fc.nat(2) })),
  { maxLength: 14 },
);
type Doing = { readonly at: number; readonly lot?: number; readonly from?: number };

/** All states that have been there, newest last; the last three are those of the replicas. */
function play(kind: AnyKind, make: (state: Term, lot: number) => readonly Term[], done: readonly Doing[]) {
  const replicas = ACTORS.map(() => kind.initial);
  const seen: Term[] = [];
  for (const { at, lot, from } of done) {
    const state = replicas[at] as Term;
    if (lot === undefined) replicas[at] = kind.merge(state, replicas[from as number] as Term);
    else {
      const changed = kind.apply(state, ACTORS[at] as string, make(state, lot));
      if (!changed.ok) throw new Error(changed.error);
      replicas[at] = changed.value;
    }
    expect(kind.merge(state, replicas[at] as Term)).toEqual(replicas[at]);
    seen.push(replicas[at] as Term);
  }
  return [...seen, ...replicas];
}

describe.each(KINDS)("a %s", (_, kind, make) => {
  it("merges to the same whatever is heard in which order and how often, and never forgets", async () => {
    await fc.assert(
      fc.property(doings, fc.iterator(fc.nat(), { minLength: Infinity }), (done, lots) => {
        const states = play(kind, make, done);
        const pick = (): Term => states[(lots.next().value as number) % states.length] as Term;
        const [a, b, c] = [pick(), pick(), pick()];
        expect(kind.merge(a, b)).toEqual(kind.merge(b, a));
        expect(kind.merge(kind.merge(a, b), c)).toEqual(kind.merge(a, kind.merge(b, c)));
        expect(kind.merge(a, a)).toEqual(a);
      }),
    );
  });

  it("refuses what it does not know", () => {
    expect(kind.apply(kind.initial, "a", ["explode"]).ok).toBe(false);
  });
});

describe("counters", () => {
  it("come to the sum of all that was ever added", async () => {
    await fc.assert(
      fc.property(doings, (done) => {
        const [a, b, c] = play(PN_COUNTER as unknown as AnyKind, (_, lot) => ["add", lot - 3], done).slice(
          -3,
        );
        const all = PN_COUNTER.merge(a as never, PN_COUNTER.merge(b as never, c as never));
        const sum = done.reduce((total, { lot }: Doing) => total + (lot === undefined ? 0 : lot - 3), 0);
        expect(PN_COUNTER.valueOf(all)).toBe(sum);
      }),
    );
  });
});

describe("dotted versions", () => {
  const write = (state: Versions, actor: string, value: string, read: VectorClock): Versions => {
    const next = DOTTED_REGISTER.apply(state, actor, ["write", value, read as never]);
    if (!next.ok) throw new Error(next.error);
    return next.value;
  };
  const values = (state: Versions) => state.siblings.map(({ value }) => value);

  it("keep both of two writes through one server that had read the same, and replace them once both were read", () => {
    const first = write(DOTTED_REGISTER.initial, "s", "old", NO_CLOCK);
    const two = write(write(first, "s", "of ann", first.context), "s", "of ben", first.context);
    expect(values(two)).toEqual(["of ann", "of ben"]);
    expect(values(write(two, "s", "agreed", two.context))).toEqual(["agreed"]);
  });

  it("hold exactly the writes that no later one had read (C4)", async () => {
    await fc.assert(
      fc.property(doings, (done) => {
        const replicas = ACTORS.map(() => DOTTED_REGISTER.initial);
        /** The oracle: for each write, the writes that its writer had read, transitively. */
        const known = new Map<number, ReadonlySet<number>>();
        const heard = ACTORS.map(() => new Set<number>());
        for (const [id, { at, lot, from }] of (done as readonly Doing[]).entries()) {
          const state = replicas[at] as Versions;
          const own = heard[at] as Set<number>;
          if (lot === undefined) {
            replicas[at] = DOTTED_REGISTER.merge(state, replicas[from as number] as Versions);
            for (const other of heard[from as number] as Set<number>) own.add(other);
            continue;
          }
          const isBlind = lot % 2 === 1;
          known.set(id, isBlind ? new Set() : new Set(own));
          replicas[at] = write(state, ACTORS[at] as string, id as never, isBlind ? NO_CLOCK : state.context);
          own.add(id);
        }
        for (const [at, replica] of replicas.entries()) {
          const own = Array.from(heard[at] as Set<number>);
          const standing = own.filter((id) => !own.some((other) => known.get(other)?.has(id)));
          expect((values(replica) as unknown as number[]).sort((x, y) => x - y)).toEqual(
            standing.sort((x, y) => x - y),
          );
        }
      }),
    );
  });
});

describe("vector clocks", () => {
  it("say of any two events what is true: one came before the other, or neither did (C3)", async () => {
    await fc.assert(
      fc.property(doings, (done) => {
        const clocks = ACTORS.map(() => NO_CLOCK);
        const pasts = ACTORS.map(() => new Set<number>());
        const events: { readonly clock: VectorClock; readonly past: ReadonlySet<number> }[] = [];
        for (const { at, from = at } of done as readonly Doing[]) {
          for (const id of pasts[from] as Set<number>) pasts[at]?.add(id);
          clocks[at] = tick(
            mergeClocks(clocks[at] as VectorClock, clocks[from] as VectorClock),
            ACTORS[at] as string,
          );
          events.push({ clock: clocks[at] as VectorClock, past: new Set(pasts[at]) });
          pasts[at]?.add(events.length - 1);
        }
        for (const [i, a] of events.entries())
          for (const [j, b] of events.entries()) {
            const truth =
              i === j ? "same" : b.past.has(i) ? "before" : a.past.has(j) ? "after" : "concurrent";
            expect(compareClocks(a.clock, b.clock)).toBe(truth);
          }
      }),
    );
  });
});
