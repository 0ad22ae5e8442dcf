/** The time axis of the Messages picture. Long pauses, in which no message is under way, are shortened. */

export interface Pause {
  readonly fromUs: number;
  readonly toUs: number;
}

export interface SequenceScale {
  readonly startUs: number;
  readonly spanUs: number;
  /** Those that were shortened. */
  readonly pauses: readonly Pause[];
  /** From 0 to 1. */
  shareAt(us: number): number;
}

/** `busy` must not be empty. `widthUs` is the width of a shortened pause. */
export function createSequenceScale(busy: readonly Pause[], widthUs: number): SequenceScale {
  const sorted = busy.toSorted((a, b) => a.fromUs - b.fromUs);
  const startUs = sorted[0]?.fromUs ?? 0;
  const gaps: Pause[] = [];
  let endUs = startUs;
  for (const { fromUs, toUs } of sorted) {
    if (fromUs > endUs) gaps.push({ fromUs: endUs, toUs: fromUs });
    endUs = Math.max(endUs, fromUs, toUs);
  }
  const spanUs = Math.max(1, endUs - startUs);
  const pauses = gaps.filter(({ fromUs, toUs }) => toUs - fromUs > 2 * widthUs);
  const drawnUs = (us: number): number =>
    pauses.reduce((drawn, { fromUs, toUs }) => {
      const passed = Math.min(1, Math.max(0, (us - fromUs) / (toUs - fromUs)));
      return drawn - passed * (toUs - fromUs - widthUs);
    }, us - startUs);
  const totalUs = drawnUs(startUs + spanUs);
  return { startUs, spanUs, pauses, shareAt: (us) => drawnUs(us) / totalUs };
}
