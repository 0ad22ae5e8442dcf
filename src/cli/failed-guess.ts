/** Elixir source that declares nothing to start is started by a guess. When that fails, the guess is to blame, not the code. */

import type { Scenario } from "#beam/world/scenario.ts";

/** The texts of `application_runs` about a start that fails or hangs. */
const FAILED_START =
  /^on \w+, (?:could not start application simulation: |(?=the start of the application ))/;

export interface FailedGuess {
  /** What was guessed, as a sentence. */
  readonly guess: string;
  readonly cause: string;
}

export function failedGuessOf(
  scenario: Scenario | undefined,
  violation: { readonly checker: string; readonly text: string } | undefined,
): FailedGuess | undefined {
  const calls = scenario?.guessedStarts ?? [];
  if (calls.length === 0 || violation?.checker !== "application_runs" || !FAILED_START.test(violation.text))
    return undefined;
  return {
    guess: `The code declares no application, so mabeam guessed ${calls.join(" and ")} on each node.`,
    cause: violation.text.replace(FAILED_START, ""),
  };
}

/** For `run` and `campaign`. `paths` name the source as on the command line. */
export function failedGuessText({ guess, cause }: FailedGuess, paths: string): string {
  return `NOT STARTED: ${guess} That failed:
  ${cause.replaceAll("\n", "\n  ")}
To load the modules and start them yourself: mabeam iex ${paths}
To choose what each node starts, define children/0 in a module with use MABEAM.Simulation.
`;
}
