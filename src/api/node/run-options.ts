/** The options that describe a run, and what they resolve to. Resolving needs the catalog, so `cli/run-plan.ts` does it. */

import { err, INPUT_LIMITS, ok, type Result } from "#beam/base/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { Parameters, Scenario } from "#beam/world/scenario.ts";
import { parseNumber } from "./subcommand.ts";

/** A scenario with its features, and parameters that it has accepted. */
export interface Configured {
  readonly scenario: Scenario;
  readonly parameters: Parameters;
}

export interface RunPlan extends Configured {
  readonly seed: number;
  readonly untilUs: number;
  readonly inputs: readonly InputRecord[];
  /** Those of the inputs that come from a written plan, and not from a journal. */
  readonly writtenInputs?: readonly InputRecord[];
  readonly defects: readonly string[];
  /** The journal's hash, where the run ends at the very moment the journal does. */
  readonly expectedHash: string | undefined;
  /** The event count at which the journal was written. */
  readonly events: number | undefined;
  /** The version of the engine that made the journal, if it is another one. The hash may then differ. */
  readonly otherEngine: string | undefined;
}

/** The help text for the options of `planOptions`. */
export const PLAN_USAGE = `  --seed N          whole number from 0 to 4294967295 (default 42)
  --until TIME      virtual time to reach, e.g. 60s, 1500ms, 2min (default 60s, or the journal's)
  --input FILE      replay a journal exported from the page; SCENARIO may be left out
  --project DIR     with --input: the folder that has the git-ignored files that the journal leaves out (default: this one)
  --tree PATH       your supervision tree: JSON, Elixir files or a project folder (docs/your-tree.md); may be repeated,
                    and SCENARIO may be left out
  --flip ID         with --tree: take the opposite of an assumption, by the id that its note gives; may be repeated
  --data FILE       a CSV or .xlsx file for the agents of platform to learn from (docs/train.md); penguins.csv is built in
  --target COLUMN   the column to predict, in any letter case
  --sheet NAME      the sheet of a workbook, by name or number (default: the first table with the target)
  --split HOW       random, time:COLUMN or group:COLUMN: which rows are held out (docs/train.md)
  --types LIST      corrected column types, e.g. "zip:category,price:number,notes:ignore"
  --decimal WORD    point or comma, for a file that leaves open what 1,234 means
  --header          the first row names the columns; --no-header says that it is data (default: detected)
  --encoding NAME   the encoding of a CSV file that is not UTF-8, such as windows-1252, windows-1251 or utf-16le
  --header-line N   the names of the columns are in line N, and the lines above are skipped
  --data-line M     the data starts in line M; the names are in line 1 unless --header-line or --no-header is given
  --faults FILE     a fault plan, e.g. "at 5 s: cut n1 from n2 for 3 s", one fault per line
  --preset          start from the parameters with which the gallery opens SCENARIO; --set and --with go on top
  --with A,B        add features to the platform, e.g. federated,serving (docs/features.md); may be repeated,
                    in any order, and SCENARIO may be left out. It is the parameter with=A+B. Beside --input it replaces
                    the journal's list, and the hash is not compared
  --set NAME=VALUE  a parameter of the scenario; repeat the option, or separate several with commas
  --defect NAME     enable a seeded bug (see docs/reference/seeded-bugs.md); may be repeated
  --allow-code      run the code and console entries in a journal. Like FILE.ts, code runs with your rights, without a sandbox
  --no-limits       accept a plan or journal above ${INPUT_LIMITS.inputs} inputs or ${INPUT_LIMITS.bytes / 1e6} MB (see docs/reference/limits.md)`;

/** The value of `--set`: NAME=VALUE pairs separated by commas. */
export function parseSettings(text: string | undefined): Result<Parameters> {
  const settings = new Map<string, number | string | boolean>();
  // The commas of a list of features or of ranges do not end the pair.
  const joined = text?.replace(/(?<=^|,)(?:with|ranges)=[^=]*(?=,|$)/g, (pair) => pair.replaceAll(",", "+"));
  for (const part of joined?.split(",") ?? []) {
    const [, name, word] = /^([^=]+)=(.*)$/s.exec(part)?.map((piece) => piece.trim()) ?? [];
    if (name === undefined || word === undefined)
      return err(`--set takes NAME=VALUE, as in learningRate=0.05; got "${part}"`);
    const number = parseNumber(word);
    const value =
      word === "true" || word === "false" ? word === "true" : Number.isFinite(number) ? number : word;
    const earlier = settings.get(name) ?? value;
    if (earlier !== value) return err(`--set gives ${name} twice, as ${earlier} and ${value}`);
    settings.set(name, value);
  }
  return ok(Object.fromEntries(settings));
}
