import { expect, test } from "vitest";
import { ANSWERED, roundsOf, STUDY, windowsOf } from "../testkit/index.ts";
import { afterDevelopment } from "./conditions.ts";
import { mayMissPass, newsOf } from "./developments.ts";
import {
  awaitsRecovery,
  failuresNow,
  isRuledOut,
  recalledCure,
  returnTarget,
  slosAtRisk,
  weakNodeFor,
} from "./failures.ts";
import { afterChange, afterTrial, newMemory, withRise } from "./remember.ts";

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

const changed = (memory, atS, size) =>
  afterChange(memory, { size }, atS * S, { isRollback: false, exposedUs: atS * S });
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

test("a cure is remembered for its load, held after it, and recalled when it returns", () => {
  const surge = (memory, atS, load) => told(memory, atS, "load", { load, misses: SEVERE });
  expect(recalledCure(surge(START, 10, 800))).toBeUndefined();
  const cured = told(changed(surge(START, 10, 800), 12, 16), 16, "met");
  expect([3, 4, 5].map((size) => isRuledOut(cured, { size }))).toEqual([true, true, false]);
  const calm = told(cured, 30, "load", { load: 80 });
  expect(calm.holdUntilUs).toBe(45 * S);
  expect(isRuledOut(calm, { size: 4 })).toBe(false);
  const recalledAt = (load) => recalledCure(surge(changed(calm, 48, 4), 60, load));
  expect([300, 400, 800, 2_000].map((load) => recalledAt(load)?.size)).toEqual([undefined, 16, 16, 16]);
});

test("late harm leads back past values that did well only briefly, and its delay is learnt", () => {
  const brief = told(changed(START, 5, 16), 9, "baseline");
  const missed = told(changed(brief, 10, 64), 18, "missed", { misses: SEVERE, loss: lossOf(400) });
  expect(returnTarget(missed)).toEqual({ size: 4 });
  const tried = afterTrial(
    missed,
    trialOf(64, 4, { verdict: "harmless", finding: { kind: "last_good" }, patienceUs: 1 }),
    20 * S,
  );
  const back = changed(tried, 20, 4);
  expect([missed, back].map(awaitsRecovery)).toEqual([false, true]);
  const recovered = told(back, 31, "recovered");
  expect([awaitsRecovery(recovered), recovered.settleUs, isRuledOut(recovered, { size: 64 })]).toEqual([
    false,
    11 * S,
    true,
  ]);
  const futile = told(back, 50, "not_recovered", { misses: SEVERE });
  expect([awaitsRecovery(futile), futile.settleUs, isRuledOut(futile, { size: 64 })]).toEqual([
    false,
    0,
    false,
  ]);
});

test("a miss long after a change leads first to the last values that had proved good", () => {
  const proven = told(changed(START, 5, 16), 40, "proven");
  const missed = told(changed(proven, 50, 64), 500, "missed", { misses: SEVERE });
  expect(missed.regression.targets).toEqual([{ size: 16 }, { size: 4 }]);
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
    hasSearched: true,
    ...times,
  };
}

const developmentIn = (memory, level, fields = {}) =>
  newsOf({ ...watchOf(memory, level), ...fields })?.development;

const CHANGED = told(changed(START, 5, 16), 9, "baseline", { loss: lossOf(50) });

const returnedWith = (patienceS) => ({
  ...OUTAGE,
  regression: { targets: [{ size: 16 }], isReturning: true, delayUs: 30 * S, patienceUs: patienceS * S },
});

