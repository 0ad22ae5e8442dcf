// Shortened runs of the landing run against whole ones.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { loadCode } from "#api/user-code/load.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { LANDING_PRESET } from "#scenarios/platform/index.ts";
import { resourcesFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { loadSimd } from "#worker/load-simd.ts";
import { readBand } from "./band.ts";
import { planFixedRun } from "./band-runs.ts";
import { listPaintedValues } from "./band-search.ts";
import { readBandSubject } from "./band-subject.ts";
import { recordBandRun } from "./compute-band.ts";
import { openVariant } from "./open-variant.ts";
import { listPeriods, meetsObjectives, sliceJudgedSeconds } from "./periods.ts";
import { VariantRecorder } from "./recorder.ts";
import { varyRun } from "./variation.ts";

await loadSimd();

function open(plan: string, value: number, parameters = LANDING_PRESET, own = undefined) {
  const scenario = own ?? scenarioNamed("platform", parameters);
  const source = { scenario, resources: resourcesFor(scenario) };
  const subject = readBandSubject(source, parameters).value;
  const run = { scenario: scenario.id, seed: 8, parameters, inputs: scriptOf(plan, ALL_ACTIONS.specs) };
  const variant = varyRun(run, ...planFixedRun({ subject, run }, subject.factors[0], value, true).variations);
  const record = (untilS: number, changes = {}) => {
    const changed = { ...variant, ...changes };
    const recorder = new VariantRecorder(openVariant(source, changed).value, changed);
    recorder.advance(untilS);
    expect(recorder.problem).toBeUndefined();
    return recorder;
  };
  const judge = ({ seconds }) =>
    listPeriods(subject, run, seconds.length).map((one) =>
      meetsObjectives(subject, sliceJudgedSeconds(seconds, one)),
    );
  return { variant, record, judge };
}

const WHOLE = { isShortened: undefined };
const countExtrapolated = (seconds) => seconds.filter(({ isExtrapolated }) => isExtrapolated).length;

test.each([
  ["a crash", "crash n2 for 12 s"],
  ["a partition", "split into n1, n2, n3, n6 | n4, n5 for 12 s"],
  ["a slow node", "slow n3 by 4 for 12 s"],
  ["slow machines", "slow every machine by 2 for 12 s"],
])(
  "during and after %s, a shortened run has the verdicts of a whole one",
  { timeout: 600_000 },
  (_title, fault) => {
    const verdicts = [4, 12].flatMap((size) => {
      const { record, judge } = open(
        `at 2.4 s: generate 590 inference requests per second\nat 9.3 s: ${fault}`,
        size,
      );
      const [whole, shortened] = [record(30, WHOLE), record(30)];
      expect(countExtrapolated(shortened.seconds)).toBeGreaterThanOrEqual(8);
      expect(judge(shortened), `size ${size}`).toEqual(judge(whole));
      return judge(whole);
    });
    expect(new Set(verdicts)).toEqual(new Set([true, false]));
  },
);

test.each([
  ["a backlog that grows by chance", 4, "at 2.4 s: generate 660 inference requests per second", 8],
  ["a backlog that goes by chance", 6, "at 7.6 s: generate 850 inference requests per second", 9101],
  ["a change of the traffic pattern", 21, "", 9102],
])(
  "with %s, the band has the verdicts of the exact run",
  { timeout: 600_000 },
  (_title, size, plan, seed) => {
    const scenario = scenarioNamed("platform", LANDING_PRESET);
    const source = { scenario, resources: resourcesFor(scenario) };
    const subject = readBandSubject(source, LANDING_PRESET).value;
    const run = {
      scenario: scenario.id,
      seed,
      parameters: LANDING_PRESET,
      inputs: scriptOf(plan, ALL_ACTIONS.specs),
    };
    const [factor] = subject.factors;
    const question = { subject, run, variable: factor.name, chosen: null, untilS: plan === "" ? 15 : 25 };
    const record = (one) => ({ [one.id]: recordBandRun(source, question, one) });
    const [quick, exact] = [true, false].map((isQuick) =>
      record(planFixedRun(question, factor, size, isQuick)),
    );
    const [{ decidingRun }] = listPaintedValues(question, quick);
    const painted = { ...quick, ...(decidingRun && record(decidingRun)) };
    // In the first period the cluster starts, and with less training it answers its first request sooner.
    const judge = (records) => readBand(question, records).rows[0].works.slice(1);
    expect(judge(painted)).toEqual(judge(exact));
  },
);

test("the traffic follows its pattern, also after a surge has ended", { timeout: 600_000 }, () => {
  const plan = "at 30.5 s: generate 600 inference requests per second\nat 50.5 s: restore the inference load";
  const { seconds } = open(plan, 12).record(95);
  for (const [fromS, toS, rate] of [
    [10, 26, 40],
    [27, 30, 185],
    [32, 50, 600],
    [52, 68, 185],
    [70, 86, 40],
    [88, 95, 185],
  ]) {
    const mean = sumBy(seconds.slice(fromS, toS), ({ sent }) => sent) / (toS - fromS);
    expect(Math.abs(mean / rate - 1), `from ${fromS} s`).toBeLessThan(0.35);
  }
  expect(countExtrapolated(seconds)).toBeGreaterThan(55);
});

test("an input that comes while the run is followed gives the same seconds", { timeout: 600_000 }, () => {
  const { variant, record } = open("at 7 s: generate 900 inference requests per second", 4);
  const earlier = { inputs: variant.inputs.slice(0, -1) };
  const followed = record(7, earlier);
  expect(followed.seconds.at(-1).isExtrapolated).toBe(true);
  expect(followed.extend(variant)).toBe(true);
  followed.advance(14);
  expect(followed.seconds).toEqual(record(14).seconds);
  expect(record(8, earlier).extend(variant)).toBe(false);
});

test("nothing is extrapolated where the conditions can change without an input", { timeout: 600_000 }, () => {
  const service = loadCode({ fileName: "s.ts", text: readFileSync("examples/request-service.ts", "utf8") });
  const runs = [
    open("", 8, { nodes: 3, agentsPerNode: 1 }, service),
    open("", 8, { ...LANDING_PRESET, with: "security+serving" }),
    open("at 1.5 s: flap n1-n2 every 500 ms, 20 times", 8),
  ];
  for (const { record } of runs) expect(countExtrapolated(record(8).seconds)).toBe(0);
});
