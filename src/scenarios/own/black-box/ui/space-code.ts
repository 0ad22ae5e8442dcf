/** Turns the search space form into the code of an objective, which then runs like any user's file. */

import { err, ok, type Result } from "../../../../engine/base/index.ts";
import { checkSpace, type Parameter, type Space } from "../../../../platform/mabeam/samplers/index.ts";

export const KINDS = ["float", "integer", "categorical"] as const;

/** A parameter as it is typed. */
export interface ParameterRow {
  readonly name: string;
  readonly kind: (typeof KINDS)[number];
  readonly low: string;
  readonly high: string;
  readonly step: string;
  readonly log: boolean;
  /** Separated by commas. */
  readonly choices: string;
  /** `optimizer = sgd, rmsprop`, or empty. */
  readonly when: string;
}

export interface SpaceDraft {
  readonly rows: readonly ParameterRow[];
  readonly direction: string;
  readonly expression: string;
}

export function objectiveCode({ rows, direction, expression }: SpaceDraft): Result<string> {
  if (rows.length === 0) return err("Add at least one parameter.");
  if (expression.trim() === "") return err("Enter the objective as an expression of the parameters.");
  const misnamed = rows.find(({ name }) => !/^[A-Za-z_]\w*$/.test(name.trim()));
  if (misnamed !== undefined)
    return err(`“${misnamed.name}” is not a name: use letters, digits and _, and start with a letter.`);
  const withComma = rows.find(
    (row) => row.kind !== "categorical" && `${row.low}${row.high}${row.step}`.includes(","),
  );
  if (withComma !== undefined)
    return err(`Write the numbers of “${withComma.name}” with a decimal point and without commas.`);
  const space: Space = rows.map(parameterOf);
  try {
    checkSpace(space);
  } catch (error) {
    return err(error instanceof Error ? error.message : String(error));
  }
  return ok(`import { defineObjective } from "mabeam-live";

export default defineObjective({
  id: "my_objective",
  direction: ${JSON.stringify(direction)},
  space: [
${space.map((parameter) => `    ${JSON.stringify(parameter, null, 1).replace(/\n */g, " ")},\n`).join("")}  ],
  value: ({ ${space.map(({ name }) => name).join(", ")} }) =>
    ${expression.trim().replace(/;$/, "")},
});
`);
}

function parameterOf({ name, kind, low, high, step, log, choices, when }: ParameterRow): Parameter {
  const [parent = "", values = ""] = when.split(/=+/);
  const condition = when.trim() === "" ? {} : { when: { [parent.trim()]: valuesOf(values) } };
  if (kind === "categorical")
    return { name: name.trim(), type: "choice", choices: valuesOf(choices), ...condition };
  return {
    name: name.trim(),
    type: kind === "float" ? "float" : "int",
    low: numberOf(low),
    high: numberOf(high),
    ...(log && { log }),
    ...(step.trim() !== "" && { step: numberOf(step) }),
    ...condition,
  };
}

function numberOf(text: string): number {
  return text.trim() === "" ? Number.NaN : Number(text);
}

function valuesOf(text: string): readonly (string | number | boolean)[] {
  const words = text.split(",").map((word) => word.trim().replace(/^(["'])(.*)\1$/, "$2"));
  return words.filter(Boolean).map((word) => {
    if (/^(true|false)$/i.test(word)) return word.toLowerCase() === "true";
    return Number.isFinite(Number(word)) ? Number(word) : word;
  });
}
