import { expect, test } from "vitest";
import { ANSWERED, STUDY, windowsOf } from "../testkit/index.ts";
import { afterDevelopment } from "./conditions.ts";
import { mayMissPass, newsOf } from "./developments.ts";
import { failuresNow, isRuledOut } from "./failures.ts";
import { findLateHarm } from "./late-harm.ts";
import { afterChange, afterTrial, afterUndo, listUndoableValues, newMemory, withRise } from "./remember.ts";

const S = 1_000_000;
const SEVERE = { slos: ["answered"], isSevere: true };
const MET = { slos: [], isSevere: false };
const lossOf = (mean) => ({ count: 20, mean, squares: 20 });
const trialOf = (baseValue, value, fields) => ({
  purpose: "search",
  changes: [{ variable: "size", baseValue, value }],
  ...fields,
});

function told(memory, atS, development, fields = {}, study = {}) {
  const assessment = {
    loss: lossOf(100),
    excess: 0,
    load: memory.load ?? 80,
    loadSeconds: 20,
    misses: MET,
    ...fields,
  };
  return afterDevelopment(
    memory,
    { load: memory.load, observations: [], sinceUs: 0, ...study },
    { development, assessment },
    atS * S,
  );
}

const changed = (memory, atS, size, kind = "gain") => afterChange(memory, { size }, atS * S, kind);
const START = told(newMemory({ size: 4 }), 2, "baseline");

const OUTAGE = { ...changed(START, 5, 16), baseline: lossOf(300), misses: SEVERE, missedUs: 9 * S };

/** A change gives a level of 50 under this load. Then the load rises to 80, with another level. */
function afterRise(load, level) {
  const start = told(newMemory({ size: 4 }), 2, "baseline", { load });
  const tuned = told(changed(start, 5, 16), 8, "baseline", { loss: lossOf(50) });
  return told(told(tuned, 10, "load", { load: 80 }), 12, "baseline", { loss: lossOf(level) });
}

test.each([
  [8, 80, true],
  [20, 80, true],
  [7, 80, false],
  [2, 80, false],
  [8, 150, true],
  [8, 400, false],
  [8, 30, false],
])("after 8 has failed under a load of 80, %i is ruled out under %i: %s", (size, load, expected) => {
  const failed = afterTrial(START, trialOf(4, 8, { verdict: "harmful", finding: { kind: "slo" } }), 5 * S);
  expect(isRuledOut({ ...failed, load }, { size })).toBe(expected);
});

test("the values that a cure has replaced are ruled out under its load only", () => {
  const cured = told(changed(told(START, 10, "load", { load: 800, misses: SEVERE }), 12, 16), 16, "met");
  expect([3, 4, 5].map((size) => isRuledOut(cured, { size }))).toEqual([true, true, false]);
  expect(isRuledOut(told(cured, 30, "load", { load: 80 }), { size: 4 })).toBe(false);
});

/** What the coordinator has in hand at 20 s, with eight windows at this level. */
function watchOf(memory, level) {
  const readings = windowsOf(8, level).map((one) => ({
    ...one,
    point: memory.values,
    agoUs: 4.5 * S - one.endUs,
  }));
  const known = { epoch: 1, sinceUs: 0, load: 80, observations: [] };
  const times = { triedUs: 15 * S, nowUs: 20 * S };
  return {
    study: STUDY,
    slos: [ANSWERED],
    known,
    memory,
    agreed: memory.values,
    readings,
    ...times,
  };
}

const developmentIn = (memory, level, fields = {}) =>
  newsOf({ ...watchOf(memory, level), ...fields })?.development;

const CHANGED = told(changed(START, 5, 16), 9, "baseline", { loss: lossOf(50) });

test.each([
  ["the same level", START, 100, undefined],
  ["a tenfold load", START, { ms: 100, offered: 800 }, "load"],
  ["failures", START, { ms: 100, bad: 10 }, "missed"],
  ["a worse level without any change", START, 150, "level"],
  ["a worse level soon after a change", CHANGED, 80, "level"],
  ["a broken constraint", START, { ms: 100, stale: 0.3 }, "breached"],
  ["a constraint that is kept again", { ...START, breached: ["stale"] }, 100, "breached"],
  ["an outage that it knows of", OUTAGE, { ms: 300, bad: 30 }, undefined],
  [
    "an outage that is older than the change",
    { ...OUTAGE, missedUs: 4 * S },
    { ms: 300, bad: 30 },
    undefined,
  ],
  [
    "an older outage that grows after a rollback",
    { ...OUTAGE, values: START.values, missedUs: 4 * S },
    { ms: 600, bad: 30 },
    "level",
  ],
  ["a better level soon after a change", CHANGED, 30, "level"],
])("the coordinator sees %s", (_what, memory, level, expected) => {
  expect(developmentIn(memory, level)).toBe(expected);
});

