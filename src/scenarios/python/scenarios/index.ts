/** The scenarios as the gallery opens them: with built-in functions, so that Python is fetched only when a file is run. */

import { ensure } from "#beam/base/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { OBJECTIVES } from "#ml/samplers/index.ts";
import { standIn } from "../model/contract.ts";
import { objectiveScenario } from "./objective.ts";
import { policyScenario } from "./policy.ts";

const branin = ensure(
  OBJECTIVES.find(({ id }) => id === "branin2"),
  "Branin is a built-in objective",
);

export const SCENARIOS: readonly Scenario[] = [
  policyScenario(
    standIn("vote", (ballot: { readonly default_decision: string }) => ({
      decision: ballot.default_decision,
    })),
  ),
  objectiveScenario({ ...branin, direction: "minimize" }, standIn("objective", branin.value)),
];
