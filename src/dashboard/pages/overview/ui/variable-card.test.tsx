// @vitest-environment happy-dom

import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { readVariableTrack } from "../view/variable-track.ts";
import { VariableCard } from "./variable-card.tsx";

async function drawCard(ranges: string, change = {}): Promise<Element> {
  const preset = { ...DEFAULT_SCENARIO.preset, nodes: 3, agentsPerNode: 1, tuning: "off", ranges };
  const figure = await openFigure({ scenario: "platform", page: "overview", preset, startUs: 1_500_000 });
  const track = readVariableTrack(figure.simulation(), { variable: "inference_batch_size" });
  const holder = document.createElement("div");
  holder.innerHTML = renderToStaticMarkup(
    <VariableCard track={{ ...track, ...change }} rules={undefined} push={() => 0} />,
  );
  return holder;
}

test("the track shades the agents' range from one end to the other, and nothing without a range", {
  timeout: 60_000,
}, async () => {
  const card = await drawCard("inference_batch_size:12:4..24");
  const { left, right } = card.querySelector<HTMLElement>(".range-shade").style;
  const marks = [...card.querySelectorAll<HTMLElement>('[data-kind="end"]')];
  expect(marks.map((mark) => mark.querySelector("b").textContent)).toEqual(["4", "24"]);
  expect(marks.map(({ style }) => Number(style.getPropertyValue("--share")))).toEqual([
    expect.closeTo(Number.parseFloat(left) / 100),
    expect.closeTo(1 - Number.parseFloat(right) / 100),
  ]);
  expect((await drawCard("")).querySelector(".range-shade")).toBeNull();
});

test("a frozen value is labelled as such", { timeout: 60_000 }, async () => {
  const readLabel = (card) =>
    card.querySelector('[data-kind="current"] span:not(.visually-hidden)')?.textContent;
  expect(readLabel(await drawCard("", { isFrozen: true }))).toBe("frozen");
  expect(readLabel(await drawCard(""))).toBeUndefined();
});
