// @module-tag slow

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Rows } from "./rows.ts";
import { chainOf, hashOfKey, type TableKey } from "./table-key.ts";
import { Pid, Ref } from "./term.ts";

/** Keys with colliding hashes (pids, references and numbers; "Aa" and "BB"), and numbers of every kind. */
const scalar = fc.oneof(
  fc.nat(40),
  // Invalid keys, which a malformed message may contain.
  fc.constantFrom(...([undefined, null, true, {}] as unknown as TableKey[])),
  fc.constantFrom<TableKey>(
    new Pid(0, 1, 0),
    new Ref(0, 1),
    new Pid(1, 1, 0),
    "",
    "Aa",
    "BB",
    "1",
    "more than an atom",
  ),
  fc.constantFrom(-0, -1, 0.5, 2 ** 29, 2 ** 31, 2 ** 53, Number.NaN, Number.POSITIVE_INFINITY),
);
const key = fc.oneof(
  scalar,
  fc.array(fc.oneof(scalar, fc.array(scalar, { maxLength: 1 })), { maxLength: 2 }),
);
const steps = fc.array(fc.tuple(fc.constantFrom("set", "set", "setNew", "delete", "delete", "copy"), key), {
  maxLength: 400,
  size: "max",
});

function textOf(key: TableKey): string {
  return Array.isArray(key) ? `[${key.map(textOf).join()}]` : `${typeof key} ${key}`;
}

const listed = (rows: Rows<number>) => Array.from(rows, ([key, value]) => [textOf(key), value]);

test("rows behave as a map of the texts of their keys, and what was copied stays as it was", async () => {
  await fc.assert(
    fc.property(steps, (script) => {
      let rows = new Rows<number>();
      const model = new Map<string, number>();
      const left: (readonly [Rows<number>, unknown])[] = [];
      for (const [i, [kind, at]] of script.entries()) {
        expect(rows.get(at)).toBe(model.get(textOf(at)));
        if (kind === "delete") expect(rows.delete(at)).toBe(model.delete(textOf(at)));
        else if (kind === "set") {
          rows.set(at, i);
          model.set(textOf(at), i);
        } else if (kind === "setNew") {
          const isNew = !model.has(textOf(at));
          expect(rows.setNew(at, i)).toBe(isNew);
          if (isNew) model.set(textOf(at), i);
        } else {
          left.push([rows, Array.from(model)]);
          rows = rows.copy();
        }
      }
      expect([rows.size, rows.keys().map(textOf), rows.values()]).toEqual([
        model.size,
        [...model.keys()],
        [...model.values()],
      ]);
      for (const [original, content] of left) expect(listed(original)).toEqual(content);
    }),
  );
});

test.each<[string, (i: number) => TableKey]>([
  ["numbers in a row", (i) => i],
  ["steps of 1,024", (i) => i * 1024],
  ["whole seconds in µs", (i) => i * 1_000_000],
  ["steps of 2³²", (i) => i * 2 ** 32],
  ["small fractions", (i) => i * 1e-12],
  ["names", (i) => `agent_${i}`],
  ["pairs", (i) => [i >> 6, i & 63]],
  ["the first process of each node", (i) => new Pid(i, 1, 0)],
])("%s make no long chains", (_, keyOf) => {
  const chains = new Array<number>(4096).fill(0);
  for (let i = 0; i < chains.length; i++) {
    const chain = chainOf(hashOfKey(keyOf(i)), chains.length);
    chains[chain] = (chains[chain] as number) + 1;
  }
  expect(Math.max(...chains)).toBeLessThanOrEqual(12);
});