const UNNAMED_LOAD = { ...STUDY, load: null };

test.each([
  ["takes three times the completions for a new load", 240, {}, "load"],
  ["leaves a smaller rise to the change", 130, {}, undefined],
  ["leaves a fall to the change", 20, {}, undefined],
  ["leaves a rise to the repair of a miss", 240, { memory: { ...CHANGED, misses: SEVERE } }, undefined],
  [
    "that has ended leaves a rise to the change until its baseline",
    240,
    { running: undefined, memory: { ...CHANGED, baseline: null } },
    "baseline",
  ],
])("without a counter of the load, a probation %s", (_what, ended, fields, expected) => {
  const readings = windowsOf(8, { ms: 100, ended }).map((one) => ({
    ...one,
    point: CHANGED.values,
    agoUs: 4.5 * S - one.endUs,
  }));
  const watch = {
    ...{ study: UNNAMED_LOAD, slos: [ANSWERED], known: { epoch: 1, sinceUs: 0, load: 80 } },
    ...{ memory: CHANGED, agreed: CHANGED.values, running: "probation" },
  };
  expect(newsOf({ ...watch, readings, nowUs: 20 * S, ...fields })?.development).toBe(expected);
});

const harmIn = (memory, level) => {
  const harm = findLateHarm(watchOf(memory, level));
  return harm && [harm.values.size, harm.warning];
};
const [DOWN, MINOR] = [
  { ms: 300, bad: 30 },
  { ...SEVERE, isSevere: false },
];
const stepTo = (memory, atS, size, kind) =>
  told(changed(memory, atS, size, kind), atS + 2, "baseline", { loss: lossOf(50) });
const TWICE = stepTo(CHANGED, 10, 64);
const missedAt = (memory, atS, misses = SEVERE) => told(memory, atS, "missed", { misses });
const surged = (memory) => withRise(told(memory, 18, "load", { load: 800, misses: SEVERE }), 80, 18 * S);

test.each([
  ["values that do well", TWICE, 50, undefined],
  ["an outage after two steps", missedAt(TWICE, 18), DOWN, [4, "slo"]],
  ["an outage long after a change", missedAt(changed(START, -500, 16), 18), DOWN, [4, "slo"]],
  [
    "an outage after a repair and a step",
    missedAt(stepTo(stepTo(START, 5, 16, "repair"), 10, 64), 18),
    DOWN,
    [16, "slo"],
  ],
  ["an outage after a user's change", missedAt(stepTo(CHANGED, 10, 64, "firm"), 18), DOWN, [4, "slo"]],
  ["a surge after a user's change", surged(stepTo(CHANGED, 10, 64, "firm")), DOWN, undefined],
  [
    "an outage under a load that has risen long after a user's change",
    missedAt({ ...stepTo(CHANGED, 10, 64, "firm"), load: 800 }, 18),
    DOWN,
    undefined,
  ],
  [
    "an outage after a user's change under a low load and one under today's",
    missedAt(stepTo({ ...stepTo(CHANGED, 10, 32, "firm"), load: 800 }, 14, 64, "firm"), 18),
    DOWN,
    [32, "slo"],
  ],
  [
    "an outage under a load that has barely risen since a user's change",
    missedAt({ ...stepTo(CHANGED, 10, 64, "firm"), load: 84 }, 18),
    DOWN,
    [4, "slo"],
  ],
  [
    "an outage under a load that has fallen since a user's change",
    missedAt({ ...stepTo(CHANGED, 10, 64, "firm"), load: 8 }, 18),
    DOWN,
    [4, "slo"],
  ],
  [
    "an outage after a user's change that came before any load was known",
    missedAt({ ...changed(newMemory({ size: 4 }), 1, 64, "firm"), load: 80 }, 18),
    DOWN,
    undefined,
  ],
  ["a surge after a step for a gain", surged(CHANGED), DOWN, [4, "slo"]],
  ["a minor miss that has just begun", missedAt(CHANGED, 18, MINOR), 50, undefined],
  ["a minor miss that lasts", missedAt(CHANGED, 16, MINOR), 50, [4, "slo"]],
  ["a worse level than before the last step", TWICE, 80, [16, "level"]],
  ["a worse level than before both", TWICE, 150, [4, "level"]],
  ["a worse level that the team has accepted", stepTo(CHANGED, 10, 64, "trade"), 150, undefined],
  ["harm that came with a slight rise of the load", afterRise(70, 150), 150, [4, "level"]],
  ["a worse level that a rise of the load explains", afterRise(20, 150), 150, undefined],
  ["a constraint that breaks after the probation", TWICE, { ms: 50, stale: 0.3 }, [16, "constraint"]],
])("the guard's answer to %s", (_what, memory, level, expected) => {
  expect(harmIn(memory, level)).toEqual(expected);
});

