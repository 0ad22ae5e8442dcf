import { expect, test } from "vitest";
import { NO_TUNING, TUNING } from "../model/index.ts";
import { watchConditions } from "./coordinate.ts";
import { planLive } from "./search.ts";

const objective = { key: "ms", statistic: "mean", isMaximized: false, limit: null };
const specs = ["batch", "pool"].map((name) => ({ name, kind: "integer", min: 1, max: 9, initial: 1 }));
const variables = specs.map((spec) => ({ spec, definition: {} }));
const study = { id: "batch", variables, objective, target: 100, constraints: [], load: null, settleUs: 0 };
const AGREED = { batch: 1, pool: 1 };

const lossOf = (mean) => ({ count: 16, mean, squares: 16 });
const trialOf = (fields) => ({
  ...{ source: "live", purpose: "search", study: "batch", epoch: 0, basis: {}, proposal: null },
  ...{ changes: [{ variable: "batch", value: 2 }], nodes: [1, 2, 3], startedUs: 1, endedUs: 9_000_000 },
  ...fields,
});

/** The current values have taken `currentMs`, and a batch of 2 took 50 ms in its trials. */
function viewOf(currentMs, trials, harms = []) {
  const observations = [
    { values: AGREED, loss: lossOf(currentMs) },
    { values: { ...AGREED, batch: 2 }, loss: lossOf(50), verdict: "no_gain" },
  ];
  const studies = { batch: { epoch: 0, sinceUs: 0, load: null, observations } };
  return {
    variables: Object.fromEntries(
      specs.map((spec) => [spec.name, { spec, value: 1, version: 1, isFrozen: false, history: [] }]),
    ),
    [TUNING]: { ...NO_TUNING, trials, studies, harms },
  };
}

test("a value that did not win is tried again once the current one does worse, three times at most", () => {
  const next = (currentMs, tries, harms?) => {
    const view = viewOf(currentMs, Array(tries).fill(trialOf({ verdict: "no_gain" })), harms);
    return planLive({ view }, study, [])?.tryValues;
  };
  const again = { batch: 2, pool: 1 };
  expect([next(60, 1), next(60, 2)]).toEqual([again, again]);
  expect(next(60, 3)).not.toEqual(again);
  expect(next(51, 1)).not.toEqual(again);
  expect(next(60, 1, [{ values: { batch: 2 }, under: {} }])).not.toEqual(again);
});

test("a new level drops the evidence, unless a candidate is clearly ahead or waits to be proposed", () => {
  const windows = [199, 200, 201].map((ms) => ({ values: { ms }, point: AGREED, changedUs: {}, startUs: 0 }));
  const heard = [1, 2, 3].map((node) => ({ node, windows }));
  const causeWith = (trial) =>
    watchConditions(
      { systemTimeUs: () => 1e7 },
      { goals: [objective] },
      { view: viewOf(60, [trial]), study, heard },
    )?.cause;
  expect(causeWith(trialOf({ verdict: null, pooled: { gain: 0.05, margin: 0.1 } }))).toBe("level");
  expect(causeWith(trialOf({ verdict: null, pooled: { gain: 0.15, margin: 0.1 } }))).toBeUndefined();
  expect(causeWith(trialOf({ verdict: "better", pooled: { gain: 0.15, margin: 0.1 } }))).toBeUndefined();
});
