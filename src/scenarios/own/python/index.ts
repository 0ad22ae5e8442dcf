/** Scenarios whose processes call a user's function. The loaders in src/user-code/python/ and src/user-code/elixir/ supply it. */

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
