/** The built-in scenarios that call a user's Python or Elixir function, and what they expect of it. */

export {
  type Ballot,
  type Call,
  ELIXIR,
  type Failure,
  type Language,
  type Outcome,
  objectiveScenario,
  PYTHON,
  policyScenario,
  type UserFunction,
  withFileName,
} from "#scenarios/python/index.ts";
