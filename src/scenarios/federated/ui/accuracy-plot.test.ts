import { expect, it } from "vitest";
import { placeLabels } from "./accuracy-plot.tsx";

it.each([
  ["centres labels that have room", [50, 150], [50, 150]],
  ["keeps them inside the plot", [0, 200], [35, 165]],
  ["moves an older label aside", [100, 150], [74, 150]],
  ["drops one whose marker is under a newer label", [40, 140, 150], [40, 150]],
])("%s", (_, markers, centres) => {
  const marks = markers.map((x) => ({ x, label: "2 poisoned" }));
  expect(placeLabels(marks, 0, 200).map(({ x }) => x)).toEqual(centres);
});
