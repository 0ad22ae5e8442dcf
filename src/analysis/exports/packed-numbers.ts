/**
 * Lossless packing of numbers of which most equal the one before or are a little larger, as cumulative histogram buckets are.
 * Such a number takes one byte, and any other nine.
 */

export interface PackedNumbers {
  /** For each number its increase over the one before, or `ZERO` or `LITERAL`. */
  readonly codes: Uint8Array;
  readonly literals: Float64Array;
}

const ZERO = 254;
const LITERAL = 255;

export function packNumbers(values: readonly number[]): PackedNumbers {
  const codes = new Uint8Array(values.length);
  const literals: number[] = [];
  let before = 0;
  for (let i = 0; i < values.length; i++) {
    const value = values[i] as number;
    const increase = (value - before) & 0xff;
    if (increase < ZERO && Object.is(before + increase, value)) codes[i] = increase;
    else if (Object.is(value, 0)) codes[i] = ZERO;
    else {
      codes[i] = LITERAL;
      literals.push(value);
    }
    before = value;
  }
  return { codes, literals: Float64Array.from(literals) };
}

export function unpackNumbers({ codes, literals }: PackedNumbers): Float64Array {
  const values = new Float64Array(codes.length);
  let value = 0;
  for (let i = 0, literal = 0; i < codes.length; i++) {
    const code = codes[i] as number;
    if (code === LITERAL) value = literals[literal++] as number;
    else value = code === ZERO ? 0 : value + code;
    values[i] = value;
  }
  return values;
}
