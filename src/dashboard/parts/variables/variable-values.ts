/**
 * Formats and parses the values of universal variables. User input is validated here, with a message that says how
 * to fix it; the worker validates it again.
 */

import { variableTitle } from "#analysis/narration/variable-wording.ts";
import type { VariableSpec } from "#mabeam/variables/index.ts";

export type VariableValue = number | string | boolean;

export type ParsedValue =
  { readonly ok: true; readonly value: VariableValue } | { readonly ok: false; readonly message: string };

interface ValueType {
  readonly type: VariableSpec["type"];
  readonly min: number | null;
  readonly max: number | null;
  readonly choices: readonly string[] | null;
}

/** What the form that proposes a value needs to know of a variable. */
export interface ProposedVariable extends ValueType {
  readonly name: string;
  readonly title?: string | undefined;
  readonly value: VariableValue;
  /** The allowed values in words. */
  readonly bounds: string;
}

const SIGNIFICANT_DIGITS = 4;

/** Formats a value for this page: fractions with at most four significant digits, names unchanged. */
export function valueText(value: VariableValue): string {
  if (typeof value !== "number") return String(value);
  if (Number.isInteger(value)) return String(value).replace("-", "−");
  return String(Number(value.toPrecision(SIGNIFICANT_DIGITS))).replace("-", "−");
}

/** What a typed text proposes for this variable, or why it cannot be proposed. */
export function parseProposal(variable: ProposedVariable, text: string): ParsedValue {
  const parsed = parseByType(variable, text.trim());
  if (parsed.ok && String(parsed.value) === String(variable.value)) {
    return refuse(
      `${variableTitle(variable)} is ${valueText(variable.value)} already; propose another value.`,
    );
  }
  return parsed;
}

/** Parses the other variables of a proposal, skipping empty fields. Returns the first error if one is invalid. */
export function parseOthers(
  others: readonly ProposedVariable[],
  texts: Readonly<Record<string, string>>,
):
  | { readonly ok: true; readonly also: readonly string[] }
  | { readonly ok: false; readonly message: string } {
  const also: string[] = [];
  for (const variable of others) {
    const text = texts[variable.name]?.trim() ?? "";
    if (text === "") continue;
    const parsed = parseProposal(variable, text);
    if (!parsed.ok) return { ok: false, message: `${variableTitle(variable)}: ${parsed.message}` };
    also.push(`${variable.name}=${JSON.stringify(parsed.value)}`);
  }
  return { ok: true, also };
}

/** For a form with one text field that serves variables of every type. */
export function parseBySpec(spec: VariableSpec, text: string): ParsedValue {
  const { min = null, max = null } = "min" in spec ? spec : {};
  const choices = "choices" in spec ? spec.choices.map(String) : null;
  return parseByType({ type: spec.type, min, max, choices }, text.trim());
}

function parseByType(variable: ValueType, text: string): ParsedValue {
  switch (variable.type) {
    case "boolean":
      if (text !== "true" && text !== "false") return refuse("Choose true or false.");
      return { ok: true, value: text === "true" };
    case "categorical": {
      const choices = variable.choices ?? [];
      if (!choices.includes(text)) return refuse(`Choose one of ${choices.join(", ")}.`);
      return { ok: true, value: text };
    }
    case "string":
      return { ok: true, value: text };
    case "structured":
      return parseJson(text);
    case "float":
    case "integer":
      return parseNumber(variable, text);
  }
}

function parseJson(text: string): ParsedValue {
  try {
    return { ok: true, value: JSON.stringify(JSON.parse(text)) };
  } catch {
    return refuse("Enter JSON, with names and texts in double quotes.");
  }
}

/** The values of such a variable are edited, not typed anew. */
export function isText({ type }: Pick<ValueType, "type">): boolean {
  return type === "string" || type === "structured";
}

function parseNumber({ type, min, max }: ValueType, text: string): ParsedValue {
  if (text === "") return refuse("Enter a number.");
  const value = Number(text.replace("−", "-"));
  if (!Number.isFinite(value))
    return refuse(`“${text}” is not a number; enter a value such as 0.05 or 5e-2.`);
  if (type === "integer" && !Number.isInteger(value)) return refuse("Enter a whole number.");
  if (min !== null && value < min) return refuse(`Too small: the lowest allowed value is ${valueText(min)}.`);
  if (max !== null && value > max)
    return refuse(`Too large: the highest allowed value is ${valueText(max)}.`);
  return { ok: true, value };
}

function refuse(message: string): ParsedValue {
  return { ok: false, message };
}

/** The choices of a variable that has some; null for numbers. */
export function choicesOf(variable: ValueType): readonly string[] | null {
  if (variable.type === "boolean") return ["true", "false"];
  return variable.type === "categorical" ? (variable.choices ?? []) : null;
}
