// @module-tag slow

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { actionOf } from "#testing/testkit/sim/any-action.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { NO_LIMITS, SECOND_US } from "../../base/index.ts";
import { giveInput } from "../give-input.ts";
import type { ActionSpec } from "./action-spec.ts";
import { faultsOf, makeFault } from "./catalogue.ts";
import { parseAction } from "./parse-action.ts";
import { compilePlan, type FaultPlan, type PlannedFault, planOfInputs } from "./plan.ts";
import { readPlan, writePlan } from "./plan-text.ts";

function faultOf(spec: ActionSpec): fc.Arbitrary<PlannedFault> {
  return fc
    .tuple(
      fc.nat(600 * SECOND_US),
      fc.option(fc.integer({ min: 1, max: 60 * SECOND_US }), { nil: undefined }),
      actionOf(spec),
    )
    .map(([atUs, forUs, action]) =>
      forUs === undefined || ALL_ACTIONS.endOf(action) === undefined
        ? { atUs, action }
        : { atUs, forUs, action },
    );
}

const FAULTS = faultsOf(ALL_ACTIONS);

describe("plans as text", () => {
  it.each(ALL_ACTIONS.specs)("$kind is read as it was written", async (spec) => {
    await fc.assert(
      fc.property(fc.array(faultOf(spec), { minLength: 1, maxLength: 3 }), (plan) => {
        const text = writePlan(plan, ALL_ACTIONS);
        expect({ text, read: readPlan(text, ALL_ACTIONS, { limits: NO_LIMITS }) }).toEqual({
          text,
          read: { ok: true, value: plan },
        });
      }),
      { numRuns: 60 },
    );
  });

  it("are English sentences", () => {
    const plan: FaultPlan = [
      { atUs: 5 * SECOND_US, forUs: 3 * SECOND_US, action: { kind: "cut_link", target: "n1-n2" } },
      { atUs: 2 * SECOND_US, forUs: 800_000, action: { kind: "pause_node", target: "n3" } },
      { atUs: 4 * SECOND_US, action: { kind: "loss", target: "n1>n2", percent: 30 } },
      { atUs: 500, action: { kind: "link_quality", target: "n2-n3", delayMs: 50, lossPercent: 5, burst: 4 } },
      { atUs: 6 * SECOND_US, action: { kind: "crash_node", target: "n4", storage: "torn" } },
    ];
    expect(writePlan(plan, ALL_ACTIONS).split("\n")).toEqual([
      "at 5 s: cut n1 - n2 for 3 s",
      "at 2 s: pause n3 for 800 ms",
      "at 4 s: n1 > n2 loses 30%",
      "at 500 µs: disturb n2 - n3, delay 50 ms, loss 5%, bursts of 4",
      "at 6 s: crash n4, disk torn",
      "",
    ]);
  });

  it("may be written as people write, with remarks and empty lines", () => {
    const read = readPlan(
      "# a morning\n\n  at 5 s: cut n1 from n2 for 3 s\nat 0.5s: cut n1>n2\n",
      ALL_ACTIONS,
    );
    expect(read.ok && read.value).toEqual([
      { atUs: 5 * SECOND_US, forUs: 3 * SECOND_US, action: { kind: "cut_link", target: "n1-n2" } },
      { atUs: 500_000, action: { kind: "cut_link", target: "n1>n2" } },
    ]);
  });

  it.each([
    ["at 1 s: pause n1\nat noon: pause n2", 'line 2: expected a time, found "noon". Example: at 5 s: cut'],
    ["at 1 s: crahs n1", 'line 1: "crahs" is not an action; the nearest is "crash"'],
    [
      "\n\nat 1 s: pause the leader",
      'line 3: expected a node (n3), found "leader". Example: at 5 s: pause n3',
    ],
    ["at 1 s: n1 > n2 loses 300%", 'line 1: expected a number from 0 to 100%, found "300"'],
    [
      "at 1 s: kill n1:consensus for 2 s",
      'has no duration; remove "for" and its time. To end its effect, add a later line',
    ],
    ["at 1 s: disturb n1 - n2, delays 5 ms", 'found "delays". Example: at 5 s: disturb n1 - n2, delay 50 ms'],
    ["at 1 s: disturb n1 - n2", "link_quality needs at least one of"],
    ["at 0.0000001 s: pause n1", "a time in whole microseconds"],
    ["at -1 s: pause n1", 'expected a time of 0 or more, found "-1"'],
    ["-1 s: pause n1", 'found "-1"'],
    ["at 1 parsec: pause n1", 'found "parsec"'],
    ["at 1,500 s: pause n1", "expected 1500 or a decimal point"],
    ["at 1 s: pause n1 for 800", "expected a unit of time"],
    ["at 1 s: pause n1 for 0 s", "must be above 0"],
    ["at 1 s: crash n1 n2", 'found "n2"'],
    ["at 1 s: propose learning_rate = 1e999", 'found "1e999"'],
    ["at 1 s:", "an action is missing"],
  ])("%j is refused with the line and the reason", (text, words) => {
    const read = readPlan(text, ALL_ACTIONS);
    expect(read.ok ? "accepted" : read.error).toContain(words);
  });
});