test.each([
  ["the same level", START, 100, undefined],
  ["an outage 15 s after the return from a recent change", returnedWith(30), { ms: 300, bad: 30 }, undefined],
  ["the same after an old change", returnedWith(8), { ms: 300, bad: 30 }, "not_recovered"],
  ["a tenfold load", START, { ms: 100, offered: 800 }, "load"],
  ["failures", START, { ms: 100, bad: 10 }, "missed"],
  ["a worse level without any change", START, 150, "level"],
  ["a worse level soon after a change", CHANGED, 80, "regressed"],
  ["harm that came with a slight rise of the load", afterRise(60, 150), 150, "regressed"],
  ["a worse level that a rise of the load explains", afterRise(20, 150), 150, undefined],
  ["an outage that the good values have not ended", OUTAGE, { ms: 300, bad: 30 }, undefined],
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

test("harm that came late and ended at once rules out every further step that way", () => {
  const missed = told(told(changed(START, 5, 64), 9, "baseline"), 25, "missed", { misses: SEVERE });
  const cured = told(changed(missed, 27, 8), 31, "met");
  expect([6, 9, 64].map((size) => isRuledOut(cured, { size }))).toEqual([false, true, true]);
});

test.each([
  ["as long as a miss that a change has caused", CHANGED, 31, 37],
  ["a minute at most", CHANGED, 200, 260],
  ["no time after a miss that no change has caused", START, 31, 0],
])("the search pauses for %s", (_what, memory, metS, untilS) => {
  const missed = told(memory, 25, "missed", { misses: SEVERE });
  expect(told(changed(missed, 27, 8), metS, "met").holdUntilUs).toBe(untilS * S);
});

test.each([
  ["are tried again once the miss becomes severe", true, { size: 4 }],
  ["are not tried again while the miss stays mild", false, undefined],
])("good values that did not help %s", (_what, isSevere, expected) => {
  const mild = told(CHANGED, 25, "missed", { misses: { ...SEVERE, isSevere: false } });
  const tried = afterTrial(mild, trialOf(16, 4, { verdict: "no_gain", patienceUs: 1 }), 30 * S);
  expect([mild, tried].map(returnTarget)).toEqual([{ size: 4 }, undefined]);
  expect(returnTarget(told(tried, 35, "missed", { misses: { ...SEVERE, isSevere } }))).toEqual(expected);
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

test.each([
  [20, true],
  [200, false],
])("a miss at %i s is put down to a change at 10 s: %s", (atS, expected) => {
  const memory = told(changed(START, 10, 8), 12, "baseline");
  expect(told(memory, atS, "missed", { misses: SEVERE }).misses.followsChange).toBe(expected);
});

test.each([
  ["values that were only slower are ruled out until an outage needs them", [], [true, false]],
  ["the cure of a surge is never ruled out", [{ load: 800, values: { size: 16 } }], [false, false]],
])("after a return, %s", (_what, cures, expected) => {
  const regressed = told({ ...CHANGED, cures }, 20, "regressed", { better: [{ size: 4 }] });
  const tried = afterTrial(regressed, trialOf(16, 4, { verdict: "better", patienceUs: 1 }), 22 * S);
  const back = told(changed(tried, 23, 4), 25, "recovered");
  const outage = told(back, 90, "missed", { misses: SEVERE });
  expect([back, outage].map((memory) => isRuledOut(memory, { size: 8 }))).toEqual(expected);
});

test("a candidate that failed short of the cure does not rule the cure out", () => {
  const surge = told(START, 10, "load", { load: 800, misses: SEVERE });
  const failed = afterTrial(surge, trialOf(4, 8, { verdict: "harmful", finding: { kind: "slo" } }), 11 * S);
  const calm = told(told(changed(failed, 12, 16), 16, "met"), 30, "load", { load: 80 });
  expect(recalledCure(told(changed(calm, 48, 4), 60, "load", { load: 800, misses: SEVERE }))).toEqual({
    size: 16,
  });
});

test.each([
  ["keeps the result of an earlier visit that it has not tried", [8, 4], 2],
  ["replaces a result that it has tried", [2, 4], 4],
])("a stay under a load %s", (_what, sizes, expected) => {
  const visits = [{ load: 80, values: { size: 2 }, observations: [], atUs: 5 * S }];
  const observations = sizes.map((size) => ({ values: { size }, loss: lossOf(100) }));
  const news = { development: "load", assessment: { load: 20, misses: MET } };
  const memory = afterDevelopment({ ...START, visits }, { load: 80, observations }, news, 20 * S);
  expect(memory.visits.map(({ values }) => values.size)).toEqual([expected]);
});

test("an outage that spreads to another SLO does not undo its repair", () => {
  const repaired = changed(told(START, 10, "missed", { misses: SEVERE }), 12, 16);
  const spread = told(repaired, 18, "missed", { misses: { ...SEVERE, slos: ["answered", "other"] } });
  expect([spread.misses.slos.length, returnTarget(spread)]).toEqual([2, undefined]);
});

test.each([
  ["while all objectives are met", undefined, [true, true, true]],
  ["during a later miss", 30, [false, false, false]],
  ["during the miss in which it was tried, except for the good values", 10, [true, true, false]],
])("a value that was only slow, and those beyond it, %s", (_what, missedS, expected) => {
  const slow = afterTrial(changed(START, 5, 16), trialOf(16, 8, { verdict: "harmful" }), 20 * S);
  const memory = missedS ? { ...slow, misses: { ...SEVERE, isSevere: false }, missedUs: missedS * S } : slow;
  expect([8, 6, 4].map((size) => isRuledOut(memory, { size }))).toEqual(expected);
});

test("a value that was only slow is no wall for the search from a cure beyond it", () => {
  const slow = afterTrial(changed(START, 5, 16), trialOf(16, 8, { verdict: "harmful" }), 20 * S);
  expect([12, 4].map((size) => failuresNow(changed(slow, 30, size)).length)).toEqual([1, 0]);
});

test("after a return that has helped at once, older values lose the benefit of the doubt", () => {
  const proven = told(changed(START, 5, 16), 40, "proven");
  const missed = told(changed(proven, 50, 64), 60, "missed", { misses: SEVERE });
  const after = (fields) =>
    afterTrial(missed, trialOf(64, 16, { patienceUs: S, ...fields }), 62 * S).regression;
  expect(after({ verdict: "better", finding: { kind: "slo" } })).toMatchObject({ isRecent: false });
  expect(after({ verdict: "no_gain" })).toMatchObject({ isRecent: true, targets: [{ size: 4 }] });
});

test.each([
  ["a larger step has ended leaves the way back open after the surge", 32, 8, false],
  ["a smaller step has ended counts as late harm", 8, 12, true],
])("a miss after a cure that %s", (_what, second, size, expected) => {
  const surge = told(START, 10, "load", { load: 800, misses: SEVERE });
  const cured = told(told(changed(surge, 12, 16), 14, "met"), 16, "baseline");
  const again = told(changed(told(cured, 20, "missed", { misses: SEVERE }), 24, second), 26, "met");
  expect(isRuledOut(told(again, 40, "load", { load: 80 }), { size })).toBe(expected);
});

test("a miss that outlasts its spike does not rule out the values that did well before it", () => {
  const spike = told(told(START, 10, "load", { load: 800, misses: SEVERE }), 12, "load", {
    load: 80,
    misses: SEVERE,
  });
  const over = told(changed(told(spike, 12.5, "missed", { misses: SEVERE }), 13, 16), 16, "met");
  expect([isRuledOut(over, { size: 4 }), over.cures, over.goods[0].values]).toEqual([false, [], { size: 4 }]);
});

test("an outage soon after the cure of a mild miss leads back to the values from before it", () => {
  const mild = told(START, 10, "missed", { misses: { ...SEVERE, isSevere: false } });
  const cured = told(told(changed(mild, 12, 16), 16, "met"), 17, "baseline");
  expect(isRuledOut(cured, { size: 4 })).toBe(true);
  expect(returnTarget(told(cured, 24, "missed", { misses: SEVERE }))).toEqual({ size: 4 });
});

test.each([
  ["a mild miss", "missed", { misses: { ...SEVERE, isSevere: false } }, true],
  ["a surge", "load", { load: 800, misses: SEVERE }, false],
  ["an outage under the same load", "missed", { misses: SEVERE }, false],
])("values that a cure has replaced, during %s", (_what, development, fields, holds) => {
  const cured = told(changed(told(START, 10, "missed", { misses: SEVERE }), 12, 16), 16, "met");
  expect(isRuledOut(told(cured, 90, development, fields), { size: 3 })).toBe(holds);
});

test.each([true, false])(
  "values that a surge has overloaded are no good values for a later miss (severe: %s)",
  (isSevere) => {
    const cured = told(changed(told(START, 10, "load", { load: 800, misses: SEVERE }), 12, 16), 16, "met");
    const missed = told(told(cured, 30, "load", { load: 80 }), 40, "missed", {
      misses: { ...SEVERE, isSevere },
    });
    expect(missed.regression).toBeNull();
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
  [[0, 20], 6, 1],
  [[0, 20], 2, undefined],
  [[1, 20], 6, 1],
  [[5, 20], 6, undefined],
])(
  "after two nodes had %j bad events with a size of 8, a trial of %i needs the node %s",
  (counts, size, node) => {
    const readings = { during: roundsOf(2, () => [counts.map((bad) => ({ bad })), 100]) };
    const trial = trialOf(4, 8, { verdict: "harmful", finding: { kind: "slo", slo: "answered" }, readings });
    expect(weakNodeFor(afterTrial(START, trial, 5 * S), { size })).toBe(node);
  },
);

test.each([
  [6, 80, ["answered"]],
  [16, 20, ["answered"]],
  [16, 8, []],
  [2, 80, []],
])(
  "after a size of 8 has missed an SLO under a load of 80, a size of %i under %i risks %j",
  (size, load, slos) => {
    const trial = trialOf(4, 8, { verdict: "harmful", finding: { kind: "slo", slo: "answered" } });
    expect(slosAtRisk({ ...afterTrial(START, trial, 5 * S), load }, { size })).toEqual(slos);
  },
);

test("after a futile return, older good values have to prove that they help", () => {
  const regression = { targets: [{ size: 16 }, { size: 4 }], isReturning: true, isRecent: true };
  const futile = told({ ...OUTAGE, regression }, 50, "not_recovered", { misses: SEVERE });
  expect(futile.regression).toMatchObject({ targets: [{ size: 4 }], isRecent: false });
});

test("a recovery just after a new load teaches no settling time, and closes the direction", () => {
  const regression = { targets: [{ size: 4 }], isReturning: true, isRecent: true };
  const returned = changed({ ...changed(START, 5, 16), regression }, 10, 4);
  const news = { development: "recovered", assessment: { loss: lossOf(100), misses: MET } };
  const memory = afterDevelopment(returned, { cause: "load", sinceUs: 28 * S }, news, 30 * S);
  expect([memory.settleUs, isRuledOut(memory, { size: 8 })]).toEqual([0, true]);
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

test("a cure is remembered although the load rises while its backlog drains", () => {
  const draining = told(changed(SURGE, 12, 16), 12, "load", { load: 1_200, misses: SEVERE });
  expect(told(draining, 14, "met").cures).toEqual([{ load: 1_200, values: { size: 16 } }]);
});

test("a surge ends the wait for a recovery", () => {
  const regression = { targets: [{ size: 4 }], isReturning: true, delayUs: 30 * S, patienceUs: 30 * S };
  const waiting = changed({ ...CHANGED, regression }, 20, 4);
  expect([waiting, outageAfterLoad(waiting, 25, 800)].map(awaitsRecovery)).toEqual([true, false]);
  expect(developmentIn(waiting, { ms: 300, bad: 30 })).toBe("missed");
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
