/** What a crash did to registered names. A crash is not over until a lookup finds its processes again. */

import { type Exit, liveProcess } from "../../../analysis/crash/crash.ts";
import type { NameGap } from "../../../analysis/crash/crash-words.ts";
import type { Holding } from "../../../analysis/run/ownership-log.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { periodsOf, recordedNames } from "../../../host/views/name-lanes.ts";

/**
 * The names of restarted processes, and those that living processes lost with a registry's table. The gap that ended last
 * comes first, and one that lasts comes before it.
 */
export function listNameGaps(run: Run, exits: readonly Exit[]): readonly NameGap[] {
  const byPid = new Map(exits.map((exit) => [exit.pid, exit]));
  const [first, last] = [exits[0], exits.at(-1)] as [Exit, Exit];
  const isLostInCrash = ({ pid, end }: Holding): boolean =>
    end?.cause === "table_lost"
      ? end.node === first.pid.node && first.atUs <= end.atUs && end.atUs <= last.atUs
      : end !== undefined && end.atUs >= first.atUs && byPid.has(pid);
  const gaps = recordedNames(run).flatMap((name): NameGap[] => {
    const lost = name.holdings.find(isLostInCrash);
    if (lost?.end === undefined) return [];
    const { step, atUs } = lost.end;
    const exit = byPid.get(lost.pid);
    const heir = exit === undefined ? lost.pid : exit.successor?.pid;
    const back = name.holdings.find(({ pid, start }) => pid === heir && start.step >= step)?.start;
    const isAwaited = exit === undefined && name.holdings.at(-1) === lost && liveProcess(run.world, lost.pid);
    if (back === undefined && !isAwaited) return [];
    const lengthsUs = periodsOf(name).flatMap(({ holderCount, fromUs, toUs }) =>
      holderCount === 0 && fromUs >= atUs && toUs !== null && toUs <= (back?.atUs ?? 0) ? toUs - fromUs : [],
    );
    return [
      { name: name.label, pid: lost.pid, backUs: back?.atUs ?? null, lengthUs: Math.max(0, ...lengthsUs) },
    ];
  });
  return gaps.sort((a, b) => (b.backUs ?? Number.MAX_VALUE) - (a.backUs ?? Number.MAX_VALUE));
}
