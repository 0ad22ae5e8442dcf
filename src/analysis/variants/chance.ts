/** When two runs count as different. The Tuning page and the command line both judge by this rule. */

/** Two runs differ only if one loses more than this share and this number beyond the other. Less can be chance. */
const NOISE = { share: 0.1, count: 50 } as const;

export function isClearlyMore(lost: number, other: number): boolean {
  return lost - other > Math.max(NOISE.count, NOISE.share * other);
}
