import { expect, test } from "vitest";
import { caseOf, LATENCY, roundsOf, STUDY } from "../testkit/index.ts";
import { effectsOf, isClearEffect } from "./measure-effects.ts";

const SPEED = { id: "speed", goal: LATENCY };
const THROUGHPUT = { id: "throughput", goal: STUDY.completions };
const UNMEASURED = { id: "unmeasured", goal: { ...LATENCY, key: "other" } };

const levelsOf = ({ current, candidate }) => [current, candidate].map(Math.round);

test("one trial measures each interest in its own metric and direction", () => {
  const given = caseOf(100, 8, () => [{ ms: 50, ended: 40 }, 100]);
  const { speed, throughput, ...others } = effectsOf([SPEED, THROUGHPUT, UNMEASURED], given);
  expect([levelsOf(speed), levelsOf(throughput), others]).toEqual([[100, 50], [80, 40], {}]);
  expect(speed.gain).toBeCloseTo(Math.LN2, 1);
  expect(throughput.gain).toBeCloseTo(-Math.LN2, 1);
  expect([speed, throughput].map(isClearEffect)).toEqual([true, true]);
});

test.each([
  ["no effect", 100, [100, 100], 1],
  ["trial nodes that were slow anyway", [300, 300, 100, 100, 100], [300, 100], 1],
  ["a gain that exceeds the usual level on slow nodes", [900, 900, 100, 100, 100], [90, 100], 0.1],
  ["a drift that meets all nodes", 100, [80, 80], 1],
])("%s", (_, before, levels, ratio) => {
  const { speed } = effectsOf(
    [SPEED],
    caseOf(before, 8, () => levels),
  );
  expect(speed.candidate / speed.current).toBeCloseTo(ratio, 1);
  expect(isClearEffect(speed)).toBe(ratio !== 1);
});

test.each([
  ["ends with the lease is the candidate's doing", 100, -1],
  ["outlasts the lease is a change of the conditions", 200, 1],
])("harm to the other nodes that %s", (_, afterMs, sign) => {
  const after = roundsOf(6, () => [afterMs, afterMs]);
  const given = caseOf(100, 8, () => [150, 200], { after });
  expect(Math.sign(effectsOf([SPEED], given).speed.gain)).toBe(sign);
});

test("a metric that was 0 before keeps its measured level", () => {
  const stale = { id: "stale", goal: STUDY.constraints[0] };
  const effects = effectsOf(
    [stale],
    caseOf(100, 8, () => [{ ms: 100, stale: 0.2 }, 100]),
  );
  expect([effects.stale.current, Math.sign(effects.stale.gain)]).toEqual([0, -1]);
  expect(effects.stale.candidate).toBeCloseTo(0.2);
});

test("the judge's effect on the whole cluster replaces only that of the trial's own interest", () => {
  const given = caseOf(100, 8, () => [50, 100]);
  const effects = effectsOf([SPEED, THROUGHPUT], given, {
    interest: SPEED,
    total: { gain: -Math.LN2, error: 0.1 },
  });
  expect([levelsOf(effects.speed), levelsOf(effects.throughput)]).toEqual([
    [100, 200],
    [80, 80],
  ]);
});

test.each([
  [0.3, 0.05, true],
  [-0.3, 0.05, true],
  [0.3, 0.2, false],
  [0.02, 0.001, false],
  [3, null, false],
])("a gain of %f with an error of %s is clear: %s", (gain, error, isClear) => {
  expect(isClearEffect({ gain, error })).toBe(isClear);
});

test.each([
  ["is pooled with an unclear effect", 100, { gain: -0.02, error: 0.005 }, true],
  ["gives way to a clear one", 80, { gain: 0.21, error: 0.005 }, false],
  ["gives way to a measurement that rules it out", 100, { gain: -0.3, error: 0.05 }, false],
])("what earlier trials suggest %s", (_, level, prior, isPooled) => {
  const given = caseOf(100, 8, () => [level, 100]);
  const [alone, informed] = [given, { ...given, priorFor: () => prior }].map(
    (one) => effectsOf([SPEED], one).speed,
  );
  expect(informed.gain < alone.gain).toBe(isPooled);
});
