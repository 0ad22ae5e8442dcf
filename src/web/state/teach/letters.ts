/**
 * The letters of codes that people read aloud and type: Crockford's base 32, which leaves out I, L, O and U, so that
 * nothing can be taken for 1, 0 or V. Small and capital letters are the same.
 *
 * Codes go in groups of four: three letters and their check letter. The check letter is linear over the field with 32
 * elements, with another weight for each place, so that it sees every wrong letter and every two that changed places;
 * it also knows the place of its group.
 */

export const LETTERS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/** Letters of a group that carry something; one more checks them. */
export const GROUP_DATA = 3;
export const GROUP_LENGTH = GROUP_DATA + 1;

/** Text as it was meant: capitals, and those letters that do not exist as the digits they look like. */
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

/** Whether the letters of a group fit each other and its place. */
export function isWholeGroup(group: string, place: number): boolean {
  const isWritten = group.length === GROUP_LENGTH && [...group].every((letter) => LETTERS.includes(letter));
  return isWritten && group.at(-1) === checkLetter(group.slice(0, GROUP_DATA), place);
}

function checkLetter(letters: string, place: number): string {
  const sum = [...letters].reduce((total, letter, i) => total ^ times(LETTERS.indexOf(letter), 2 << i), 0);
  return LETTERS[sum ^ ((place + 1) & 31)] ?? "";
}

/** Product in the field of 32 elements: polynomials over two, modulo x^5 + x^2 + 1. */
function times(a: number, b: number): number {
  let product = 0;
  for (let bit = 0, power = a; bit < 5; bit++) {
    if (((b >> bit) & 1) === 1) product ^= power;
    power = (power << 1) ^ ((power & 16) === 0 ? 0 : 0b100101);
  }
  return product & 31;
}
