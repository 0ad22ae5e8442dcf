/** Presses "Next message" on a headless figure until its end. */

import { toNextMessage } from "#dashboard/parts/figures/next-message.ts";
import type { FigureReading, HeadlessFigure } from "./figure-run.ts";

/** What the figure shows after each press. */
export async function stepThrough(figure: HeadlessFigure): Promise<readonly FigureReading[]> {
  const momentOf = (reading: FigureReading) => ({ ...reading, nowUs: reading.run.nowUs });
  const stops: FigureReading[] = [];
  let moment = momentOf(figure.read());
  for (;;) {
    const next = await toNextMessage(moment, figure.endUs(), async (us) => momentOf(figure.seek(us)));
    if (next.nowUs === moment.nowUs) return stops;
    stops.push(next);
    moment = next;
  }
}
