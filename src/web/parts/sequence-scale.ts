/** The time axis of a message sequence. Long pauses, in which no message is under way, are shortened. */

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

/** A shortened pause is as wide as this share of the time in which messages are under way. */
const PAUSE_SHARE = 0.15;

/** `busy` must not be empty. `pauseUs` is the width of a shortened pause, for a sequence that has many. */
export function createSequenceScale(busy: readonly Pause[], pauseUs?: number): SequenceScale {
  const sorted = busy.toSorted((a, b) => a.fromUs - b.fromUs);
  const startUs = sorted[0]?.fromUs ?? 0;
  const gaps: Pause[] = [];
  let endUs = startUs;
  for (const { fromUs, toUs } of sorted) {
    if (fromUs > endUs) gaps.push({ fromUs: endUs, toUs: fromUs });
    endUs = Math.max(endUs, fromUs, toUs);
  }
  const spanUs = Math.max(1, endUs - startUs);
  const busyUs = gaps.reduce((rest, { fromUs, toUs }) => rest - (toUs - fromUs), spanUs);
  const widthUs = pauseUs ?? Math.max(PAUSE_SHARE * busyUs, spanUs / 100);
  const pauses = gaps.filter(({ fromUs, toUs }) => toUs - fromUs > 2 * widthUs);
  const drawnUs = (us: number): number =>
    pauses.reduce((drawn, { fromUs, toUs }) => {
      const passed = Math.min(1, Math.max(0, (us - fromUs) / (toUs - fromUs)));
      return drawn - passed * (toUs - fromUs - widthUs);
    }, us - startUs);
  const totalUs = drawnUs(startUs + spanUs);
  return { startUs, spanUs, pauses, shareAt: (us) => drawnUs(us) / totalUs };
}

/** The share of the width that a phase's number needs. */
const LABEL_SHARE = 0.05;

/** The numbers of phases that begin at these shares of the width. Phases too close for a number each share one label. */
export function phaseLabels(shares: readonly number[]): readonly string[] {
  const labels = shares.map(() => "");
  let first = 0;
  for (const [index, share] of shares.entries()) {
    if (share - (shares[first] ?? 0) >= LABEL_SHARE * (index - first > 1 ? 2 : 1)) first = index;
    labels[first] = first === index ? `${index + 1}` : `${first + 1}–${index + 1}`;
  }
  return labels;
}
