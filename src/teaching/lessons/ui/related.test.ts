import { expect, test } from "vitest";
import { LESSONS } from "../../../catalog/lessons.ts";
import { relatedLessons } from "./related.ts";

const idsOf = (...given: [string, "partition" | null]) =>
  relatedLessons(LESSONS, ...given).map(({ id }) => id);

test("every lesson is offered in a run of its scenario", () => {
  for (const { id, run } of LESSONS) expect(idsOf(run.scenario, null)).toContain(id);
});

test("the scenario's lesson comes before those about the last intervention, and none comes twice", () => {
  expect(idsOf("bottleneck", "partition").slice(0, 2)).toEqual(["bottleneck", "two-halves"]);
  expect(idsOf("two-halves", "partition").filter((id) => id === "two-halves")).toHaveLength(1);
  expect(idsOf("million", null)).toEqual([]);
});
