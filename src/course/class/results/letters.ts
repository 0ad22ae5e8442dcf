/**
 * The alphabet of codes that people read aloud and type: Crockford's base 32, which leaves out I, L, O and U, so that
 * nothing can be mistaken for 1, 0 or V. It is case-insensitive.
 *
 * Codes come in groups of four: three data letters and a check letter. The check letter is linear over GF(32), with a
 * different weight for each position, so it detects any single wrong letter and any transposition. It also covers the
 * group's index.
 */

export const LETTERS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/** Data letters per group; a check letter follows them. */
export const GROUP_DATA = 3;
export const GROUP_LENGTH = GROUP_DATA + 1;

/** Normalizes typed text: upper case, with O, I, L and U replaced by their look-alikes in the alphabet. */
export function meantLetters(text: string): string {
  return text.toUpperCase().replaceAll("O", "0").replace(/[IL]/g, "1").replaceAll("U", "V");
}

/** A number in `length` letters, highest first. */
export function toLetters(value: bigint, length: number): string {
  let text = "";
  for (let i = 0, rest = value; i < length; i++, rest >>= 5n) text = LETTERS[Number(rest & 31n)] + text;
  return text;
}

export function fromLetters(text: string): bigint {
  return [...text].reduce((value, letter) => (value << 5n) | BigInt(LETTERS.indexOf(letter)), 0n);
}

/** `data`, a multiple of three letters, in checked groups. */
export function toGroups(data: string): readonly string[] {
  const groups: string[] = [];
  for (let at = 0; at < data.length; at += GROUP_DATA) {
    const letters = data.slice(at, at + GROUP_DATA);
    groups.push(letters + checkLetter(letters, groups.length));
  }
  return groups;
}

/** Whether a group's check letter is valid for its data and index. */
export function isWholeGroup(group: string, place: number): boolean {
  const isWritten = group.length === GROUP_LENGTH && [...group].every((letter) => LETTERS.includes(letter));
  return isWritten && group.at(-1) === checkLetter(group.slice(0, GROUP_DATA), place);
}

function checkLetter(letters: string, place: number): string {
  const sum = [...letters].reduce((total, letter, i) => total ^ times(LETTERS.indexOf(letter), 2 << i), 0);
  return LETTERS[sum ^ ((place + 1) & 31)] ?? "";
}

/** Multiplication in GF(32): polynomials over GF(2), modulo x^5 + x^2 + 1. */
function times(a: number, b: number): number {
  let product = 0;
  for (let bit = 0, power = a; bit < 5; bit++) {
    if (((b >> bit) & 1) === 1) product ^= power;
    power = (power << 1) ^ ((power & 16) === 0 ? 0 : 0b100101);
  }
  return product & 31;
}
