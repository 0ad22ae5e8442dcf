/** Shows the failures of a user's function in every command, although supervisors hide them. */

import { type Language, type UserFunction, withFileName } from "#catalog/builders/user-function.ts";

/** Writes one traceback for each line and type of exception to the console. */
export function reportingFailures(
  { id, name }: Language,
  fileName: string,
  run: UserFunction["call"],
): UserFunction["call"] {
  const reported = new Set<string>();
  return (call) => {
    const outcome = run(call);
    if (outcome.ok) return outcome;
    const kind = `${outcome.line} ${outcome.error.split(/[:)]/)[0]}`;
    if (!reported.has(kind))
      console.warn(
        `${id === "elixir" ? "An" : "A"} ${name} call failed at ${call.timeUs / 1e6} s, so its process exits. Failures like it are not shown again.\n${withFileName(outcome.traceback, fileName)}`,
      );
    reported.add(kind);
    return outcome;
  };
}
