/** Measures lesson 2: which backend serves lookups on two nodes after both have been told to switch. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { ensure, SECOND_US } from "../../../../engine/base/index.ts";
import { quantileOfHistogram } from "../../../../engine/numeric/index.ts";
import { readRegistry } from "../../../../platform/foundation/registry/process/index.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import type { LookupFigures } from "../model/lookup-figures.ts";
import { readLookups } from "../readings/lookups.ts";
import { SWITCH_US } from "./unused-setting-setup.ts";

const US_PER_MS = 1_000;
/** About 10,000 look-ups on each node. */
const WATCHED_US = 25 * SECOND_US;
const OF = 10_000;

function measureUnusedSetting(open: OpenRun): Measured {
  const run = open({ scenario: "unused-setting" });
  const at = (us: number): readonly [LookupFigures, LookupFigures] => {
    run.advance(us, Number.POSITIVE_INFINITY);
    return [lookupsOn(run, "n1"), lookupsOn(run, "n2")];
  };
  const before = at(SWITCH_US - 1);
  const after = at(SWITCH_US + WATCHED_US);
  const passing = ["n1", "n2"].filter((name) => passesTest(run, name));
  return {
    reached: reachedOf(before[0], after[0]),
    heeded: reachedOf(before[1], after[1]),
    before: p99Ms(before[0]),
    after: p99Ms(after[0]),
    fast: p99Ms(after[1]),
    passes: passing.length === 2 ? "both" : (passing[0] ?? "neither"),
    gap: after[1].failed - before[1].failed,
  };
}

/** What callers on this node have seen. */
function lookupsOn({ world }: Run, name: string): LookupFigures {
  const node = world.nodes.find((one) => one.name === name);
  return ensure(node === undefined ? undefined : readLookups(node), `somebody looks up names on ${name}`);
}

/** The obvious test, which passes on both nodes: the setting has its new value, and every name is registered. */
function passesTest(run: Run, name: string): boolean {
  const node = run.world.nodes.find((one) => one.name === name);
  const names = node === undefined ? 0 : (readRegistry(node)?.entries.length ?? 0);
  return lookupsOn(run, name).setting === "table" && names === 20;
}

/** How many out of `OF` lookups were served directly from the tables. */
function reachedOf(before: LookupFigures, after: LookupFigures): number {
  const all = ({ direct, asked, failed }: LookupFigures): number => direct + asked + failed;
  return Math.round((OF * (after.direct - before.direct)) / (all(after) - all(before)));
}

function p99Ms({ took }: LookupFigures): number {
  return Math.round(quantileOfHistogram(took, 0.99)) / US_PER_MS;
}

export const unusedSettingMeasure: LessonMeasure = {
  id: "unused-setting",
  measure: measureUnusedSetting,
  counterExamples: {
    "a-setting-is-an-order": (run) =>
      lookupsOn(run, "n1").direct === 0 && lookupsOn(run, "n2").direct > 1_000,
    "the-test-would-tell": (run) => lookupsOn(run, "n1").asked > lookupsOn(run, "n2").asked + 1_000,
    "moving-takes-for-ever": (run) => lookupsOn(run, "n2").direct > 30,
  },
};
