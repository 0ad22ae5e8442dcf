import { expect, it } from "vitest";
import { ObservationStore, type Observations } from "./observations.ts";

const LOG = { name: "log", keysKept: 2 };
const factsIn = (all: Observations) => Object.fromEntries(all[LOG.name] ?? []);

it("never changes what was read, in the run or in a branch from it", () => {
  const store = new ObservationStore();
  store.add(LOG, 1, "a");
  const snapshot = store.read();
  const branch = new ObservationStore(snapshot);
  store.add(LOG, 1, "b");
  branch.add(LOG, 1, "c");
  expect([snapshot, store.read(), branch.read()].map(factsIn)).toEqual([
    { 1: ["a"] },
    { 1: ["a", "b"] },
    { 1: ["a", "c"] },
  ]);
});

it("keeps the highest keys, in whatever order they are written", () => {
  const store = new ObservationStore();
  for (const [fact, key] of [2, 1, 2, 3, 1, 1, 3].entries()) store.add(LOG, key, fact);
  expect(factsIn(store.read())).toEqual({ 2: [0, 2], 3: [3, 6] });
});
