/** The size limits of plans, journals and links. The page and the command line use the same ones. */

export interface InputLimits {
  /** Inputs in one plan, journal or link. */
  readonly inputs: number;
  /** Size of one file or link. */
  readonly bytes: number;
}

export const INPUT_LIMITS: InputLimits = { inputs: 10_000, bytes: 5_000_000 };

/** What `--no-limits` selects. */
export const NO_LIMITS: InputLimits = { inputs: Number.POSITIVE_INFINITY, bytes: Number.POSITIVE_INFINITY };
