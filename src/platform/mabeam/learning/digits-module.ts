/** The digits that agents learn from, out of the data file that a scenario asks for as `resources: ["digits"]`. */

import type { Resources } from "../../../engine/world/scenario.ts";
import { decodeDigits, splitDigits } from "./digits-format.ts";

/** The training set and the held-out set. */
export function digitsOf(resources: Resources): ReturnType<typeof splitDigits> {
  const decoded = decodeDigits(resources["digits"] ?? new Uint8Array());
  if (decoded.ok) return splitDigits(decoded.value);
  const { kind } = decoded.error;
  throw new Error(`the data file "digits" is missing or damaged (${kind}); build the project again`);
}
