// @module-tag slow

import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { createServingView } from "../view/serving-view.ts";
import { nextStep, releaseOutcome } from "./release-outcome.ts";
import { ReleaseScene } from "./release-topic.tsx";

function open(seed: number) {
  const run = new Run(optionsFor("serving", seed, {}));
  const view = createServingView();
  const after = (seconds: number, ...actions) => {
    for (const action of actions) giveInput(run.world, { target: "network", ...action });
    run.advance(run.world.nowUs + seconds * 1_000_000, Number.POSITIVE_INFINITY);
    const { release, settings, history } = view.render(run, {}, {}).data;
    const scene = createElement(ReleaseScene, {
      ...settings,
      release,
      answersPerSecond: 60,
      failedPerSecond: 0,
    });
    const drawn = renderToStaticMarkup(scene).replace(/(<[^>]*>)+/g, "|");
    return { release, history, drawn, step: nextStep(release), ...releaseOutcome(release, 60) };
  };
  return { run, after };
}

const BAD = { kind: "deploy_model", flaw: "bad" };

test.each([1, 2, 3])("a bad model that is deployed as early as possible is rolled back (seed %i)", (seed) => {
  const { run, after } = open(seed);
  while (after(0.2).release.stable === null) expect(run.world.nowUs).toBeLessThan(4_000_000);
  const { release, tone, text, step } = after(6, BAD);
  expect({ tone, step }).toEqual({ tone: "good", step: "skip_canary" });
  expect(text).toMatch(/^The bad model v\d+ was rolled back after \d\.\d s: .* got only 25%/);
  const half = { ...release, subject: { ...release.subject, percents: [50] } };
  expect(releaseOutcome(half, 60).text).toMatch(/It got 50% of the requests.$/);
  expect(release.subject.measured.canary.error).toBeGreaterThan(release.subject.measured.stable.error + 0.3);
  expect(release.peakError).toBeLessThan(0.65);
});

test("a deployment that the Raft log has not committed is told as waiting, and is not offered again", () => {
  const { after } = open(4);
  after(4);
  const waiting = after(0.001, BAD);
  expect(waiting).toMatchObject({
    step: "queued",
    text: "Your bad model waits for its turn in the Raft log.",
  });
  expect(after(0.3).step).toBe("wait");
});

test("without a canary the same model reaches every user, and that is no good outcome", () => {
  const { after } = open(4);
  const calm = after(5).release;
  expect(releaseOutcome(calm, 1000, { succeeded: 550, failed: 450 })).toEqual({
    tone: "bad",
    text: "45% of the requests fail: 450 of 1000 in the last second.",
  });
  expect(releaseOutcome(calm, 1000, { succeeded: 1000, failed: 0 }).tone).toBe("neutral");
  const withCanary = after(3, BAD).release.peakError;
  const { release, tone, text, step } = after(3, BAD, { kind: "promote_model" });
  expect({ tone, step }).toEqual({ tone: "bad", step: "roll_back" });
  expect(text).toMatch(/^Without a canary analysis the bad model/);
  expect(release.peakError).toBeGreaterThan(withCanary + 0.25);
});

test.each([1, 42])(
  "a bad model without a canary keeps all requests for its bake time, and later all tell its share (seed %i)",
  (seed) => {
    const { after } = open(seed);
    after(4);
    after(3, BAD);
    let shown = after(0.5, BAD, { kind: "promote_model" });
    for (let second = 0; second < 5; second++) {
      expect([shown.release.canary, shown.release.subject.percents]).toEqual([null, [100]]);
      expect(shown.text).toContain("gets the full traffic");
      expect(shown.drawn).toMatch(/\|100% of requests\|.*\|bad model on 100%\|/);
      shown = after(second < 4 ? 1 : 0.1);
    }
    for (let tries = 0; shown.release.canary === null && tries < 30; tries++) shown = after(0.1);
    expect(shown.release.subject).toMatchObject({ status: "stable", percents: [100, 75] });
    expect(shown.text).toMatch(/got the full traffic, .* It now gets 75%, beside the canary v\d+\.$/);
    expect(shown.drawn).toMatch(/\|75% of requests\|.*\|bad model on 100%, then 75%\|/);
    expect(after(6).release.subject).toMatchObject({ status: "archived", percents: [100, 75] });
  },
);

test("the charts by track show that a slow canary is slow, and the stable version is not", () => {
  const { after } = open(4);
  after(5);
  const { p95Ms } = after(4, { kind: "deploy_model", flaw: "slow" }).history;
  expect(Math.max(...p95Ms.Canary)).toBeGreaterThan(200);
  expect(Math.max(...p95Ms.Stable.slice(0, 5))).toBeLessThan(200);
});

test("a change of the split during a canary shows in the sentence, the picture and the chart", () => {
  const { after } = open(4);
  after(5);
  after(0.1, { kind: "set_inference_load", requests: 0 });
  after(0.5, BAD);
  const { text, drawn } = after(0.5, { kind: "set_canary_split", percent: 40 });
  expect(text).toContain("is the canary, with 40% of the requests");
  expect(drawn).toMatch(/\|40% of requests\|.*\|bad model on 25%, then 40%\|/);
  const { release } = after(1, { kind: "promote_model" });
  expect(release.subject.percents).toEqual([25, 40, 100]);
});

test("with all nodes down, the versions are unknown, and the agents are not said to be training", () => {
  const { run, after } = open(4);
  expect(after(5).release.isUnknown).toBe(false);
  const crashes = run.world.nodes.map(({ name }) => ({ kind: "crash_node", target: name }));
  expect(after(1, ...crashes)).toMatchObject({
    release: { isUnknown: true },
    text: "No node is running, so no model answers.",
  });
});
