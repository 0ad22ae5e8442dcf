/** With the same settings and one bin for each value, the trees are scikit-learn's. `src/testing/bench/boosting/record.py` recorded its predictions. */

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { frameOf, NO_ROWS, numberColumn, rowsFrom, unsampled } from "#testing/testkit/boosting/frames.ts";
import { fitBoosting } from "./fit.ts";
import { predictBoostedRows } from "./predict.ts";

const recorded = JSON.parse(readFileSync(new URL("./scikit-learn.json", import.meta.url), "utf8"));

let state = 1;
function draw(bound: number): number {
  state = (state * 48_271) % 2_147_483_647;
  return state % bound;
}

const table = Array.from({ length: 1_200 }, () => {
  const [a = 0, b = 0, c = 0, d = 0, gap = 0, noise = 0] = [100, 40, 7, 50, 10, 1_000].map(draw);
  const signal = (a * c) / 100 + (gap < 2 ? 5 : b / 10) + noise / 300;
  return { values: [a, gap < 2 ? Number.NaN : b, c, d], signal };
});
const columns = [0, 1, 2, 3].map((at) => numberColumn(table.map(({ values }) => values[at] as number)));

it.each([
  ["regression", 0, (signal: number) => signal],
  ["binary", 2, (signal: number) => Number(signal > 7)],
  ["multiclass", 3, (signal: number) => Math.min(2, Math.floor(signal / 4))],
])("predicts what scikit-learn does for a %s target", (name, classes, targetOf) => {
  const y = table.map(({ signal }) => targetOf(signal));
  const frame = frameOf(columns, y, classes);
  const rows = rowsFrom(0, frame.rows);
  const settings = unsampled({ rounds: 15, depth: 3, minLeafRows: 25, l2: 1, learningRate: 0.2 });
  const model = fitBoosting(frame, rows, NO_ROWS, settings);
  const shown = rows.filter((row) => row % 40 === 0);
  expect([...predictBoostedRows(model, frame, shown)]).toEqual(
    recorded[name].map((value: number) => expect.closeTo(value, 5)),
  );
});
