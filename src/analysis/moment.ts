/** A named moment: a link to an instant of a run that is worth seeing. A feature lists its own in `moments.ts`. */

export interface NamedMoment {
  readonly id: string;
  /** Moments are listed in this order, across all features. */
  readonly position: number;
  readonly title: string;
  /** What one is looking at, and what to do next. */
  readonly story: string;
  readonly scenario: string;
  readonly seed: number;
  readonly atUs: number;
  /** The view in which it is seen best. */
  readonly page: string;
  readonly selection?: string;
}
