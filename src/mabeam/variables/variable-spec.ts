/**
 * Specifications of universal variables, and validation of values with readable error messages.
 *
 * A specification is data. It is declared once through the replicated log, so every server validates alike.
 * Every function here accepts arbitrary terms, because specifications and values come from users and from messages.
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import { type ConflictRule, isConflictRule } from "./conflict-rules.ts";
import { structuredText, TEXT_LENGTH_MAX, whyOtherShape } from "./structured.ts";

/** A value of a universal variable. */
export type VariableValue = number | string | boolean;

type Named = {
  readonly name: string;
  /** Value of version 1. */
  readonly initial: VariableValue;
  /** Whether an agent that was away may jump to the newest version without the ones between. Default false. */
  readonly skippable?: boolean;
  /** Who may change it. Default: everybody. */
  readonly writers?: readonly Role[];
  /** How concurrent changes are resolved; see `conflict-rules.ts`. Default `consensus`. */
  readonly conflictRule?: ConflictRule;
  /** The metric that agents measure, if not validation loss. Votes then score in millionths of its current value. */
  readonly metric?: VariableMetric;
};

export type VariableMetric = { readonly name: string; readonly isMaximized: boolean };

/** A variable's functions, which cannot be stored in the log. They must be pure and the same on every server. */
export interface VariableFunctions {
  /** Extra validation after the specification's own. Returns the reason to refuse the value. */
  readonly validate?: (value: VariableValue) => string | undefined;
  /** For the conflict rule `["custom", "function"]`. */
  readonly merge?: (current: VariableValue, written: VariableValue) => Term;
}

/** An agent is a proposer that the log knows as one; every other proposer is a user. */
export type Role = "agent" | "user";

export type FloatSpec = Named & {
  readonly type: "float";
  readonly min: number;
  readonly max: number;
  /** Steps are factors instead of differences; needs `min` above 0. Default linear. */
  readonly scale?: "linear" | "log";
};
export type IntegerSpec = Named & {
  readonly type: "integer";
  readonly min: number;
  readonly max: number;
  readonly scale?: "linear" | "log";
};
export type CategoricalSpec = Named & {
  readonly type: "categorical";
  readonly choices: readonly (string | number)[];
};
export type BooleanSpec = Named & { readonly type: "boolean" };
/** A structured value is JSON text; see `structured.ts`. */
type TextSpec = Named & { readonly type: "string" | "structured" };

export type VariableSpec = FloatSpec | IntegerSpec | CategoricalSpec | BooleanSpec | TextSpec;

const CHOICES_MAX = 64;
/** A word, or the path of a setting. */
const NAME = /^(?:[a-z][a-z0-9_]{0,63}|(?=.{1,200}$)[a-z][a-z0-9_]*(?:\.[a-z][a-z0-9_]*)+)$/;

/** The specification, or the first thing that is wrong with it. */
export function parseSpec(term: Term): Result<VariableSpec> {
  if (!isRecord(term)) return err("a variable specification must be a record");
  const { name } = term;
  if (typeof name !== "string" || !NAME.test(name)) {
    return err("a variable needs a name of lower-case letters, digits and _");
  }
  const problem = problemWithSpec(name, term);
  if (problem !== undefined) return err(problem);
  const spec = term as unknown as VariableSpec;
  const value = checkValue(spec, spec.initial);
  return value.ok ? ok(spec) : err(`the initial value does not fit: ${value.error}`);
}

/** The value when it fits the specification, or a sentence that says what it must be. */
export function checkValue(
  spec: VariableSpec,
  value: Term,
  validate?: VariableFunctions["validate"],
): Result<VariableValue> {
  const typed = checkType(spec, value);
  const refusal = typed.ok ? validate?.(typed.value) : undefined;
  return refusal === undefined ? typed : err(refusal);
}

/** The value as a feature's code sees it. */
export function decodeValue({ type }: VariableSpec, value: VariableValue): Term {
  return type === "structured" ? (JSON.parse(String(value)) as Term) : value;
}

function checkType(spec: VariableSpec, value: Term): Result<VariableValue> {
  switch (spec.type) {
    case "float":
      if (typeof value !== "number") return wrongType(spec.name, "a number", value);
      if (!Number.isFinite(value)) return err(`${spec.name} must be a finite number; got ${value}`);
      return inBounds(spec, value);
    case "integer":
      if (typeof value !== "number") return wrongType(spec.name, "a whole number", value);
      if (!Number.isSafeInteger(value)) {
        return err(`${spec.name} must be a whole number; ${writeNumber(value)} is not`);
      }
      return inBounds(spec, value);
    case "categorical":
      return checkChoice(spec, value);
    case "string":
      if (typeof value !== "string") return wrongType(spec.name, "a text", value);
      return value.length <= TEXT_LENGTH_MAX
        ? ok(value)
        : err(`${spec.name} must be at most ${TEXT_LENGTH_MAX} characters`);
    case "structured": {
      const text = structuredText(spec.name, value);
      const model = structuredText(spec.name, spec.initial);
      if (!text.ok || !model.ok) return text.ok ? model : text;
      const problem = whyOtherShape(spec.name, JSON.parse(text.value), JSON.parse(model.value));
      return problem === undefined ? text : err(problem);
    }
    case "boolean":
      return typeof value === "boolean" ? ok(value) : wrongType(spec.name, "true or false", value);
  }
}

