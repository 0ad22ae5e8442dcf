import { expect, test } from "vitest";
import { newMemory } from "../memory/index.ts";
import { NO_TUNING, TUNING } from "../model/index.ts";
import { caseOf, STUDY } from "../testkit/index.ts";
import { clusterPlan } from "./cluster-plan.ts";
import { withoutFailedRepair, withoutLocalGain } from "./cluster-trials.ts";

const S = 1_000_000;
const spec = { name: "size", type: "integer", initial: 60, min: 0, max: 100 };
const study = { ...STUDY, variables: [{ spec, definition: {} }] };
const OUTAGE = {
  ...newMemory({ size: 60 }),
  misses: { slos: ["answered"], isSevere: true },
  missedUs: 95 * S,
  load: 80,
};
const RISE = { rise: { from: 40, atUs: 85 * S } };
const WIN = { clusterWin: { values: { size: 60 }, load: 80, atUs: 50 * S } };
const MET = { misses: { slos: [], isSevere: false } };
const FAILED = {
  study: "size",
  purpose: "search",
  verdict: "no_gain",
  rounds: 3,
  endedUs: 98 * S,
  basis: {},
  endedInOutage: true,
  changes: [{ variable: "size", value: 10 }],
};

test.each([
  ["trials on some nodes come first", RISE, [], undefined],
  ["a lesser miss is left to them", RISE, [{ ...FAILED, endedInOutage: undefined }], undefined],
  ["an overload that they have not ended is tried on all nodes", RISE, [FAILED], { size: 40 }],
  ["but not while its queues still fill", { ...RISE, missedUs: 97 * S }, [FAILED], "rest"],
  ["nor while they fill again after a change", { ...RISE, changedUs: 96 * S }, [FAILED], "rest"],
  ["a rollback gets its chance first", RISE, [{ ...FAILED, purpose: "holdback" }], undefined],
  [
    "unless no candidate follows it",
    { ...RISE, baseline: {} },
    [{ ...FAILED, purpose: "holdback", endedUs: 96 * S }],
    { size: 40 },
  ],
  ["an unexplained outage gets time to pass", {}, [FAILED], "rest"],
  ["an old rise explains nothing", { rise: { from: 40, atUs: 10 * S } }, [FAILED], "rest"],
  ["one that lasts is tried on all nodes", { missedUs: 80 * S }, [FAILED], { size: 40 }],
  [
    "an unconfirmed cure is repeated at once",
    {},
    [{ ...FAILED, isClusterWide: true, finding: { kind: "unconfirmed" } }],
    { size: 10 },
  ],
  ["the trials are limited", RISE, Array(8).fill({ ...FAILED, isClusterWide: true }), undefined],
  ["the search rests after a win", { ...WIN, ...MET }, [], "rest"],
  ["until the load changes", { ...WIN, ...MET, load: 40 }, [], undefined],
  ["or a severe miss lasts", { ...WIN, missedUs: 80 * S }, [], { size: 40 }],
])("%s", (_, remembered, trials, plan) => {
  const view = {
    variables: { size: { spec, value: 60, isFrozen: false } },
    [TUNING]: {
      ...NO_TUNING,
      trials,
      studies: { size: { observations: [{ values: { size: 60 }, excess: 0.9 }] } },
    },
  };
  expect(clusterPlan({ view, study, memory: { ...OUTAGE, ...remembered }, nowUs: 100 * S })).toEqual(plan);
});

const caseWith = (bad) =>
  caseOf({ bad: 40 }, 6, () => [
    { ms: 300, bad },
    { ms: 1_000, bad: 40 },
  ]);

test.each([
  ["stay in the outage does not win", 32, "better", false, "not_sure"],
  ["leave it wins", 10, "better", false, "better"],
  ["have inherited a surge's backlog wins", 32, "better", true, "better"],
  ["show nothing makes way", 40, null, false, "not_sure"],
])("a candidate whose nodes %s", (_, bad, verdict, isAtSurge, expected) => {
  const memory = { ...OUTAGE, misses: { ...OUTAGE.misses, followsLoad: isAtSurge } };
  expect(withoutLocalGain(caseWith(bad), { startedUs: 95 * S }, memory, { verdict }).verdict).toBe(expected);
});

test.each([
  ["grows with the others' is only ahead of them", (at) => 600 + 100 * at, "not_sure"],
  ["falls is a repair", (at) => 2_500 - 300 * at, "better"],
])("a partial repair whose latency %s", (_, msAt, verdict) => {
  const given = caseOf({ bad: 40 }, 6, (at) => [
    { ms: msAt(at), bad: 16 },
    { ms: 1_500, bad: 40 },
  ]);
  expect(withoutLocalGain(given, {}, OUTAGE, { verdict: "better" }).verdict).toBe(verdict);
});

test.each([
  [-0.3, "harmful"],
  [0.3, null],
])("the holdback of a repair that has left the outage, with a gain of %d", (gain, verdict) => {
  const memory = { ...OUTAGE, changedUs: 97 * S };
  expect(withoutFailedRepair(caseWith(40), { pooled: { gain } }, memory, { verdict: null }).verdict).toBe(
    verdict,
  );
});
