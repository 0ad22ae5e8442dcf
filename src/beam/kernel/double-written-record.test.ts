import { expect, it } from "vitest";
import type { Context } from "./context.ts";
import { DAMAGED } from "./damaged.ts";
import { Disk } from "./disk.ts";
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

it.each([0, 1, 2])("a record that one crash has damaged survives another that tears write %i", (torn) => {
  const disk = new Disk();
  const ctx = {
    diskGet: (key: string) => disk.get(key),
    diskPut(key: string, value: Term) {
      if (disk.isDelayed) disk.expect(key, 0);
      disk.put(key, value);
    },
  } as unknown as Context;
  putDoubleWritten(ctx, "term", 1);
  disk.recover("corrupt", () => 0);
  disk.become("ok", 1_000, 0);
  putDoubleWritten(ctx, "term", 2);
  disk.recover("torn", (bound) => Math.min(torn, bound - 1));
  expect([1, 2]).toContain(getDoubleWritten(ctx, "term"));
});
