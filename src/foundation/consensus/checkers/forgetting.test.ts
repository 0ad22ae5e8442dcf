// @module-tag slow
/** What the Raft checkers remember does not grow with the log. */

import { expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { openRun, optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { RAFT_CHECKERS } from "./index.ts";
import { IndexWindow } from "./index-window.ts";

/** Objects and array slots that can be reached from a value. */
function sizeOf(root: unknown): number {
  const seen = new Set([root]);
  let size = 0;
  for (const value of seen) {
    if (typeof value !== "object" || value === null) continue;
    const children = value instanceof Map ? Array.from(value.values()) : Object.values(value);
    size += children.length;
    for (const child of children) seen.add(child);
  }
  return size;
}

it("the checkers' memory reaches a plateau", { timeout: 60_000 }, () => {
  const { parameters } = optionsFor("registers", 1, { snapshotEntries: 20 });
  const scenario = { ...scenarioNamed("registers"), checkers: RAFT_CHECKERS };
  const run = openRun("registers", 1, { scenario, parameters, isLean: true });
  const sizeAt = (seconds: number): number => {
    run.advance(seconds * SECOND_US, Number.POSITIVE_INFINITY);
    return sizeOf(run.checks.capture());
  };
  const early = sizeAt(5);
  expect(sizeAt(25)).toBeLessThan(1.3 * early);
  expect(run.checks.firstViolation).toBeUndefined();
});

it("a capture of a window keeps what is forgotten or replaced later", () => {
  const window = new IndexWindow<string>(1);
  for (const value of "abc") window.push(value);
  const before = window.capture();
  window.push("d");
  const longer = window.capture();
  window.forgetBefore(3);
  const values = (): unknown[] => [1, 2, 3, 4].map((index) => window.at(index));
  expect(values()).toEqual([undefined, undefined, "c", "d"]);
  window.restore(before);
  window.push("x");
  expect(values()).toEqual(["a", "b", "c", "x"]);
  window.restore(longer);
  expect(values()).toEqual(["a", "b", "c", "d"]);
});
