/** Checks the arguments of the `define…` functions. Unlike options.ts, it also runs in a browser. */

import { nearestName } from "#beam/base/index.ts";

/** A misspelt option would otherwise be ignored in silence. */
export function refuseUnknown(caller: string, options: object, known: readonly string[]): void {
  if (typeof options !== "object" || options === null)
    throw new Error(`${caller} takes an object with ${known.join(", ")}; got ${String(options)}`);
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new Error(`${caller} has no option "${unknown}"; did you mean ${nearestName(unknown, known)}?`);
}

export function wholeNumber(name: string, value: number, min: number, max: number): number {
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  throw new Error(`${name} must be a whole number from ${min} to ${max}; got ${String(value)}`);
}
