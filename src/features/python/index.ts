/** Scenarios whose processes call a Python function. The loader (src/code/python/) supplies the function. */

export {
  type Call,
  type Failure,
  NO_STATE,
  type Outcome,
  type PythonFunction,
  withFileName,
} from "./model/contract.ts";
export { objectiveScenario } from "./scenarios/objective.ts";
export { policyScenario } from "./scenarios/policy.ts";
