// @module-tag slow

import { expect, test } from "vitest";
import { exportRun } from "#analysis/exports/exports.ts";
import { Run } from "#analysis/run/run.ts";
import { loadFolderFormat } from "#catalog/load-format.ts";
import { checkSpace, pointAt, SAMPLERS, search } from "#ml/samplers/index.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { studyOf } from "./index.ts";

const format = await loadFolderFormat("trials-csv");

const auto = SAMPLERS.find(({ id }) => id === "auto");
const SPACE = [
  { name: "rate", type: "float", low: 0, high: 0.3, step: 0.1 },
  { name: "fast", type: "choice", choices: [true, false] },
  { name: "batch", type: "int", low: 16, high: 70, step: 16, when: { fast: [true] } },
] as const;

test("a step gives exactly the grid, each value equally often", () => {
  const points = Array.from({ length: 8 }, (_, i) => pointAt(SPACE, [(i + 0.5) / 8, 0, (i + 0.5) / 8]));
  expect(points.map(({ rate }) => rate)).toEqual([0, 0, 0.1, 0.1, 0.2, 0.2, 0.3, 0.3]);
  expect(points.map(({ batch }) => batch)).toEqual([16, 16, 32, 32, 48, 48, 64, 64]);
});

test.each([
  [{ step: 0 }, "needs step > 0"],
  [{ step: 1, log: true }, "both a step and a log scale"],
  [{ step: 0.5, type: "int" }, "an integer step"],
  [{ type: "integer" }, 'needs the type "float", "int" or "choice"'],
])("%j is refused", (change, reason) => {
  expect(() => checkSpace([{ name: "x", type: "float", low: 1, high: 9, ...change }])).toThrow(reason);
});

test("auto finds the best point of a stepped, conditional space", () => {
  const value = ({ rate, batch = 0 }) => Math.abs(rate - 0.2) + Math.abs(batch - 48) / 100;
  expect(search({ id: "grid", space: SPACE, optimum: 0, value }, auto, 20, 1).best).toEqual({
    rate: 0.2,
    fast: true,
    batch: 48,
  });
});

test("auto converges on a curved valley that it was not developed on", () => {
  const space = ["x", "y"].map((name) => ({ name, type: "float", low: -10, high: 10 }));
  const booth = ({ x, y }) => (x + 2 * y - 7) ** 2 + (2 * x + y - 5) ** 2;
  expect(search({ id: "booth", space, optimum: 0, value: booth }, auto, 50, 1).regret.at(-1)).toBeLessThan(
    1e-4,
  );
});

test("trials export with the columns of Optuna's trials_dataframe", () => {
  const scenario = studyOf({
    id: "p",
    space: SPACE,
    direction: "maximize",
    optimum: undefined,
    value: () => 3,
  });
  const run = new Run({
    scenario,
    seed: 1,
    parameters: { sampler: "random", trials: 9, workers: 2 },
    resources: {},
  });
  run.advance(1_000_000, Number.POSITIVE_INFINITY);
  const lines = exportRun(run, format).value.text.trim().split("\r\n");
  expect(lines[0]).toBe(
    "number,value,datetime_start,datetime_complete,duration,params_batch,params_fast,params_rate,state",
  );
  expect(lines[1]).toMatch(
    /^0,3,(1970-01-01 00:00:00\.\d{6},){2}0 days 00:00:00\.\d{6},(\d+,True|,False),[\d.]+,COMPLETE$/,
  );
  expect(lines.at(-1)).toMatch(/^\d+,,1970[^,]*,,,.*,RUNNING$/);
  expect(exportRun(openRun("rate-limiting", 1), format)).toMatchObject({
    error: expect.stringContaining("no study"),
  });
});
