/** How an agent chooses what to propose: a variation of one of the best results so far, or a fresh draw. */

import { nextIndex, nextOpenUnit, type UniformSource } from "../../../engine/numeric/index.ts";
import {
  describePipeline,
  FAMILIES,
  type FamilyName,
  KEEP_PERCENTS,
  type Pipeline,
  REDUCTIONS,
  SCALERS,
} from "./pipeline.ts";
import { type Proposal, resultsOf, type Search } from "./search.ts";

const VARIATION_SHARE = 0.6;
const PARENTS = 2;
const ATTEMPTS = 20;

/** Never a pipeline that has been trained, unless it finds no other. */
export function choosePipeline(
  search: Search,
  agent: { readonly index: number; readonly isRegression: boolean },
  source: UniformSource,
): Pick<Proposal, "pipeline" | "parentRound"> {
  const families = (Object.keys(FAMILIES) as FamilyName[]).filter(
    (name) => !(agent.isRegression && FAMILIES[name].isClassifierOnly),
  );
  // Agents take turns, so that the first round already covers the families.
  const family = families[(agent.index + search.rounds.length) % families.length] as FamilyName;
  const results = resultsOf(search);
  const trained = new Set(results.map(({ pipeline }) => describePipeline(pipeline)));
  for (let attempt = 1; ; attempt++) {
    const isVariation = results.length > 0 && nextOpenUnit(source) < VARIATION_SHARE;
    const parent = isVariation ? anyOf(results.slice(0, PARENTS), source) : undefined;
    const pipeline = parent ? varied(parent.pipeline, source) : drawn(family, source);
    if (attempt === ATTEMPTS || !trained.has(describePipeline(pipeline)))
      return { pipeline, parentRound: parent?.round ?? null };
  }
}

function anyOf<T>(items: readonly T[], source: UniformSource): T {
  return items[nextIndex(source, items.length)] as T;
}

function drawn(family: FamilyName, source: UniformSource): Pipeline {
  const grid = Object.entries(FAMILIES[family].grid);
  return {
    scaler: anyOf(SCALERS, source),
    reduction: anyOf(REDUCTIONS, source),
    keepPercent: anyOf(KEEP_PERCENTS, source),
    family,
    hyperparameters: Object.fromEntries(grid.map(([name, values]) => [name, anyOf(values, source)])),
  };
}

/** Changes one thing: the scaler, the reduction, or a hyperparameter by one step. */
function varied(parent: Pipeline, source: UniformSource): Pipeline {
  const { scaler, reduction, keepPercent } = drawn(parent.family, source);
  const steps = Object.entries(FAMILIES[parent.family].grid).flatMap(([name, values]) => {
    const at = values.indexOf(parent.hyperparameters[name] as number);
    return values
      .filter((_, i) => Math.abs(i - at) === 1)
      .map((value) => ({ hyperparameters: { ...parent.hyperparameters, [name]: value } }));
  });
  return { ...parent, ...anyOf([{ scaler }, { reduction, keepPercent }, ...steps], source) };
}
