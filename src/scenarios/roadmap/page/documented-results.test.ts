// The README and the guide quote the scorecard. Their figures must be those that the page has recorded.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { MetricId } from "../index.ts";
import { RECORDED } from "./ui/recorded.ts";
import { describeTarget, formatMetric, METRIC_TITLES, SCORECARD, STEP_TITLES } from "./ui/wording.ts";

/** The cells of each row of the table whose header begins with `firstColumn`. */
function readTable(file: string, firstColumn: string): string[][] {
  const table = readFileSync(file, "utf8")
    .split("\n\n")
    .find((block) => block.startsWith(`| ${firstColumn} |`));
  return (table?.trim().split("\n") ?? []).slice(2).map((row) => row.slice(2, -2).split(" | "));
}

const listValues = (id: MetricId): string[] =>
  RECORDED.metrics[id].cells.map(({ value }) => formatMetric(id, value));

test("the README gives each debt's result and target", () => {
  const debts = [
    ["registry", "backend_delegation"],
    ["supervision", "supervision_coverage"],
    ["calls", "call_reduction"],
  ] as const;
  expect(readTable("README.md", "debt")).toEqual(
    debts.map(([step, id]) => [
      STEP_TITLES[step][0],
      METRIC_TITLES[id][0],
      listValues(id)[0],
      listValues(id).at(-1),
      describeTarget(id, RECORDED.metrics[id]),
    ]),
  );
});

test("the guide has the whole scorecard", () => {
  expect(readTable("docs/roadmap.md", "metric")).toEqual(
    SCORECARD.map((id) => [
      METRIC_TITLES[id][0],
      describeTarget(id, RECORDED.metrics[id]),
      ...listValues(id),
    ]),
  );
});
