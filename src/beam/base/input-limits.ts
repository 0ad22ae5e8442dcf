/** The size limits of plans, journals and links. The page and the command line use the same ones. */

export interface InputLimits {
  /** Inputs in one plan, journal or link. */
  readonly inputs: number;
  /** Size of one file or link. */
  readonly bytes: number;
}

export const INPUT_LIMITS: InputLimits = {
  /**
   * Actions in one plan, journal or link. A plan line with a duration or a repetition makes several.
   * @limit Plans, journals and links
   */
  inputs: 10_000,
  /**
   * The size of one plan, journal or link.
   * @limit Plans, journals and links
   */
  bytes: 5_000_000,
};

/**
 * A file that is given to a run, such as a table.
 * @limit Tables
 */
export const ATTACHMENT_BYTES_MAX = 200_000_000;

/** What `--no-limits` selects. */
export const NO_LIMITS: InputLimits = { inputs: Number.POSITIVE_INFINITY, bytes: Number.POSITIVE_INFINITY };

/** The refusal of a file above the size limit. */
export function tooManyBytes(bytesMax: number): string {
  return `the file is too large: the limit is ${bytesMax / 1_000_000} MB (--no-limits lifts it on the command line)`;
}
