/** Opens a run from its specification, or reports what is invalid in it. */

import type { Run } from "#analysis/run/run.ts";
import { type Observation, openVariant, type RunSource } from "#analysis/variants/open-variant.ts";
import type { Variant } from "#analysis/variants/variation.ts";
import { describeError } from "#beam/base/index.ts";
import { resourceNamesOf } from "#beam/world/attachments.ts";
import { actionsOf } from "#beam/world/faults/core-actions.ts";
import { parseInputs, parseSeed } from "#beam/world/journal.ts";
import { migrateSeededBugs } from "#beam/world/migration.ts";
import { resolveParameters } from "#beam/world/scenario.ts";
import { loadScenario } from "#catalog/load-scenario.ts";
import { loadCode } from "./load-code.ts";
import { prepareInputs } from "./load-console.ts";
import type { Reply } from "./protocol.ts";
import { loadViewExtensions } from "./views/index.ts";

export type LoadResource = (name: string) => Promise<Uint8Array>;

export async function openSpec(
  spec: Variant,
  loadResource: LoadResource,
  how: Observation = {},
): Promise<Reply<Run>> {
  const loaded = await loadSpec(spec, loadResource);
  return loaded.ok ? openVariant(loaded.value.source, loaded.value.variant, how) : loaded;
}

/** Loads the code and the files of a run, and validates its specification. */
export async function loadSpec(
  spec: Variant,
  loadResource: LoadResource,
): Promise<Reply<{ readonly source: RunSource; readonly variant: Variant }>> {
  const [found] = await Promise.all([loadScenario(spec.scenario, spec.parameters), loadViewExtensions(spec)]);
  if (!found.ok) return found;
  const scenario = (spec.hasBuiltInTuner && found.value.withBuiltInTuner?.()) || found.value;
  await loadViewExtensions({ ...spec, scenario: scenario.id, features: scenario.features });
  const parameters = resolveParameters(scenario, spec.parameters ?? {});
  if (!parameters.ok) return parameters;
  const seed = parseSeed(String(spec.seed));
  if (!seed.ok) return seed;
  let knownActions = actionsOf(scenario);
  let inputs = parseInputs(spec.inputs, knownActions);
  if (!inputs.ok) {
    // A link or journal may hold another scenario's action, which is then reported as skipped.
    knownActions = (await loadCode(() => import("#catalog/actions.ts"))).allActionsFor(scenario);
    inputs = parseInputs(spec.inputs, knownActions);
  }
  if (!inputs.ok) return inputs;
  const prepared = await prepareInputs(inputs.value);
  if (!prepared.ok) return prepared;
  const defects = migrateSeededBugs(spec.defects ?? []);
  const unknown =
    defects.length === 0 ? undefined : (await loadCode(() => import("./variations.ts"))).bugProblem(defects);
  if (unknown !== undefined) return { ok: false, error: unknown };
  const resources = await resourcesOf(resourceNamesOf(scenario, parameters.value), loadResource);
  if (!resources.ok) return resources;
  const fileProblem = scenario.checkFiles?.(parameters.value, resources.value);
  if (fileProblem !== undefined) return { ok: false, error: fileProblem };
  const source = { scenario: found.value, resources: resources.value, knownActions };
  return {
    ok: true,
    value: { source, variant: { ...spec, seed: seed.value, defects, inputs: inputs.value } },
  };
}

async function resourcesOf(
  names: readonly string[],
  loadResource: LoadResource,
): Promise<Reply<Readonly<Record<string, Uint8Array>>>> {
  const resources: Record<string, Uint8Array> = {};
  for (const name of names) {
    try {
      resources[name] = await loadResource(name);
    } catch (error) {
      const why = describeError(error);
      return { ok: false, error: `the data file "${name}" could not be read (${why})` };
    }
  }
  return { ok: true, value: resources };
}
