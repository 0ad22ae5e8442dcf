/** The seeds of tests whose claim holds for every seed. The gate runs fixed ones, and `npm run soak` further ones. */

/**
 * `fixed` in the gate; add to it each seed that has ever failed. In the soak, `soakCount` seeds (at most 1,000) from the
 * round's first. The soak runs those tests of the calling file that have the word "seed" in their title.
 */
export function testSeeds(fixed: readonly number[], soakCount: number = fixed.length): readonly number[] {
  const first = process.env["MABEAM_SOAK_SEED"];
  return first === undefined ? fixed : Array.from({ length: soakCount }, (_, index) => Number(first) + index);
}