test("many steps for a gain do not make the guard forget a user's change", () => {
  let memory = { ...stepTo(CHANGED, 10, 64, "firm"), load: 800 };
  for (let size = 63; size > 43; size--) memory = changed(memory, 14, size);
  expect(memory.earlier).toHaveLength(12);
  expect(listUndoableValues(memory)[0].values.size).toBe(64);
});

test.each([
  ["closes the direction", undefined, [false, true, true], 44],
  ["closes only the undone values if few nodes were harmed", "few_nodes", [false, false, true], 44],
  ["closes nothing after a surge that did no harm", "surge", [false, false, false], 0],
])("an undo %s", (_what, doubt, ruledOut, holdS) => {
  const undone = afterUndo(TWICE, { size: 4 }, 24 * S, doubt);
  expect([2, 6, 64].map((size) => isRuledOut(undone, { size }))).toEqual(ruledOut);
  expect([undone.earlier, undone.holdUntilUs]).toEqual([[], holdS * S]);
});

test.each([
  [8, 9, true],
  [8, 4, false],
  [9, 64, true],
  [9, 8, false],
  [4, 8, false],
])("after late harm between 8 and 64, a move from %i to %i is ruled out: %s", (agreed, size, expected) => {
  const failures = [{ kind: "late", from: { size: 8 }, values: { size: 64 }, load: 80, atUs: 5 * S }];
  expect(isRuledOut({ ...START, failures, values: { size: agreed } }, { size })).toBe(expected);
});

test("a candidate that failed short of the cure does not rule the cure out", () => {
  const surge = told(START, 10, "load", { load: 800, misses: SEVERE });
  const failed = afterTrial(surge, trialOf(4, 8, { verdict: "harmful", finding: { kind: "slo" } }), 11 * S);
  const calm = told(told(changed(failed, 12, 16), 16, "met"), 30, "load", { load: 80 });
  const again = told(changed(calm, 48, 4), 60, "load", { load: 800, misses: SEVERE });
  expect(isRuledOut(again, { size: 16 })).toBe(false);
});

test("an outage that spreads to another SLO does not undo its repair", () => {
  const repaired = changed(told(START, 10, "missed", { misses: SEVERE }), 12, 16);
  const spread = told(repaired, 18, "missed", { misses: { ...SEVERE, slos: ["answered", "other"] } });
  expect([spread.misses.slos.length, harmIn(spread, DOWN)]).toEqual([2, undefined]);
});

test.each([
  ["while all objectives are met", undefined, [true, true, true]],
  ["during a later miss", 30, [false, false, false]],
  ["during the miss in which it was tried", 10, [true, true, true]],
])("a value that was only slow, and those beyond it, %s", (_what, missedS, expected) => {
  const slow = afterTrial(changed(START, 5, 16), trialOf(16, 8, { verdict: "harmful" }), 20 * S);
  const memory = missedS ? { ...slow, misses: { ...SEVERE, isSevere: false }, missedUs: missedS * S } : slow;
  expect([8, 6, 4].map((size) => isRuledOut(memory, { size }))).toEqual(expected);
});

test("a value that was only slow is no wall for the search from a cure beyond it", () => {
  const slow = afterTrial(changed(START, 5, 16), trialOf(16, 8, { verdict: "harmful" }), 20 * S);
  expect([12, 4].map((size) => failuresNow(changed(slow, 30, size)).length)).toEqual([1, 0]);
});

test.each([
  ["a mild miss", "missed", { misses: { ...SEVERE, isSevere: false } }, true],
  ["a surge", "load", { load: 800, misses: SEVERE }, true],
  ["an outage under the same load", "missed", { misses: SEVERE }, false],
])("values that a cure has replaced, during %s", (_what, development, fields, holds) => {
  const cured = told(changed(told(START, 10, "missed", { misses: SEVERE }), 12, 16), 16, "met");
  expect(isRuledOut(told(cured, 90, development, fields), { size: 3 })).toBe(holds);
});

test.each([true, false])(
  "values that a surge has overloaded are not restored in a later miss (severe: %s)",
  (isSevere) => {
    const cured = told(changed(told(START, 10, "load", { load: 800, misses: SEVERE }), 12, 16), 16, "met");
    const missed = told(told(cured, 30, "load", { load: 80 }), 40, "missed", {
      misses: { ...SEVERE, isSevere },
    });
    expect(findLateHarm({ ...watchOf(missed, DOWN), nowUs: 45 * S })).toBeUndefined();
  },
);

