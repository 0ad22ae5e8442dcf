import { expect, it } from "vitest";
import type { Context } from "./context.ts";
import { DAMAGED } from "./damaged.ts";
import { getDoubleWritten, putDoubleWritten } from "./double-written-record.ts";
import type { Term } from "./term.ts";

it("a record that is written twice survives the damage of either copy, in the middle of a write and after it", () => {
  const files = new Map<string, Term>();
  const order: string[] = [];
  const ctx = {
    diskGet: (key: string) => files.get(key),
    diskPut: (key: string, value: Term) => {
      order.push(key);
      files.set(key, value);
    },
  } as unknown as Context;
  expect(getDoubleWritten(ctx, "term")).toBeUndefined();
  putDoubleWritten(ctx, "term", 1);
  const [first, second] = order as [string, string];
  files.set(first, DAMAGED);
  expect(getDoubleWritten(ctx, "term")).toBe(1);
  // The crash comes when the first copy has its new value and the second is being written.
  files.set(first, 2).set(second, DAMAGED);
  expect(getDoubleWritten(ctx, "term")).toBe(2);
});
