import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Term } from "#beam/kernel/index.ts";
import type { StateMachine } from "../consensus/index.ts";
import { BARRIER_MACHINE, type BarrierState } from "./barrier-machine.ts";
import { composeMachines } from "./composite.ts";
import { LOCK_MACHINE, type LockState } from "./lock-machine.ts";
import { tokenViolationOf } from "./primitives-violation.ts";

/** A machine being fed with commands, each an entry of the log. */
class Fed<S extends Term> {
  state: S;
  index = 0;
  readonly notices: (readonly Term[])[] = [];
  readonly #machine: StateMachine<S>;

  constructor(machine: StateMachine<S>) {
    this.#machine = machine;
    this.state = machine.initial;
  }

  ask(...command: readonly Term[]): Term {
    this.index++;
    const applied = this.#machine.apply(this.state, { index: this.index, term: 1, command });
    this.state = applied.state;
    this.notices.push(...(applied.notices as (readonly Term[])[]));
    return applied.answer;
  }
}

const ids = fc.constantFrom("ann", "ben", "cleo");
const TICKS = 2;

describe("the machine of locks", () => {
  it("gives a lock to one after the other, each under a larger token", () => {
    const locks = new Fed(LOCK_MACHINE);
    expect(locks.ask("lock", "acquire", "a", "ann", TICKS, true)).toEqual(["ok", 1]);
    expect(locks.ask("lock", "acquire", "a", "ben", TICKS, false)).toEqual(["error", "held"]);
    expect(locks.ask("lock", "acquire", "a", "cleo", TICKS, true)).toEqual(["ok", "waiting"]);
    expect(locks.ask("lock", "end", "a", "ben")).toEqual(["error", "not_found"]);
    expect(locks.ask("lock", "end", "a", "ann")).toEqual(["ok", 1]);
    expect(locks.notices.at(-1)).toEqual(["lock", "granted", "a", "cleo", 5]);
    expect(locks.ask("lock", "end", "a", "cleo")).toEqual(["ok", 5]);
    expect(locks.state.locks).toEqual([]);
  });

  it("answers a malformed command instead of raising", () => {
    const locks = new Fed(LOCK_MACHINE);
    for (const command of [["lock"], ["lock", "explode", "a"], ["other", "acquire"]])
      expect((locks.ask(...command) as readonly Term[])[0]).toBe("error");
  });

  it("does what a queue does, and takes a lock away after its ticks and never before", async () => {
    type Step = { readonly kind: "acquire" | "renew" | "end" | "tick"; readonly id: string };
    const step: fc.Arbitrary<Step> = fc.record({
      kind: fc.constantFrom("acquire", "renew", "end", "tick"),
      id: ids,
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
        const locks = new Fed(LOCK_MACHINE);
        /** The head of the queue holds the lock. `left` is the number of ticks until it expires. */
        let queue: readonly string[] = [];
        let left = 0;
        const next = (others: readonly string[]): void => {
          queue = others;
          left = TICKS + 1;
        };
        for (const { kind, id } of steps) {
          const before: LockState = locks.state;
          if (kind === "acquire") {
            locks.ask("lock", "acquire", "a", id, TICKS, true);
            if (queue.length === 0) next([id]);
            else if (!queue.includes(id)) queue = [...queue, id];
          } else if (kind === "renew") {
            const [outcome] = locks.ask("lock", "renew", "a", id, TICKS) as readonly Term[];
            expect(outcome).toBe(queue[0] === id ? "ok" : "error");
            if (queue[0] === id) left = TICKS + 1;
          } else if (kind === "end") {
            locks.ask("lock", "end", "a", id);
            if (queue[0] === id) next(queue.slice(1));
            else queue = queue.filter((one) => one !== id);
          } else {
            locks.ask("lock", "tick", locks.state.tick);
            if (queue.length > 0 && --left === 0) next(queue.slice(1));
          }
          const [lock] = locks.state.locks;
          const known = lock === undefined ? [] : [lock.holder, ...lock.waiting.map((one) => one.id)];
          expect(known).toEqual(queue);
          expect(tokenViolationOf(before, locks.state)).toBeUndefined();
        }
      }),
    );
  });

  it("ticks once, however many ask for the same tick", () => {
    const locks = new Fed(LOCK_MACHINE);
    expect([locks.ask("lock", "tick", 0), locks.ask("lock", "tick", 0)]).toEqual([
      ["ok", 1],
      ["error", 1],
    ]);
  });
});

describe("the machine of barriers", () => {
  it("opens once for exactly as many as it is for, or is broken for all who wait", async () => {
    type Step = { readonly kind: "arrive" | "renew" | "end" | "tick"; readonly id: string };
    const step: fc.Arbitrary<Step> = fc.record({
      kind: fc.constantFrom("arrive", "arrive", "renew", "end", "tick"),
      id: ids,
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
        const barriers = new Fed(BARRIER_MACHINE);
        let waiting = new Map<string, number>();
        for (const { kind, id } of steps) {
          const told = barriers.notices.length;
          let expected: readonly Term[] | undefined;
          if (kind === "arrive") {
            barriers.ask("barrier", "arrive", "b", id, TICKS, 3);
            if (!waiting.has(id)) waiting.set(id, TICKS + 1);
            if (waiting.size === 3) expected = ["opened", Array.from(waiting.keys())];
          } else if (kind === "renew") {
            barriers.ask("barrier", "renew", "b", id, TICKS);
            if (waiting.has(id)) waiting.set(id, TICKS + 1);
          } else if (kind === "end") {
            barriers.ask("barrier", "end", "b", id);
            if (waiting.has(id)) expected = ["broken", Array.from(waiting.keys())];
          } else {
            barriers.ask("barrier", "tick", (barriers.state as BarrierState).tick);
            for (const [one, left] of waiting) waiting.set(one, left - 1);
            if (Array.from(waiting.values()).includes(0)) expected = ["broken", Array.from(waiting.keys())];
          }
          const news = barriers.notices.slice(told).filter(([, what]) => what !== "tick");
          expect(news.map(([, what, , members]) => [what, members])).toEqual(
            expected === undefined ? [] : [expected],
          );
          if (expected !== undefined) waiting = new Map();
          const [barrier] = barriers.state.barriers;
          expect(barrier?.members.map((one) => one.id) ?? []).toEqual(Array.from(waiting.keys()));
        }
      }),
    );
  });

  it("for another number is refused, and says for how many it is", () => {
    const barriers = new Fed(BARRIER_MACHINE);
    barriers.ask("barrier", "arrive", "b", "ann", TICKS, 3);
    expect(barriers.ask("barrier", "arrive", "b", "ben", TICKS, 2)).toEqual(["error", ["parties", 3]]);
  });
});

describe("machines side by side", () => {
  it("do what each would do alone, and know nothing of each other", () => {
    const both = new Fed(composeMachines("both", [LOCK_MACHINE as never, BARRIER_MACHINE as never]));
    const [locks, barriers] = [new Fed(LOCK_MACHINE), new Fed(BARRIER_MACHINE)];
    expect(both.ask("lock", "acquire", "x", "ann", TICKS, true)).toEqual(
      locks.ask("lock", "acquire", "x", "ann", TICKS, true),
    );
    expect(both.ask("barrier", "arrive", "x", "ann", TICKS, 2)).toEqual(
      barriers.ask("barrier", "arrive", "x", "ann", TICKS, 2),
    );
    expect(both.state).toEqual({ lock: locks.state, barrier: barriers.state });
    expect(both.ask("nobody", "acquire")).toEqual(["error", "bad_command"]);
  });
});
