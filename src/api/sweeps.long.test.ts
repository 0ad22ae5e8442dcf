// Sweeps on the platform: the landing preset under a surge, users' services, and the ways in which a value is held.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { measureScenario } from "./measure-scenario.ts";
import { scenarioOfElixir } from "./user-code/elixir/load-elixir.ts";
import { loadCode } from "./user-code/load.ts";

const code = (path: string) => ({ fileName: path.split("/").at(-1) ?? "", text: readFileSync(path, "utf8") });
const valuesOf = (points, id: string) =>
  points.map(({ metrics }) => metrics[id].values.map(({ value }) => value));

test("the landing preset under a surge does best with a batch size of 12", async () => {
  const { sweep } = await measureScenario(DEFAULT_SCENARIO.id, {
    parameters: DEFAULT_SCENARIO.preset,
    faults: "at 10 s: generate 1000 inference requests per second",
    until: "20s",
    seeds: 2,
    vary: { "serving.batch_size": [2, 4, 8, 12, 16, 24, 32] },
  });
  expect(valuesOf(sweep.points, "late_or_failed")).toEqual([
    [9_672, 9_527],
    [9_571, 9_428],
    [99, 23],
    [7, 9],
    [125, 125],
    [4_104, 3_976],
    [7_619, 7_500],
  ]);
  expect(valuesOf(sweep.agents, "late_or_failed")).toEqual([[1_513, 1_897]]);
  expect(sweep.points.flatMap(({ marked }) => marked)).toEqual([]);
  expect(sweep.answer).toContain("12 had the fewest late or failed requests on each: 7 and 9.");
}, 900_000);

test("the router breaks its constraint at 0.4, and at 0.52 the seeds disagree", async () => {
  const { sweep } = await measureScenario(loadCode(code("fixtures/tuning/router.ts")), {
    faults: "at 25 s: configure app.traffic = 3",
    until: "40s",
    seeds: 3,
    vary: { share: [0.4, 0.52, 0.65] },
  });
  expect(sweep.points.map(({ verdict }) => verdict)).toEqual(["no_seed", "some_seeds", "every_seed"]);
  // 0.52 is cheaper, but a value that misses the constraint on some seed is no candidate.
  expect(sweep.points.map(({ isBest }) => isBest)).toEqual([false, false, true]);
  expect(sweep.answer).toMatch(/^Of these values, only .* = 0\.65 met/);
  expect(sweep.detail).toMatch(/runs with 0\.52 missed [^;]* on some seeds/);
}, 900_000);

test("an Elixir service's variable is held at each value", async () => {
  const { sweep } = await measureScenario(await scenarioOfElixir(code("examples/request-service.ex")), {
    faults: ["at 2 s: configure app.traffic = 3", "at 3 s: configure app.workers = 8"],
    until: "6s",
    seeds: 1,
    vary: { workers: [2, 16] },
  });
  const [[starved], [ample]] = valuesOf(sweep.points, "late_or_failed");
  expect(starved).toBeGreaterThan(10 * (ample + 1));
  expect(sweep.points.flatMap(({ marked }) => marked)).toEqual([]);
  expect(sweep.detail).toContain("These runs leave out 1 change");
});

test("a variable without a setting stays fixed, although the user's agents propose other values", async () => {
  const { sweep } = await measureScenario(loadCode(code("examples/agents/traders.ts")), {
    until: "12s",
    seeds: 1,
    vary: { tax: [0, 0.9] },
  });
  expect(sweep.points.flatMap(({ marked }) => marked)).toEqual([]);
  // The only change at 0.9 is the one that sets it. Left alone, the agents raise the tax from 0.
  expect(valuesOf([...sweep.points, ...sweep.agents], "activated")).toEqual([[0], [1], [1]]);
});

test("a run is marked if the fixed value does not stay, or if an action is skipped", async () => {
  const { sweep } = await measureScenario("platform", {
    parameters: { nodes: 3, agentsPerNode: 1, taskEveryMs: 100, examplesPerTask: 16, trialEveryTasks: 0 },
    faults: "at 2 s: restart n2",
    until: "5s",
    seeds: 1,
    // The agents lengthen this interval by themselves.
    vary: { "validation.interval_ms": [100] },
  });
  expect(sweep.points[0].marked.map(({ why }) => why)).toEqual([
    expect.stringMatching(/^validation.interval_ms was \d+ at .*, not the fixed value$/),
    expect.stringMatching(/^skipped “restart node n2” at 2.0 s/),
  ]);
  expect(sweep.answer).toBe("No value has a usable run on every seed.");
});
