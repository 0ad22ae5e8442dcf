// @module-tag slow
// One bad model is released twice. The course's question about a smaller canary relies on this run.
import { renderToStaticMarkup } from "react-dom/server";
import { beforeAll, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { manifest } from "../manifest.ts";
import { readRegistry } from "../readings.ts";
import { createReleaseReading } from "../view/release.ts";
import { AnswersOverTime } from "./release-timeline.tsx";

const at = (seconds, action) => ({
  atUs: Math.round(seconds * 1e6),
  action: { target: "network", ...action },
});
const canary = (seconds, percent) => [
  at(seconds - 0.001, { kind: "set_canary_split", percent }),
  at(seconds, { kind: "deploy_model", flaw: "bad" }),
];
const inputs = [
  // The agents stop training and their last model goes live, so that no release of theirs gets in between.
  at(4, { kind: "set_config", path: "agents.task_interval_ms", value: 60_000 }),
  at(4.5, { kind: "promote_model" }),
  ...canary(6, 10),
  ...canary(11, 2),
];
let run: Run;

beforeAll(() => {
  const parameters = { canaryPercent: 10, requestsPerSecond: 100, tuning: "off" };
  run = new Run({ ...optionsFor("serving", 1, parameters), inputs });
  run.advance(24_000_000, Number.POSITIVE_INFINITY);
}, 120_000);

function countWrong(fromS, untilS) {
  const seconds = run.samples
    .map(({ custom }) => featureSample(custom, manifest.id))
    .filter(({ windowEndS }) => Math.round(windowEndS) > fromS && Math.round(windowEndS) <= untilS);
  return Math.round(sumBy(seconds, (second) => second.canary.scored * (second.canary.error ?? 0)));
}

test("a canary with a fifth of the requests gives about as many wrong answers", () => {
  const ratio = countWrong(11, 24) / countWrong(6, 11);
  expect(ratio).toBeGreaterThan(0.5);
  expect(ratio).toBeLessThan(2);
});

test.each([952, 356])("the timeline counts the wrong answers of each canary at %i px", (width) => {
  const release = createReleaseReading()(run, readRegistry(run.world.nodes));
  const markup = renderToStaticMarkup(
    <AnswersOverTime {...{ release, width }} at={{ x: 0, y: 0 }} height={132} isNarrow={width < 400} />,
  );
  const counts = [...markup.replace(/<[^>]*>/g, " ").matchAll(/(\d+)\s+wrong/g)];
  expect(counts.map(([, count]) => Number(count))).toEqual([countWrong(6, 11), countWrong(11, 24)]);
});
