/** The digits that agents learn from, out of the data file that a scenario asks for as `resources: ["digits"]`. */

import { isSameVector } from "#beam/numeric/index.ts";
import type { Resources } from "#beam/world/scenario.ts";
import { decodeDigits, splitDigits } from "./digits-format.ts";

type Digits = ReturnType<typeof splitDigits>;

/** Decoding takes as long as seconds of a run, and a thread builds many worlds from the same file. */
let last: { readonly file: Uint8Array; readonly digits: Digits } | undefined;

/** The training set, without and with the drawn digits, and the held-out set. */
export function digitsOf(resources: Resources): Digits {
  const file = resources["digits"] ?? new Uint8Array();
  if (last !== undefined && isSameVector(last.file, file)) return last.digits;
  const decoded = decodeDigits(file);
  if (!decoded.ok)
    throw new Error(
      `the data file "digits" is missing or damaged (${decoded.error.kind}); build the project again`,
    );
  last = { file: new Uint8Array(file), digits: splitDigits(decoded.value) };
  return last.digits;
}
