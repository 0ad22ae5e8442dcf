// @vitest-environment happy-dom
// @module-tag slow
// The three protocols work without faults and fail with them, and the diagram follows the run.

import { expect, test } from "vitest";
import { scriptOf } from "#beam/world/fault-script.ts";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { stepThrough } from "#testing/testkit/message-steps.ts";
import { textsOf } from "#testing/testkit/picture-texts.tsx";

test.each([
  ["lost-reply", /has charged 240/, "done (to the shop, lost)"],
  ["partial-broadcast", /known to n2, but not to n3 and n4/, "seat 7 is sold (to n4, lost)"],
  [
    "stale-primary",
    /^Cut off and replaced.* seat 9 is free.*refused a second sale/,
    "seat 9 is free (wrong)",
  ],
])("%s fails only with its fault, and is stepped through in full", async (scenario, sentence, label) => {
  const figure = await openFigure({ scenario, endUs: 700_000 });
  expect(figure.seek(700_000).outcome.tone).toBe("good");
  await figure.press(0);
  const stops = await stepThrough(figure);
  expect(stops.at(-1).outcome).toEqual({ tone: "bad", text: expect.stringMatching(sentence) });
  expect(textsOf(stops.at(-1))).toContain(label);
  const events = figure
    .simulation()
    .domain.since(0)
    .filter(({ name }) => name.startsWith("participant."));
  expect(stops.map(({ run }) => run.nowUs)).toEqual(expect.arrayContaining(events.map(({ atUs }) => atUs)));
  expect((await figure.press()).outcome.tone).toBe("good");
});

test("a message to a paused node is late, not lost", async () => {
  const figure = await openFigure({
    scenario: "lost-reply",
    inputs: scriptOf("at 90 ms: pause n2 for 80 ms"),
  });
  expect(figure.seek(150_000).assigns.data.messages).toMatchObject([{ fate: "under way" }]);
  expect(figure.seek(180_000).assigns.data.messages[0]).toMatchObject({
    fate: "delivered",
    arrivesUs: 170_000,
  });
});
