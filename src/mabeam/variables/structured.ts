/**
 * Structured values. The log holds one as JSON text with sorted keys, so that equal values are equal strings and every
 * comparison, checker and view of scalar values applies.
 */

import { err, ok, type Result } from "#beam/base/index.ts";

export const TEXT_LENGTH_MAX = 2_000;
const DEPTH_MAX = 16;

function kindOf(value: unknown): string {
  if (value === null) return "null";
  if (Array.isArray(value)) return "an array";
  if (typeof value === "object")
    return Object.getPrototypeOf(value) === Object.prototype ? "an object" : "an instance of a class";
  if (typeof value === "number" && !Number.isFinite(value)) return String(value);
  return value === undefined ? "nothing" : `a ${typeof value}`;
}

const SCALARS = ["null", "a number", "a string", "a boolean"];

function write(value: unknown, path: string, depth: number): Result<string> {
  const kind = kindOf(value);
  if (SCALARS.includes(kind)) return ok(JSON.stringify(value));
  if (kind !== "an array" && kind !== "an object") return err(`${path} must be JSON data; got ${kind}`);
  if (depth === DEPTH_MAX) return err(`${path} is nested more than ${DEPTH_MAX} deep`);
  const parts: string[] = [];
  for (const key of Array.isArray(value) ? value.keys() : Object.keys(value as object).sort()) {
    const part = write((value as Record<string, unknown>)[key], `${path}.${key}`, depth + 1);
    if (!part.ok) return part;
    parts.push(typeof key === "number" ? part.value : `${JSON.stringify(key)}:${part.value}`);
  }
  return ok(Array.isArray(value) ? `[${parts.join()}]` : `{${parts.join()}}`);
}

/** The text of an object or array, which may be given as JSON text in any layout. */
export function structuredText(name: string, given: unknown): Result<string> {
  const tooLong = err(`${name} must be at most ${TEXT_LENGTH_MAX} characters as JSON`);
  if (typeof given === "string" && given.length > 4 * TEXT_LENGTH_MAX) return tooLong;
  const value = typeof given === "string" ? parsed(given) : given;
  if (typeof value !== "object" || value === null)
    return err(`${name} must be a JSON object or array; got ${String(given).slice(0, 40)}`);
  const text = write(value, name, 0);
  return text.ok && text.value.length > TEXT_LENGTH_MAX ? tooLong : text;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Functions that were written for the initial value can rely on its fields. A null in it allows anything. */
export function whyOtherShape(path: string, value: unknown, model: unknown): string | undefined {
  if (model === null) return undefined;
  if (kindOf(value) !== kindOf(model)) return `${path} must be ${kindOf(model)}; got ${kindOf(value)}`;
  if (typeof model !== "object") return undefined;
  const fields = value as Readonly<Record<string, unknown>>;
  const models: readonly (readonly [string, unknown])[] = Array.isArray(model)
    ? Object.keys(fields).map((at) => [at, model[Math.min(Number(at), model.length - 1)] ?? null])
    : Object.entries(model as object);
  return models
    .map(([key, part]) => whyOtherShape(`${path}.${key}`, fields[key], part))
    .find((problem) => problem !== undefined);
}
