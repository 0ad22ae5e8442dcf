// @vitest-environment happy-dom
// A vote of a user's own agents, on Decisions and Tuning.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { topicOf } from "#dashboard/pages/decisions/ui/proposals/proposals-page.tsx";
import { createProposalsView } from "#dashboard/pages/decisions/view/proposals/proposals-view.ts";
import { createTuningView } from "#dashboard/pages/tuning/view/tuning-view.ts";
import { textsOf } from "#testing/testkit/picture-texts.tsx";
import { settingsOf } from "./options.ts";
import { loadCode } from "./user-code/load.ts";

test("a vote by the agents' own code is told with their reasons, and without trials or training", () => {
  const traders = loadCode({
    fileName: "traders.ts",
    text: readFileSync("examples/agents/traders.ts", "utf8"),
  });
  const run = new Run({ ...settingsOf(traders, { faults: "at 2 s: propose tax = 0.5" }), isLean: false });
  run.advance(3_000_000, Number.POSITIVE_INFINITY);
  const assigns = createProposalsView().render(run, { playing: false }, {});
  const topic = topicOf({ assigns, params: {}, run: { nowUs: run.world.nowUs } });
  const texts = textsOf(topic);
  const { voters, reasons, search } = assigns.data.shown;
  expect(topic.outcome.text).toMatch(/^Changing tax from 0 to 0.5 was (accepted|rejected): \d+ of 10/);
  expect(texts).toContain("Proposed by you");
  for (const { agent, decision } of voters) {
    expect(Number(reasons[agent].match(/\d+/)[0]) <= 5).toBe(decision === "accept");
    expect(texts.join("\n")).toContain(reasons[agent]);
  }
  expect(topic.action.label).toMatch(/^Propose tax = /);
  expect([topic.outcome.text, ...texts].join(" ")).not.toMatch(/measur|loss|train|trial/i);
  expect(search).toBeNull();
  expect(createTuningView().render(run, { playing: false }, {}).data).toMatchObject({
    tuner: "own team",
    trials: [],
    evidence: null,
  });
});