/** Forms send every choice as text, and a plan reads a word without quotes in lower case. */
function checkChoice({ name, choices }: CategoricalSpec, value: Term): Result<VariableValue> {
  const text = typeof value === "object" ? undefined : String(value);
  const choice =
    choices.find((one) => String(one) === text) ?? choices.find((one) => String(one).toLowerCase() === text);
  if (choice !== undefined) return ok(choice);
  if (typeof value !== "string" && !choices.some((one) => typeof one === typeof value))
    return wrongType(name, "a text", value);
  return err(`${name} must be one of ${choices.join(", ")}; "${String(value).slice(0, 40)}" is not`);
}

/** Drops the digits that are less than a tenth or so of `step`. */
export function roundToStep(value: number, step: number): number {
  let digits = 2;
  for (let size = Math.abs(value); size >= 10 * step && digits < 15; size /= 10) digits++;
  return Number(value.toPrecision(digits));
}

/** Smallest magnitude that is written in plain decimals. */
const PLAIN_MIN = 1e-3;

/** A number as a person writes it: 0.03, 1e-5, 256. */
export function writeNumber(value: number): string {
  const magnitude = Math.abs(value);
  if (magnitude !== 0 && magnitude < PLAIN_MIN) return value.toExponential().replace("e+", "e");
  return String(value);
}

export function isRecord(term: Term): term is { readonly [key: string]: Term } {
  return typeof term === "object" && term !== null && Object.getPrototypeOf(term) === Object.prototype;
}

function problemWithSpec(name: string, spec: { readonly [key: string]: Term }): string | undefined {
  const { type, min, max, scale, choices, skippable, writers, conflictRule } = spec;
  if (skippable !== undefined && typeof skippable !== "boolean") return `${name}: skippable is true or false`;
  if (writers !== undefined && !areRoles(writers)) return `${name}: writers is a list of agent and user`;
  if (conflictRule !== undefined && !isConflictRule(conflictRule))
    return `${name}: conflictRule is consensus, last_write_wins, or custom with the name of a merge function`;
  switch (type) {
    case "float":
      if (!isFiniteNumber(min) || !isFiniteNumber(max) || min >= max)
        return `${name}: min must be below max, both finite`;
      return problemWithScale(name, scale, min);
    case "integer":
      if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max) || (min as number) >= (max as number))
        return `${name}: min must be below max, both whole numbers`;
      return problemWithScale(name, scale, min as number);
    case "categorical":
      return areChoices(choices)
        ? undefined
        : `${name}: choices are 1 to ${CHOICES_MAX} different texts or numbers`;
    case "boolean":
    case "string":
    case "structured":
      return undefined;
    default:
      return `${name}: type is float, integer, categorical, boolean, string or structured`;
  }
}

function problemWithScale(name: string, scale: Term, min: number): string | undefined {
  if (scale !== undefined && scale !== "linear" && scale !== "log") return `${name}: scale is linear or log`;
  return scale === "log" && min <= 0 ? `${name}: a log scale needs min above 0` : undefined;
}

function areRoles(roles: Term): boolean {
  return Array.isArray(roles) && roles.every((role) => role === "agent" || role === "user");
}

function areChoices(choices: Term): boolean {
  if (!Array.isArray(choices) || choices.length === 0 || choices.length > CHOICES_MAX) return false;
  return (
    choices.every((choice) => typeof choice === "string" || isFiniteNumber(choice)) &&
    new Set(choices.map(String)).size === choices.length
  );
}

function isFiniteNumber(value: Term): value is number {
  return typeof value === "number" && Number.isFinite(value);
}

function inBounds(spec: FloatSpec | IntegerSpec, value: number): Result<VariableValue> {
  const { name, min, max } = spec;
  if (value >= min && value <= max) return ok(value);
  const range = `${name} must be between ${writeNumber(min)} and ${writeNumber(max)}`;
  return err(`${range}; ${writeNumber(value)} is ${value > max ? "above" : "below"}`);
}

function wrongType(
  name: string,
  wanted: string,
  value: Term,
): { readonly ok: false; readonly error: string } {
  const got = typeof value === "string" ? `"${value.slice(0, 40)}"` : describeKind(value);
  return err(`${name} must be ${wanted}; got ${got}`);
}

function describeKind(value: Term): string {
  if (typeof value === "number" || typeof value === "boolean") return String(value);
  if (value === undefined || value === null) return "nothing";
  return Array.isArray(value) ? "a tuple" : "a compound term";
}
