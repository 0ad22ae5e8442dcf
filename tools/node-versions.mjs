// Compares Node's version with an `engines` range. It runs before anything is installed, so it cannot use `semver`.

/**
 * Supports `>=`, `^`, a bare major version, and their combination with blanks and `||`. Anything else throws.
 *
 * @param {string} version as process.versions.node gives it
 * @param {string} range
 * @returns {boolean}
 */
export function satisfies(version, range) {
  const [major = 0, minor = 0, patch = 0] = version.split(".").map((part) => Number.parseInt(part, 10));
  /** @type {(comparator: string) => boolean} */
  const holds = (comparator) => {
    if (comparator === "*") return true;
    if (!/^(?:(?:>=|\^)[\d.x]+|\d+)$/.test(comparator)) throw new Error(`Cannot read the range "${range}".`);
    const [majorMin = 0, minorMin = 0, patchMin = 0] = (comparator.match(/\d+/g) ?? []).map(Number);
    const order = major - majorMin || minor - minorMin || patch - patchMin;
    return order >= 0 && (comparator.startsWith(">=") || major === majorMin);
  };
  return range.split("||").some((part) => part.replace(/>= /g, ">=").trim().split(" ").every(holds));
}

/**
 * `^22.12.0 || >=24.0.0` becomes "22 (from 22.12), or 24 and newer".
 *
 * @param {string} range
 * @returns {string}
 */
export function describeRange(range) {
  return range
    .replace(/(\.0)+\b(?!\.)/g, "")
    .replace(/\^(\d+)\S*/g, (part, major) => `${major} (from ${part.slice(1)})`)
    .replace(/>=(\S+)/, "$1 and newer")
    .replace(/ \|\| (?!.*\|)/, ", or ")
    .replace(/ \|\| /g, ", ");
}
