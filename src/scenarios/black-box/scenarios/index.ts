/** objective: a study of the Branin function. */

import { ensure } from "#beam/base/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { OBJECTIVES } from "#ml/samplers/index.ts";
import { studyOf } from "./study.ts";

const branin = ensure(
  OBJECTIVES.find(({ id }) => id === "branin2"),
  "Branin is a built-in objective",
);

export const SCENARIOS: readonly Scenario[] = [studyOf({ ...branin, direction: "minimize" })];
