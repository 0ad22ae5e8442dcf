// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { openFigure } from "../../../../dev/testkit/figure-run.ts";
import { textsOf } from "../../../../dev/testkit/picture-texts.tsx";
import { lettersLesson } from "../lessons/letters.ts";
import { X } from "../lessons/letters-setup.ts";
import { relationOf } from "./order.ts";

test("skew reverses the stamps of two messages and changes no vector clock", async () => {
  const figure = await openFigure({ scenario: "letters", seed: 1, startUs: 200_000 });
  const before = figure.read();
  expect(before.outcome.text).toMatch(/^The clocks agree/);
  const after = await figure.press(100_000);
  expect(after.outcome.text).toMatch(/2 of 4 messages arrived before they were sent/);
  expect(textsOf(after)).toEqual(
    expect.arrayContaining(["−80 ms", "−30 ms", "clock 50 ms behind", "all 4 in order"]),
  );
  const vectorsOf = ({ assigns }) => assigns.data.events.map(({ vector }) => vector);
  expect(vectorsOf(after)).toEqual(vectorsOf(before));
  expect((await figure.press(100_000)).outcome).toEqual(before.outcome);
});

test("the picture finds the same concurrent events as the lesson's causal log", async () => {
  const { scenario, seed, inputs, fromUs: startUs } = lettersLesson.run;
  const { events } = (await openFigure({ scenario, seed, inputs, startUs })).read().assigns.data;
  const chosen = events.find(({ id }) => id === X);
  const concurrent = events.filter((event) => relationOf(event, chosen) === "concurrent").map(({ id }) => id);
  expect({ is: concurrent }).toEqual(lettersLesson.figures.concurrent.band);
});
