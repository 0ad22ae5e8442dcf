import { expect, test } from "vitest";
import { placeMarkNotes } from "./incident-timeline.tsx";

const placesAt = (...shares) => placeMarkNotes(shares.map((share) => [share, share]));

test("each change is labelled in a space of its own, and one without room is not", () => {
  expect(placesAt(0.55, 0.75)).toEqual([
    ["before", 0, 0.55],
    ["after", 0.75, 1],
  ]);
  expect(placesAt(0.1, 0.9)).toEqual([["after", 0.1, 0.9], undefined]);
  expect(placesAt(0.4, 0.45, 0.5)).toEqual([["before", 0, 0.4], undefined, ["after", 0.5, 1]]);
});
