/**
 * Variable assignments as strings like `momentum=0.95`, which keeps an action a flat record.
 *
 * Invariant: `readSetting` inverts `writeSetting`.
 */

import type { ProposalValue } from "./action.ts";

/** Numbers as JSON has them, true and false, and JSON strings. */
const SETTING_VALUE = String.raw`-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[+-]?\d+)?|true|false|"(?:[^"\\\x00-\x1f]|\\["\\/bfnrt]|\\u[\da-f]{4})*"`;
const SETTING = new RegExp(`^([a-z][a-z0-9_.]*)=(${SETTING_VALUE})$`);

export function writeSetting(variable: string, value: ProposalValue): string {
  return `${variable}=${JSON.stringify(value)}`;
}

/** Name and value; undefined for any other text. */
export function readSetting(text: string): readonly [variable: string, value: ProposalValue] | undefined {
  const [, variable = "", value = ""] = SETTING.exec(text) ?? [];
  return variable === "" ? undefined : [variable, JSON.parse(value) as ProposalValue];
}
