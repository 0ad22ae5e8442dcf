import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { Rows } from "./rows.ts";
import { Table } from "./table.ts";
import type { TableKey } from "./table-key.ts";
import { Pid, type Term } from "./term.ts";

const owner = new Pid(0, 1, 0);
const table = () => new Table({ name: "t", owner, access: "public", rows: new Rows() });

describe("keys of a table", () => {
  test("equal tuples are one key, tuples of other lengths or order are not", () => {
    const rows = table();
    rows.put(["user", 1], "a");
    expect(rows.get(["user", 1])).toBe("a");
    expect(rows.get(["user"])).toBeUndefined();
    expect(rows.get([1, "user"])).toBeUndefined();
    expect(rows.get(["user", "1"])).toBeUndefined();
    rows.put(["user", 1], "b");
    expect(rows.rows.size).toBe(1);
    expect(rows.delete(["user", 1])).toBe(true);
    expect(rows.has(["user", 1])).toBe(false);
  });

  test("a tuple may hold pids and other tuples", () => {
    const rows = table();
    rows.put([owner, ["a", 2]], 7);
    expect(rows.get([owner, ["a", 2]])).toBe(7);
    expect(rows.get([owner, ["a", 3]])).toBeUndefined();
    expect(rows.get(["a", 2])).toBeUndefined();
  });

  test("a table made from a snapshot finds its tuples, and the snapshot does not see later writes", () => {
    const rows = table();
    rows.put(["k", 1], "old");
    const snapshot = rows.snapshot();
    rows.put(["k", 1], "new");
    rows.delete(["k", 1]);
    const copy = new Table(snapshot);
    expect(copy.get(["k", 1])).toBe("old");
    copy.put(["k", 2], "more");
    expect(new Table(snapshot).has(["k", 2])).toBe(false);
  });
});

type Step = { readonly kind: "put" | "delete" | "snapshot"; readonly key: TableKey };
const scalar = fc.oneof(fc.constantFrom("a", "b"), fc.nat(2));
const key: fc.Arbitrary<TableKey> = fc.oneof(
  scalar,
  fc.array(fc.oneof(scalar, fc.array(scalar, { maxLength: 2 })), { maxLength: 3 }),
);
const steps = fc.array(
  fc.record({ kind: fc.constantFrom("put", "delete", "snapshot"), key }) as fc.Arbitrary<Step>,
);

test("a table behaves as a map of texts of its keys, whatever is done to it", async () => {
  await fc.assert(
    fc.property(steps, (script) => {
      let rows = table();
      const model = new Map<string, Term>();
      script.forEach(({ kind, key: at }, i) => {
        const text = JSON.stringify(at);
        expect(rows.has(at)).toBe(model.has(text));
        if (kind === "put") {
          rows.put(at, i);
          model.set(text, i);
        } else if (kind === "delete") expect(rows.delete(at)).toBe(model.delete(text));
        else rows = new Table(rows.snapshot());
        expect(rows.get(at)).toBe(model.get(text));
      });
      expect(Array.from(rows.rows, ([k, v]) => [JSON.stringify(k), v])).toEqual(Array.from(model));
    }),
    { numRuns: 300 },
  );
});

type ListStep = {
  readonly kind: "append" | "read" | "delete" | "snapshot" | "replace";
  readonly key: string;
};
const listSteps = fc.array(
  fc.record({
    kind: fc.constantFrom("append", "append", "append", "read", "delete", "snapshot", "replace"),
    key: fc.constantFrom("a", "b"),
  }) as fc.Arbitrary<ListStep>,
);

test("a list grows by appending, and whoever has seen it keeps what was seen", async () => {
  await fc.assert(
    fc.property(listSteps, (script) => {
      let rows = table();
      const model = new Map<string, number[]>();
      const seen: (readonly [Term, string])[] = [];
      const see = (list: Term) => seen.push([list, JSON.stringify(list)]);
      script.forEach(({ kind, key: at }, i) => {
        if (kind === "append") {
          rows.append(at, i);
          model.set(at, [...(model.get(at) ?? []), i]);
        } else if (kind === "read") see(rows.get(at) ?? []);
        else if (kind === "delete") expect(rows.delete(at)).toBe(model.delete(at));
        else if (kind === "replace") {
          rows.put(at, [i]);
          model.set(at, [i]);
        } else {
          const snapshot = rows.snapshot();
          for (const list of snapshot.rows.values()) see(list);
          rows.append("c", i);
          rows = new Table(snapshot);
        }
      });
      expect(Array.from(rows.rows)).toEqual(Array.from(model));
      for (const [list, text] of seen) expect(JSON.stringify(list)).toBe(text);
    }),
    { numRuns: 300 },
  );
});
