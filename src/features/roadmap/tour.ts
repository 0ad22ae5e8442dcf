/** The guided tour "From debt to production": for each phase, the same seed and faults before it and after it. */

import { ensure } from "../../engine/base/index.ts";
import { CRITERIA } from "./criteria/all.ts";
import type { Criterion, ShownAt } from "./criteria/criterion.ts";

export interface TourStop extends Required<ShownAt> {
  readonly caption: string;
  readonly stage: number;
}

/** A criterion that the stage meets and the one before misses, with a caption for each. */
interface Contrast {
  readonly criterion: Criterion;
  readonly stage: number;
  readonly captions: readonly [before: string, after: string];
}

function contrast(id: string, stage: number, ...captions: Contrast["captions"]): Contrast {
  const criterion = CRITERIA.find((one) => one.id === id);
  return { criterion: ensure(criterion, `the tour names the unknown criterion ${id}`), stage, captions };
}

export const CONTRASTS: readonly Contrast[] = [contrast("architectural_consistency", 3, "x", "y")];

function stopsOf({ criterion: { experiment, shownAt }, stage, captions }: Contrast): TourStop[] {
  return captions.map((text, at) => {
    const shown = stage - 1 + at;
    return { setup: experiment.setup, ...shownAt, stage: shown, caption: `Stage ${shown}. ${text}` };
  });
}

const MIGRATION = {
  parameters: {},
  plan: `at 4 s: apply stage 1
at 6 s: apply stage 2
at 8 s: apply stage 3
at 10 s: apply stage 4
at 14 s: apply stage 3`,
};

export const TOUR: readonly TourStop[] = [
  {
    caption:
      "From debt to production. At stage 0 the agents learn and all looks well, until something fails. Arrow keys turn, Space plays.",
    stage: 0,
    setup: MIGRATION,
    seconds: 3.5,
    page: "overview",
  },
  ...CONTRASTS.flatMap(stopsOf),
  {
    caption:
      "The first run again: stages 1 to 4 were applied one by one, without a restart, while the agents trained.",
    stage: 0,
    setup: MIGRATION,
    seconds: 13,
    page: "overview",
  },
  {
    caption:
      "A stage can be rolled back too: this run is at stage 3 again. Press Measure to check every criterion yourself.",
    stage: 0,
    setup: MIGRATION,
    seconds: 15,
    page: "roadmap",
  },
];
