import { expect, it } from "vitest";
import { onceItWorks } from "./load-simd.ts";

it("is no trouble where it cannot be had, is asked for again, and then no more", async () => {
  let times = 0;
  const load = onceItWorks(async () => {
    times++;
    if (times === 1) throw new Error("the network is gone");
  });
  await expect(load()).resolves.toBeUndefined();
  await expect(load()).resolves.toBeUndefined();
  await load();
  expect(times).toBe(2);
});
