import { expect, test } from "vitest";
import { greenForYearsMeasure } from "./green-for-years-measure.ts";
import { A_FEW_FAULTS } from "./green-for-years-setup.ts";

test("the seeds to the first failure are measured by one search, without shrinking", () => {
  const searches = [];
  const search = (order) => {
    searches.push(order);
    return { seeds: 7, found: null };
  };
  expect(greenForYearsMeasure.measure(undefined, search, ["tried"])).toEqual({ tried: 7 });
  expect(searches).toMatchObject([A_FEW_FAULTS]);
});
