/** PromQL's regular expressions: RE2 syntax, anchored at both ends, and matched in linear time. */

import { RE2JS, RE2JSSyntaxException } from "re2js";
import { RuleError } from "./labels.ts";
import type { PrometheusVersion } from "./version.ts";

/**
 * Instructions of a compiled regular expression. Matching takes time in proportion to them, and counted repetitions
 * such as `a{1000}` multiply them.
 *
 * @limit Alert rules
 */
const INSTRUCTIONS_MAX = 10_000;

export function regexOf(text: string, version: PrometheusVersion): RE2JS {
  let regex: RE2JS;
  try {
    regex = RE2JS.compile(text, version === 2 ? 0 : RE2JS.DOTALL);
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException)) throw error;
    throw new RuleError(
      `${JSON.stringify(text)} is not a valid regular expression: ${error.getDescription()}`,
    );
  }
  if (regex.programSize() > INSTRUCTIONS_MAX)
    throw new RuleError(`a regular expression may expand to at most ${INSTRUCTIONS_MAX} instructions`);
  return regex;
}

const REFERENCE = /\$(?:\$|\{([\p{L}\p{Nd}_]+)\}|([\p{L}\p{Nd}_]+))/gu;

/** Fills in `$1`, `$name`, `${name}` and `$$` as Go does. Undefined unless the whole value matches. */
export function replaceMatch(regex: RE2JS, value: string, template: string): string | undefined {
  const match = regex.matcher(value);
  if (!match.matches()) return undefined;
  const named = regex.namedGroups();
  return template.replace(REFERENCE, (_all, braced?: string, bare?: string) => {
    const name = braced ?? bare;
    if (name === undefined) return "$";
    if (/^(0|[1-9]\d*)$/.test(name))
      return Number(name) > regex.groupCount() ? "" : (match.group(Number(name)) ?? "");
    return Object.hasOwn(named, name) ? (match.group(name) ?? "") : "";
  });
}
