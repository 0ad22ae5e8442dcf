/** Checks what callers hand to the public API. They may not use TypeScript, so a wrong value throws with its cause. */

import type { RunOptions as EngineOptions } from "#analysis/run/run.ts";
import { INPUT_LIMITS, type Result } from "#beam/base/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { parseSeed } from "#beam/world/journal.ts";
import { retiredParametersNote, retiredSeededBugsNote } from "#beam/world/migration.ts";
import { type Parameters, resolveParameters, type Scenario } from "#beam/world/scenario.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { loadFeaturesOf, loadScenario } from "#catalog/load-scenario.ts";
import { loadSimd } from "#worker/load-simd.ts";
import { parseDuration } from "./node/duration.ts";
import { readResources } from "./node/resources.ts";
import type { RunOptions } from "./run-scenario.ts";
import { checkSeededBugs, DEFAULT_SEED, DEFAULT_UNTIL_US, inputsOfPlan } from "./run-setup.ts";

export function orThrow<T>(result: Result<T>, prefix = ""): T {
  if (!result.ok) throw new Error(prefix + result.error);
  return result.value;
}

/** The first of `count` seeds in a row, all of which are valid. */
export function firstOfSeeds(first: number, count: number): number {
  orThrow(parseSeed(String(first)), "firstSeed: ");
  orThrow(parseSeed(String(Number(first) + count - 1)), "the last seed: ");
  return Number(first);
}

export async function openScenario(
  scenario: Scenario | string,
  parameters: Parameters = {},
): Promise<Scenario> {
  if (typeof scenario !== "string" && typeof scenario?.boot !== "function")
    throw new Error("a scenario is the id of a built-in one, or the result of defineScenario");
  await loadSimd();
  const opened = orThrow(
    await (typeof scenario === "string"
      ? loadScenario(scenario, parameters)
      : loadFeaturesOf(scenario, parameters)),
  );
  noteOnce(retiredParametersNote(opened.parameters, { ...opened.namedInCode, ...parameters }));
  return opened;
}

const noted = new Set<string>();

/** A program may start thousands of runs with the same options. */
function noteOnce(text: string | undefined): void {
  if (text === undefined || noted.has(text)) return;
  noted.add(text);
  console.warn(`note: ${text}`);
}

export function seededBugsOf(defects: readonly string[] = []): readonly string[] {
  if (!Array.isArray(defects)) throw new Error("defects must be an array of names");
  noteOnce(retiredSeededBugsNote(defects));
  return orThrow(checkSeededBugs(defects));
}

export interface Settings extends EngineOptions {
  readonly untilUs: number;
  readonly inputs: readonly InputRecord[];
}

export function settingsOf(scenario: Scenario, options: RunOptions): Settings {
  const { seed = DEFAULT_SEED, until = `${DEFAULT_UNTIL_US}us`, parameters = {}, faults = "" } = options;
  const setup = {
    scenario,
    seed: orThrow(parseSeed(String(seed))),
    parameters: orThrow(resolveParameters(scenario, parameters)),
  };
  const lines = [faults].flat();
  if (lines.some((line) => typeof line !== "string"))
    throw new Error('faults must be the text of a plan or an array of its lines, such as "at 1 s: crash n1"');
  return {
    ...setup,
    untilUs: orThrow(parseDuration(String(until)), "until: "),
    inputs: orThrow(inputsOfPlan(lines.join("\n"), setup, INPUT_LIMITS), "faults, "),
    defects: seededBugsOf(options.defects),
    resources: readResources(scenario, setup.parameters),
    knownActions: ALL_ACTIONS,
    isLean: true,
  };
}
