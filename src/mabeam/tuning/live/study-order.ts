/** Only one study can run trials at a time, so they take turns. Otherwise one that never rests would starve the others. */

import { type LiveStudy, type Loop, type LoopView, type Trial, TUNING } from "../model/index.ts";

/** First a study with a winner, and then the one that has waited longest. */
export function orderStudies(
  { studies }: Loop,
  view: LoopView,
  winners: readonly Trial[],
): readonly LiveStudy[] {
  const rankOf = ({ id }: LiveStudy): number => {
    if (winners.some(({ study }) => study === id)) return -1;
    return (
      view[TUNING].trials.findLast(({ study, purpose }) => study === id && purpose === "search")?.number ?? 0
    );
  };
  return studies.toSorted((a, b) => rankOf(a) - rankOf(b));
}