describe("plans as inputs", () => {
  it("end what they begin, in order of time", () => {
    const plan: FaultPlan = [
      { atUs: 5, forUs: 10, action: { kind: "cut_link", target: "n1>n2" } },
      { atUs: 7, action: { kind: "pause_node", target: "n3" } },
    ];
    expect(compilePlan(plan, ALL_ACTIONS)).toEqual([
      { atUs: 5, action: { kind: "cut_link", target: "n1>n2" } },
      { atUs: 7, action: { kind: "pause_node", target: "n3" } },
      { atUs: 15, action: { kind: "heal_link", target: "n1>n2" } },
    ]);
    expect(compilePlan(planOfInputs(compilePlan(plan, ALL_ACTIONS)), ALL_ACTIONS)).toEqual(
      compilePlan(plan, ALL_ACTIONS),
    );
  });

  it("give the hash of the same actions given by hand", () => {
    const text = [
      "at 1 s: cut off n1, n2 for 900 ms",
      "at 1.2 s: disturb n3 - n4, delay 20 ms, copies 30%, reordering 15 ms for 1 s",
      "at 1.5 s: set the clock of n5, drift 200000 ppm",
      "at 1.7 s: disk of n3 is slow, sync 10 ms for 500 ms",
      "at 2 s: crash n2, disk torn for 300 ms",
      "at 2.1 s: clog n3 > n4 for 200 ms",
      "at 2.2 s: flap n4 - n5 every 100 ms, 3 times",
      "",
    ].join("\n");
    const plan = readPlan(text, ALL_ACTIONS);
    if (!plan.ok) throw new Error(plan.error);
    const inputs = compilePlan(plan.value, ALL_ACTIONS);
    const written = openRun("learning-cluster", 5, { inputs });
    written.advance(3 * SECOND_US, Number.POSITIVE_INFINITY);
    const painted = openRun("learning-cluster", 5);
    for (const { atUs, action } of inputs) {
      painted.advance(atUs - 1, Number.POSITIVE_INFINITY);
      expect(giveInput(painted.world, action)).toEqual({ ok: true, value: { atUs, action } });
    }
    painted.advance(3 * SECOND_US, Number.POSITIVE_INFINITY);
    expect(painted.world.hash()).toBe(written.world.hash());
    expect(written.world.network.duplicatedCount()).toBeGreaterThan(0);
  });
});

describe("the catalogue", () => {
  it("has a title, a sentence and sane parameters for every fault", () => {
    expect(new Set(FAULTS.map(({ id }) => id)).size).toBe(FAULTS.length);
    for (const { title, what, parameters } of FAULTS) {
      expect(title).toMatch(/^[A-Z]/);
      expect(what).toMatch(/\.$/);
      for (const { type, initial } of parameters) {
        if (type.is !== "number") continue;
        expect(initial).toBeGreaterThanOrEqual(type.min);
        expect(initial).toBeLessThanOrEqual(type.max);
      }
    }
  });

  it("makes actions, and every lasting one has an end that is an action", async () => {
    for (const spec of ALL_ACTIONS.specs) {
      const [made] = await fc.sample(actionOf(spec), { numRuns: 1, seed: 1 });
      const end = made === undefined ? undefined : ALL_ACTIONS.endOf(made);
      expect(end === undefined ? true : parseAction(end, ALL_ACTIONS).ok).toBe(true);
    }
    const slow = FAULTS.find(({ id }) => id === "slow_node");
    expect(slow && makeFault(ALL_ACTIONS, slow, "n3")).toEqual({
      ok: true,
      value: { kind: "slow_node", target: "n3", factor: 10 },
    });
    expect(slow && makeFault(ALL_ACTIONS, slow, "n3", { speed: 1 }).ok).toBe(false);
  });
});
