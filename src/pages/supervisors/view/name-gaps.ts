/** What a crash did to registered names. A crash is not over until a lookup finds its processes again. */

import type { Exit } from "../../../analysis/crash/crash.ts";
import type { NameGap } from "../../../analysis/crash/crash-words.ts";
import { listLostNames } from "../../../analysis/crash/recovery.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { periodsOf, recordedNames } from "../../../host/views/name-lanes.ts";

/**
 * The names of restarted processes, and those that living processes lost with a registry's table. The gap that ended last
 * comes first, and one that lasts comes before it.
 */
export function listNameGaps(run: Run, exits: readonly Exit[]): readonly NameGap[] {
  const gaps = listLostNames(run.world, exits, recordedNames(run)).map(({ of: name, ...lost }): NameGap => {
    const lengthsUs = periodsOf(name).flatMap(({ holderCount, fromUs, toUs }) =>
      holderCount === 0 && fromUs >= lost.lostUs && toUs !== null && toUs <= (lost.backUs ?? 0)
        ? toUs - fromUs
        : [],
    );
    return { ...lost, name: name.label, lengthUs: Math.max(0, ...lengthsUs) };
  });
  return gaps.sort((a, b) => (b.backUs ?? Number.MAX_VALUE) - (a.backUs ?? Number.MAX_VALUE));
}
