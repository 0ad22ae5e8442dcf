/** A mistake in a user's file. Its message begins with `file:line: `, which crosses threads as text. */

export class CodeError extends Error {
  readonly file: string;
  readonly line: number | undefined;
  /** The message without the place. */
  readonly reason: string;
  /** The dependencies that an Elixir project lacks, which may be the cause. */
  readonly missingPackages: readonly string[] | undefined;

  constructor(
    fileName: string,
    line: number | undefined,
    message: string,
    missingPackages?: readonly string[],
  ) {
    super(`${fileName}${line === undefined ? "" : `:${line}`}: ${message}`);
    this.file = fileName;
    this.line = line;
    this.reason = message;
    this.missingPackages = missingPackages;
  }
}

/** After this, no later call of the file's functions can be trusted, so a search must not go on with its next trial. */
export class FatalCodeError extends CodeError {}

export const NOTHING_TO_RUN =
  "there is nothing to run: the code declares no application, and has no Supervisor or GenServer whose start_link could be guessed. To load the modules and call them yourself, use mabeam iex or the Playground. To choose what starts, define children/0 or workload/0 in a module with use MABEAM.Simulation";

export function needsItsLab(id: string): string {
  return `this is a solution of the lab "${id}", and runs only together with that lab's file`;
}
