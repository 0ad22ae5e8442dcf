/** The platform on users' tables: it learns them, and the run does not depend on how the file was saved. */

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { type Parameters, resolveParameters } from "#beam/world/scenario.ts";
import { readPredictions, summarizePlatform } from "#mabeam/platform/index.ts";
import { provideTableReader } from "#ml/learning/index.ts";
import { readTableTask } from "#ml/tables/index.ts";
import { platform } from "./platform.ts";

provideTableReader(readTableTask);

const PENGUINS = readFileSync(new URL("../../../ml/learning/data/penguins.csv", import.meta.url), "utf8");

function runOn(text: string, given: Parameters, seconds: number, seed = 1): Run {
  const resolved = resolveParameters(platform, { data: "table.csv", ...given });
  if (!resolved.ok) throw new Error(resolved.error);
  const parameters = resolved.value;
  const resources = { [String(parameters["data"])]: new TextEncoder().encode(text) };
  expect(platform.checkFiles?.(parameters, resources)).toBeUndefined();
  const run = new Run({ scenario: platform, seed, parameters, resources, isLean: true });
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return run;
}

describe("the platform on a table", { timeout: 120_000 }, () => {
  it.each([1, 2, 3])("classifies the penguins within 30 s with seed %i", (seed) => {
    const { world } = runOn(PENGUINS, { target: "species", splitSeed: seed }, 30, seed);
    expect(summarizePlatform(world.nodes).accuracy).toBeGreaterThanOrEqual(0.93);
    expect(readPredictions(world.nodes, "agent_01")?.classes).toEqual(["Adelie", "Chinstrap", "Gentoo"]);
  });

  it("predicts their body mass in grams", () => {
    const { world } = runOn(PENGUINS, { target: "body_mass_g", nodes: 1 }, 30);
    expect(summarizePlatform(world.nodes).accuracy).toBeGreaterThan(0.75);
    const samples = readPredictions(world.nodes, "agent_01", 50)?.samples ?? [];
    expect(samples).toHaveLength(50);
    expect(samples.reduce((sum, one) => sum + Math.abs(one.label - one.predicted), 0) / 50).toBeLessThan(400);
    expect(Math.min(...samples.map(({ label }) => label))).toBeGreaterThan(2_500);
  });

  it("learns from 24 sorted and imbalanced rows", () => {
    const rows = Array.from({ length: 24 }, (_, i) => (i < 20 ? `${i % 7}.5,ok` : `${i}.5,fraud`));
    const { world } = runOn(["amount,label", ...rows].join("\n"), { target: "label", nodes: 2 }, 15);
    expect(readPredictions(world.nodes, "agent_01")?.confusion).toEqual([
      [1, 0],
      [0, 4],
    ]);
  });

  it("has the same hash under another file name, letter case and number format", () => {
    const saved = `Penguins\r\n\r\n${PENGUINS.toUpperCase().replaceAll(",", ";").replaceAll(".", ",")}`;
    const clean = runOn(PENGUINS, { target: "species", nodes: 1 }, 3).world.hash();
    expect(runOn(saved, { data: "other.csv", target: "Species", nodes: 1 }, 3).world.hash()).toEqual(clean);
    expect(runOn(PENGUINS, { target: "species", splitSeed: 2, nodes: 1 }, 3).world.hash()).not.toEqual(clean);
  });
});
