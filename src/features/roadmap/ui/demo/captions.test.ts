// The demo's captions report the run: on the landing preset, with a labelled digit, a crash, and a lost majority.

import { expect, test } from "vitest";
import { Run } from "../../../../analysis/run/run.ts";
import { optionsFor } from "../../../../dev/testkit/sim/open-run.ts";
import { createView, loadView, loadViewExtensions } from "../../../../host/views/index.ts";
import { LANDING_RUN } from "../../../../web/state/session-address.ts";
import { captionOf } from "./captions.ts";
import { STEPS } from "./steps.ts";

async function open(inputs) {
  const options = optionsFor(LANDING_RUN.scenario, LANDING_RUN.seed, LANDING_RUN.parameters);
  await loadView("overview");
  await loadViewExtensions({ scenario: LANDING_RUN.scenario, features: options.scenario.features });
  const run = new Run({ ...options, inputs });
  const view = createView("overview");
  return (nowUs) => {
    run.advance(nowUs, Number.POSITIVE_INFINITY);
    const crash = inputs.find(({ action }) => action.kind === "crash_node");
    return { overview: view.render(run, { playing: false }, {}), nowUs, crash };
  };
}

const crashAt = (atUs, target) => ({ atUs, action: { kind: "crash_node", target } });

test("the steps last three minutes", () => {
  expect(STEPS.reduce((sum, { seconds }) => sum + seconds, 0)).toBe(180);
});

test("each caption has the figures of its moment, and none claims a service that has stopped", async () => {
  const request = JSON.stringify((await open([]))(600_000).overview.prediction.inputs.examples[0].values);
  const at = await open([
    { atUs: 600_000, action: { kind: "watch_prediction", target: "network", request } },
    { atUs: 4_100_000, action: { kind: "label_example", target: "network", request, label: "7" } },
    crashAt(5_000_000, "n2"),
    ...["n1", "n3", "n4", "n5"].map((node) => crashAt(9_000_000, node)),
  ]);
  expect(captionOf("learn", at(700_000))).toContain("No model answers yet.");
  const learnt = at(4_000_000);
  const { result, servedBy } = learnt.overview.prediction.watched.answer;
  expect(captionOf("learn", learnt)).toContain(`model v${servedBy.version} reads it as ${result}`);
  expect(captionOf("learn", learnt)).toContain(`${Math.round(100 * learnt.overview.data.figures.accuracy)}%`);
  expect(captionOf("label", at(4_900_000))).toContain("train on the drawing as a 7");
  expect(captionOf("rewind", at(4_900_000))).toContain("before n2 crashes, with 10 of 10 agents");
  const recovered = at(8_900_000);
  expect(captionOf("crash", recovered)).toMatch(/n2,? crashed.*Predictions keep coming: [1-9]/);
  expect(captionOf("rewind", recovered)).toMatch(/^Rewinding/);
  expect(captionOf("crash", at(10_000_000))).toContain("No predictions are being answered.");
});
