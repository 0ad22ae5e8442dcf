// A team of any size fits into its picture, and no two texts overlap.

import { expect, test } from "vitest";
import { middleOf, placeRows, READABLE_HEIGHT, withRoomForText } from "./agent-rows.tsx";

test.each([1, 10, 30, 200])("%i rows fit, and the selected one is readable", (count) => {
  const indexes = [...Array(count).keys()];
  const selected = Math.floor(count / 2);
  const places = placeRows(
    indexes.map((index) => index === selected),
    28,
    320,
    56,
  );
  expect(places.at(-1).top + places.at(-1).height).toBeLessThan(348.001);
  expect(Math.min(...places.map(({ height }) => height))).toBeGreaterThan(1);
  expect(places[selected].height).toBeGreaterThanOrEqual(READABLE_HEIGHT);

  const texts = [...withRoomForText(places, [selected, ...indexes])].sort((a, b) => a - b);
  expect(texts).toContain(selected);
  expect(texts.length).toBeGreaterThanOrEqual(Math.min(count, 14));
  for (const [at, index] of texts.slice(1).entries())
    expect(middleOf(places[index]) - middleOf(places[texts[at]])).toBeGreaterThanOrEqual(14);
});
