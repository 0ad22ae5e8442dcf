/** Scenarios whose processes call a user's function. The loaders in src/api/user-code/python/ and src/api/user-code/elixir/ supply it. */

export {
  type Call,
  ELIXIR,
  type Failure,
  type Language,
  type Outcome,
  PYTHON,
  type UserFunction,
  withFileName,
} from "./model/contract.ts";
export type { Ballot } from "./model/voter.ts";
export { objectiveScenario } from "./scenarios/objective.ts";
export { policyScenario } from "./scenarios/policy.ts";
