/** The `key: value` lines of a chapter's header and of its directives. */

import { nearestName } from "#beam/base/index.ts";
import { parseNumber, parseTime } from "#beam/world/faults/quantities.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import type { Inline, Report } from "./chapter.ts";
import { readInline } from "./prose.ts";

export interface Field {
  readonly key: string;
  readonly text: string;
  readonly line: number;
}

export interface Keys {
  readonly required: readonly string[];
  readonly optional: readonly string[];
  readonly repeated?: readonly string[];
}

/** Each reader reports a bad value, and then gives undefined as for a missing one. */
export interface Fields {
  all(...keys: readonly string[]): readonly Field[];
  one(key: string): Field | undefined;
  text(key: string): string | undefined;
  prose(key: string): readonly Inline[];
  number(key: string, min: number, max: number, isWhole?: boolean): number | undefined;
  timeUs(key: string): number | undefined;
}

function splitFields(body: string, line: number, keys: Keys, report: Report): readonly Field[] {
  const { required, optional, repeated = [] } = keys;
  const known = [...required, ...optional, ...repeated];
  const fields: Field[] = [];
  for (const [i, row] of body.split("\n").entries()) {
    const [, key, text = ""] = /^(\w+):(.*)$/.exec(row) ?? [];
    const last = fields.at(-1);
    if (key !== undefined) fields.push({ key, text: text.trim(), line: line + 1 + i });
    else if (row.trim() === "") continue;
    else if (/^\s/.test(row) && last !== undefined)
      fields[fields.length - 1] = { ...last, text: `${last.text}\n${row.trim()}`.trim() };
    else report(line + 1 + i, "write “key: value”, or indent the line to continue the value above it");
  }
  const seen = new Set<string>();
  for (const { key, text, line: at } of fields) {
    if (!known.includes(key))
      report(at, `there is no key “${key}” here; did you mean “${nearestName(key, known)}”?`);
    else if (text === "") report(at, `“${key}” has no value`);
    else if (seen.has(key) && !repeated.includes(key)) report(at, `“${key}” is given twice`);
    seen.add(key);
  }
  for (const key of required) if (!seen.has(key)) report(line, `“${key}:” is missing`);
  return fields.filter(({ text }) => text !== "");
}

/** `line` is that of the fence, above the body. */
export function readFields(body: string, line: number, keys: Keys, report: Report): Fields {
  const fields = splitFields(body, line, keys, report);
  const one = (wanted: string): Field | undefined => fields.find(({ key }) => key === wanted);
  return {
    all: (...wanted) => fields.filter(({ key }) => wanted.includes(key)),
    one,
    text: (key) => one(key)?.text.replaceAll("\n", " "),
    prose: (key) => readInline(one(key)?.text ?? "", one(key)?.line ?? line, report),
    number(key, min, max, isWhole = false) {
      const field = one(key);
      const value = field && parseNumber(field.text);
      const isValid =
        value !== undefined && value >= min && value <= max && (!isWhole || Number.isInteger(value));
      if (field === undefined || isValid) return value;
      report(field.line, `“${key}” must be a ${isWhole ? "whole " : ""}number from ${min} to ${max}`);
      return undefined;
    },
    timeUs(key) {
      const field = one(key);
      if (field === undefined) return undefined;
      const time = parseTime(field.text);
      if (!time.ok) report(field.line, time.error);
      return time.ok ? time.value : undefined;
    },
  };
}

export function parameterValue(text: string): Parameters[string] {
  if (text === "true" || text === "false") return text === "true";
  return Number.isFinite(Number(text)) ? Number(text) : text;
}

/** Reads values of the form `name = value`. */
export function parametersOf(settings: readonly Field[], report: Report): Parameters {
  const entries = settings.flatMap(({ text, line }): readonly (readonly [string, Parameters[string]])[] => {
    const [, name, value] = /^([\w.]+) *= *(\S.*)$/.exec(text) ?? [];
    if (name === undefined || value === undefined) {
      report(line, `“${text}” is not a setting: write name = value`);
      return [];
    }
    return [[name, parameterValue(value)]];
  });
  return Object.fromEntries(entries);
}
