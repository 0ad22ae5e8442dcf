/** Runs a file of agents in either language, and reads what the summary and a sweep would get. */

import { readResults } from "#analysis/run/results.ts";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { type Parameters, resolveParameters, type Scenario } from "#beam/world/scenario.ts";
import type { TeamSummary } from "#mabeam/platform/index.ts";
import { scenarioOfElixir } from "../elixir/load-elixir.ts";
import { loadCode } from "../load.ts";

interface ModelOptions {
  readonly seconds?: number;
  readonly plan?: string;
  readonly parameters?: Parameters;
  readonly seed?: number;
}

export interface PlayedModel {
  readonly run: Run;
  readonly team: TeamSummary;
  /** By id. */
  readonly results: Readonly<Record<string, number | null>>;
}

/** A TypeScript text without imports stands for the options of a feature. */
export async function loadModel(fileName: string, text: string): Promise<Scenario> {
  if (fileName.endsWith(".ex")) return scenarioOfElixir({ fileName, text });
  const wrapped = `import { defineFeature } from "mabeam-live"; import { definePlatform, sendToAgent } from "mabeam-live/platform";
    export default definePlatform({ features: [defineFeature({ id: "model", ${text} })] });`;
  return loadCode({ fileName, text: text.includes("import ") ? text : wrapped });
}

export async function playModel(
  fileName: string,
  text: string,
  options: ModelOptions = {},
): Promise<PlayedModel> {
  const { seconds = 2, plan = "", parameters = {}, seed = 1 } = options;
  const scenario = await loadModel(fileName, text);
  const resolved = resolveParameters(scenario, parameters);
  if (!resolved.ok) throw new Error(resolved.error);
  const inputs = scriptOf(plan, scenario.actions);
  const run = new Run({ scenario, seed, parameters: resolved.value, resources: {}, inputs });
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  const { world } = run;
  const summary = world.scenario.summarize?.(world.nodes, world);
  const { team } = summary as { readonly team: TeamSummary };
  return { run, team, results: Object.fromEntries(readResults(world).map(({ id, value }) => [id, value])) };
}
