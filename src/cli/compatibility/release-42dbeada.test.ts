/** Release 42dbeada (0.3.0) froze edition 2, and brought the format of a chapter. */

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { releasedPath } from "../../dev/testkit/released.ts";
import { EDITIONS } from "../../platform/cluster/setup/editions.ts";
import { figuresOf } from "../../teaching/course/model/contents.ts";
import { readChapter } from "../../teaching/course/model/read-chapter.ts";

it("keeps the defaults of editions 1 and 2, which links leave out", () => {
  expect([EDITIONS[1]?.defaults, EDITIONS[1]?.featureDefaults]).toEqual([{}, {}]);
  expect(EDITIONS[2]?.defaults).toEqual({
    resilience: "on",
    configPush: "on",
    thoroughTests: "on",
    validateAveraged: "on",
    protocolSafeguards: true,
    preprocessing: "extended",
  });
  expect(EDITIONS[2]?.featureDefaults).toEqual({
    automl: { boostingFamily: true },
    "compute-market": { incentives: "on" },
    serving: { canaryTest: "sequential", batchWaitMs: 0 },
  });
});

it.each([
  ["health", "services", "outcomes"],
  ["clients", "per_node", "outside"],
  ["codes", "numbers", "text"],
  ["times", "coarse", "coarse"],
  ["history", "local", "replicated"],
  ["protocols", "basic", "robust"],
  ["tuning", "per_agent", "pooled"],
  ["liveTuning", "basic", "basic"],
  ["failedRequests", "penalty", "penalty"],
  ["batching", "per_replica", "per_node"],
  ["handwriting", "fixed", "changeable"],
  ["federation", "local", "global"],
  ["deviceCheckpoints", "all", "fitting"],
] as const)("keeps %s as %s in edition 1 and %s in edition 2", (part, first, second) => {
  expect([EDITIONS[1]?.[part], EDITIONS[2]?.[part]]).toEqual([first, second]);
});

it("reads a teacher's chapter without a mistake", () => {
  const file = releasedPath("42dbeada", "files/11-night-shift.md");
  const chapter = readChapter(file, readFileSync(file, "utf8"));
  if (!chapter.ok) throw new Error(chapter.error);
  expect(chapter.value.sections.map(({ id }) => id)).toEqual(["two-counters", "losing-a-server", "exercise"]);
  expect(figuresOf(chapter.value).map(({ id }) => id)).toEqual(["counters", "crash", "bug"]);
});
