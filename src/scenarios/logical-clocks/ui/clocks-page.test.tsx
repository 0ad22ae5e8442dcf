// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { textsOf } from "#testing/testkit/picture-texts.tsx";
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

test("the picture finds the events that are concurrent with the send of n2, also on wrong clocks", async () => {
  const inputs = [
    { atUs: 450_000, action: { kind: "clock", target: "n2", offsetMs: 50 } },
    { atUs: 450_001, action: { kind: "clock", target: "n3", offsetMs: -50 } },
  ];
  const { events } = (await openFigure({ scenario: "letters", seed: 1, inputs, startUs: 590_000 })).read()
    .assigns.data;
  const chosen = events.find(({ id }) => id === "n2#22");
  const concurrent = events.filter((event) => relationOf(event, chosen) === "concurrent").map(({ id }) => id);
  expect(concurrent).toEqual(["n3#22", "n1#26", "n1#29"]);
});
