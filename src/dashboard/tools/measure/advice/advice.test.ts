// The store and the plots of Find good values, on a made-up service that loses requests outside the sizes 20 to 60.
// @vitest-environment happy-dom

import { expect, test, vi } from "vitest";
import { answerSearch } from "#analysis/experiments/search-answer.ts";
import { listGrid } from "#analysis/experiments/search-grid.ts";
import { advisedRun, planSearch } from "#analysis/experiments/search-plan.ts";
import { ok } from "#beam/base/index.ts";
import { saveMeasurement } from "../../../state/saved/measurements.ts";
import { adviceStore, startSearch, stopSearch } from "./advice-store.ts";
import { plotOf, plottedTrials } from "./plot-data.ts";

const pool = vi.hoisted(() => ({ run: vi.fn(), rest: vi.fn() }));
vi.mock("../sweep/sweep-store.ts", () => ({ openPool: () => pool }));
vi.mock("../../../state/saved/measurements.ts", () => ({ saveMeasurement: vi.fn() }));

const domain = { current: 3, min: 0, max: 100, isWhole: true, isLog: false };
const size = { kind: "variable", name: "size", ...domain, grid: listGrid(domain), suggested: [] };
const run = { scenario: "s", parameters: { tuning: "off" }, defects: [], inputs: [], untilUs: 9e6 };
const plan = planSearch(
  { variables: [size], surge: null, hasTuningSwitch: true },
  { ...run, seed: 1, comparisonSeeds: 1, hasPlan: true },
).value;

async function reply({ parameters: { ranges = "size:3" }, untilUs }) {
  const value = Number(ranges.split(":")[1]);
  const bad = value < 20 || value > 60 ? 900 : 0;
  const score = { bad, good: 1_000 - bad, total: 1_000, errorBudget: 50, levels: [], plan: [] };
  return ok({
    reachedUs: untilUs,
    events: 1,
    results: [],
    score,
    violation: null,
    lost: [],
    missedInputs: [],
  });
}

test("the plot shades the range that the advised run tunes within, and a dot stands for its run", async () => {
  pool.run.mockImplementation(reply);
  expect(await startSearch(plan, "key", "#/run/s")).toBe(true);
  const answer = answerSearch(plan, adviceStore.getState().search.state);
  const [{ start, min, max }] = answer.advice.ranges;
  const trials = plottedTrials(answer, 0);
  const plot = plotOf({ answer, at: 0, trials, figure: "bad", widthPx: 600, selected: null });
  expect(plot.columns).toMatchObject([{ from: min / 100, to: max / 100 }]);
  expect(plot.dots.map(({ id }) => trials[id].run.values[0] / 100)).toEqual(plot.dots.map(({ x }) => x));
  expect(advisedRun(plan, answer.advice, 1).parameters).toEqual({
    tuning: "on",
    ranges: `size:${start}:${min}..${max}`,
  });
});

test("Stop keeps the finished trials, and frees the workers", async () => {
  let started = 0;
  pool.rest.mockClear();
  pool.run.mockImplementation((order) => (++started <= 3 ? reply(order) : new Promise(() => undefined)));
  const isDone = startSearch(plan, "key", "#/run/s");
  await vi.waitFor(() => expect(adviceStore.getState().search.state.runs).toHaveLength(3));
  const wouldWarn = () => !dispatchEvent(new Event("beforeunload", { cancelable: true }));
  expect(wouldWarn()).toBe(true);
  stopSearch();
  expect(wouldWarn()).toBe(false);
  expect(saveMeasurement).toHaveBeenLastCalledWith(
    expect.objectContaining({ kind: "search", data: adviceStore.getState().search }),
  );
  expect(adviceStore.getState().search).toMatchObject({ status: "stopped", state: { runs: { length: 3 } } });
  expect(await isDone).toBe(false);
  expect(pool.rest).toHaveBeenCalledOnce();
});