test("under a far higher load, only a missed SLO reopens values that did late harm", () => {
  const failures = [{ kind: "late", from: { size: 4 }, values: { size: 64 }, load: 20, atUs: 5 * S }];
  expect([MET, SEVERE].map((misses) => isRuledOut({ ...START, failures, misses }, { size: 64 }))).toEqual([
    true,
    false,
  ]);
});

test.each([
  ["while the objectives are met", MET, 9, true],
  ["in the outage in which it has failed", SEVERE, 4, true],
  ["in a later outage", SEVERE, 9, false],
])("a candidate that has missed an objective, %s", (_what, misses, missedS, isOut) => {
  const trial = trialOf(4, 5, { verdict: "harmful", finding: { kind: "slo", slo: "other" } });
  const memory = { ...afterTrial(START, trial, 5 * S), misses, missedUs: missedS * S };
  expect(isRuledOut(memory, { size: 8 })).toBe(isOut);
});

/** The load changes, and most nodes miss the objective a second later. */
function outageAfterLoad(memory, atS, load) {
  const loaded = withRise(told(memory, atS, "load", { load, misses: null }), memory.load, atS * S);
  return told(loaded, atS + 1, "missed", { misses: SEVERE }, { cause: "load", sinceUs: atS * S });
}

test.each([
  [800, true],
  [20, false],
])("a load that goes from 80 to %i explains the next miss: %s", (load, expected) => {
  expect(outageAfterLoad(START, 10, load).misses.followsLoad).toBe(expected);
});

const SURGE = told(START, 10, "load", { load: 800, misses: SEVERE });

test("an outage under a new load is a new miss, although the end of the last one was never seen", () => {
  const failed = afterTrial(SURGE, trialOf(4, 2, { verdict: "harmful", finding: { kind: "slo" } }), 11 * S);
  const slow = outageAfterLoad(changed(failed, 12, 16), 15, 200);
  expect([slow.missedUs, slow.misses.followsLoad, failuresNow(slow)]).toEqual([16 * S, false, []]);
});

test("a rise of the load while a cure's backlog drains is no new surge", () => {
  const draining = told(changed(SURGE, 12, 16), 12, "load", { load: 1_200, misses: SEVERE });
  expect([draining.missedUs, draining.missedWith]).toEqual([10 * S, { size: 4 }]);
});

test.each([
  ["starts again after 10 s without a trial", 36, 9, "aged"],
  ["waits after a recent trial", 36, 15, "baseline"],
  ["rests if few requests are bad", 12, 9, "baseline"],
])("the search in an outage %s", (_what, bad, triedS, expected) => {
  const memory = { ...START, baseline: null, misses: SEVERE, missedUs: 5 * S };
  expect(developmentIn(memory, { ms: 300, bad }, { triedUs: triedS * S })).toBe(expected);
});

test("a search that starts again in an outage rules nothing out", () => {
  const failed = afterTrial(SURGE, trialOf(4, 8, { verdict: "harmful", finding: { kind: "slo" } }), 11 * S);
  const again = told(failed, 30, "aged", { misses: SEVERE });
  expect([failed, again].map((memory) => isRuledOut(memory, { size: 8 }))).toEqual([true, false]);
});

test.each([
  ["starts at once in an outage", 36, 19.9, false],
  ["leaves a smaller miss time to pass", 12, 19.9, true],
  ["starts if that miss lasts", 12, 18, false],
  ["waits once the miss is in doubt", 0, 18, true],
])("a wide trial %s", (_what, bad, missedS, waits) => {
  const memory = { ...START, misses: SEVERE, missedUs: missedS * S };
  expect(mayMissPass(watchOf(memory, { ms: 300, bad }))).toBe(waits);
});

test.each([
  ["starts at once in a surge that outlasts an undo", "rollback", 19.2, false],
  ["waits for the effect of an undo that came after the miss", "rollback", 19.8, true],
  ["waits for the effect of the controller's move", "repair", 19.2, true],
  ["waits for the effect of an undo if no surge explains the miss", "rollback", 19.2, true, false],
])("before any node has settled, a wide trial %s", (_what, kind, changedS, waits, followsLoad = true) => {
  const memory = { ...changed(START, changedS, 16, kind), missedUs: 19.5 * S };
  const watch = watchOf({ ...memory, misses: { ...SEVERE, followsLoad } }, { ms: 300, bad: 36 });
  const readings = watch.readings.map((one) => ({ ...one, ageUs: 0 }));
  expect(mayMissPass({ ...watch, readings })).toBe(waits);
});

test("a wide trial waits once the nodes have settled after an undo, and meet the objectives", () => {
  const misses = { ...SEVERE, followsLoad: true };
  const memory = { ...changed(START, 15, 16, "rollback"), misses, missedUs: 15.5 * S };
  expect(mayMissPass(watchOf(memory, { ms: 100, bad: 0 }))).toBe(true);
});
