/**
 * A fast approximate logarithm for callers that round the result and fall back to `ln` only when the error could change the
 * rounding (Ziv, "Fast evaluation of elementary mathematical functions with correctly rounded last bit", 1991).
 *
 * Method: the top eight fraction bits select a table centre c, and ln(c·(1 + r)) ≈ ln c + r − r²/2 with |r| ≤ 2⁻⁹.
 */

import { ln } from "./ln.ts";

/** Upper bound on the distance of the result from the logarithm of any number within 2⁻³² of the argument. */
export const ROUGH_LN_ERROR = 1e-7;

/** Two entries per centre: its logarithm, and its reciprocal times 2⁻³². */
const TABLE = Float64Array.from({ length: 512 }, (_, i) => {
  const centre = (256.5 + (i >> 1)) / 512;
  return i % 2 === 0 ? ln(centre) : 1 / 0x1_0000_0000 / centre;
});

/** ln(word / 2³²) for an unsigned 32-bit word. NaN if that ratio is below 2⁻⁸, where too few significant bits remain. */
export function roughLn(word: number): number {
  const zeros = Math.clz32(word);
  const leading = (word << zeros) >>> 0;
  const at = (leading >>> 22) & 510;
  const r = leading * (TABLE[at + 1] as number) - 1;
  return zeros > 7 ? Number.NaN : (TABLE[at] as number) - zeros * Math.LN2 + r - 0.5 * r * r;
}
