// @module-tag slow

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { AppendList } from "./append-list.ts";
import { AppendMap, KEYS_KEPT } from "./append-map.ts";
import { Cell, captureAll, type Memory, restoreAll } from "./memory.ts";
import { SmallMap } from "./small-map.ts";

const KEYS = ["a", "b", "c", "d"];

/** The observable contents of all containers. */
type Viewport = readonly unknown[];

/** One container of each kind, with plain values as the reference model. */
class Pieces {
  readonly list = new AppendList<number>();
  readonly growing = new AppendMap<string, number>();
  readonly small = new SmallMap<string, number>();
  readonly cell = new Cell<number | undefined>(undefined);
  readonly all: readonly Memory[] = [this.list, this.growing, this.small, this.cell];
  #plain: Viewport = [[], {}, {}, undefined];

  /** Writes to the container that `kind` selects. */
  write(kind: number, key: string, value: number): void {
    const [list, growing, small, cell] = this.#plain as [number[], object, object, number | undefined];
    if (kind === 0) this.list.push(value);
    else if (kind === 1) this.growing.set(key, value);
    else if (kind === 2) this.small.set(key, value);
    else this.cell.value = value;
    this.#plain = [
      kind === 0 ? [...list, value] : list,
      kind === 1 ? { ...growing, [key]: value } : growing,
      kind === 2 ? { ...small, [key]: value } : small,
      kind === 3 ? value : cell,
    ];
  }

  capture(): readonly [captured: readonly unknown[], plain: Viewport] {
    return [captureAll(this.all), this.#plain];
  }

  restore([captured, plain]: readonly [readonly unknown[], Viewport]): void {
    restoreAll(this.all, captured);
    this.#plain = plain;
  }

  check(): void {
    const { list, growing, small, cell } = this;
    const valuesIn = (map: { get(key: string): number | undefined }) =>
      Object.fromEntries(KEYS.flatMap((key) => (map.get(key) === undefined ? [] : [[key, map.get(key)]])));
    const items = Array.from({ length: list.length }, (_, i) => list.at(i));
    expect([items, valuesIn(growing), valuesIn(small), cell.value]).toEqual(this.#plain);
    expect(list.at(list.length)).toBeUndefined();
    for (const key of KEYS) expect(growing.has(key)).toBe(growing.get(key) !== undefined);
  }
}

describe("pieces of memory", () => {
  const step = fc.oneof(
    { weight: 6, arbitrary: fc.tuple(fc.nat(3), fc.constantFrom(...KEYS), fc.nat(9)) },
    { weight: 2, arbitrary: fc.constant("capture" as const) },
    { weight: 2, arbitrary: fc.nat(20) },
  );

  it("hold after any restore what they held at the capture, in two worlds that share captures", async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(1), step), { maxLength: 80 }), (steps) => {
        const worlds = [new Pieces(), new Pieces()] as const;
        const captures = [worlds[0].capture()];
        for (const [which, what] of steps) {
          const pieces = worlds[which] as Pieces;
          if (what === "capture") captures.push(pieces.capture());
          else if (typeof what === "number")
            pieces.restore(captures[what % captures.length] as (typeof captures)[number]);
          else pieces.write(...what);
          for (const each of worlds) each.check();
        }
        for (const captured of captures) {
          worlds[0].restore(captured);
          worlds[0].check();
        }
      }),
      { numRuns: 300 },
    );
  });
});

describe("captures share", () => {
  it("a list's items, as long as it only grows", () => {
    const list = new AppendList<number>();
    list.push(1);
    const first = list.capture();
    list.push(2);
    expect(list.capture().items).toBe(first.items);
  });

  it("a list's items are copied once when it went back and grows another way", () => {
    const list = new AppendList<number>();
    list.push(1);
    const first = list.capture();
    list.push(2);
    list.restore(first);
    list.push(3);
    const branch = list.capture();
    list.push(4);
    expect(branch.items).not.toBe(first.items);
    expect(list.capture().items).toBe(branch.items);
  });

  it("a small map that has not changed", () => {
    const map = new SmallMap<string, number>();
    map.set("a", 1);
    const first = map.capture();
    expect(map.capture()).toBe(first);
    map.set("a", 2);
    expect(map.capture()).not.toBe(first);
  });
});

describe("an AppendMap in a long run", () => {
  const keys = Array.from({ length: 5 * KEYS_KEPT + 7 }, (_, key) => key);
  const keptOf = (map: AppendMap<number, number>): number[] => keys.filter((key) => map.has(key));

  /** Sets every key twice, with `between` in between. */
  function filled(between: (map: AppendMap<number, number>, key: number) => void): AppendMap<number, number> {
    const map = new AppendMap<number, number>();
    for (const key of keys) {
      map.set(key, 0);
      between(map, key);
      map.set(key, key + 1);
    }
    return map;
  }

  it("keeps the newest keys only, and the same ones with and without time travel", () => {
    const plain = filled(() => {});
    expect(keptOf(plain)).toEqual(keys.slice(-KEYS_KEPT - 7));
    const travelled = filled((map, key) => {
      if (key % 500 === 0) map.restore(map.capture());
    });
    expect(keys.map((key) => travelled.get(key))).toEqual(keys.map((key) => plain.get(key)));
  });

  it("has forgotten keys again after a restore", () => {
    let early: unknown;
    const map = filled((current, key) => {
      if (key === 2) early = current.capture();
    });
    map.restore(early);
    expect(keptOf(map)).toEqual([0, 1, 2]);
  });
});
