/** The digits in another handwriting: a covariate shift that a person can see, and that keeps every label. */

import type { Dataset } from "./dataset.ts";

const SIDE = 8;
/** Each row of pixels moves so far to the right of the row below it, which is a slant of 31°. */
const SHEAR = 0.6;

/** Shears each image about its middle, with linear interpolation. Ink that leaves the image is lost. */
export function slanted(digits: Dataset): Dataset {
  const { features } = digits;
  const sheared = features.map((_, at) => {
    const [x, y] = [at % SIDE, Math.floor(at / SIDE) % SIDE];
    const inkAt = (column: number): number =>
      column >= 0 && column < SIDE ? (features[at - x + column] as number) : 0;
    const source = x + SHEAR * (y - (SIDE - 1) / 2);
    const left = Math.floor(source);
    return (left + 1 - source) * inkAt(left) + (source - left) * inkAt(left + 1);
  });
  return { ...digits, features: sheared };
}
