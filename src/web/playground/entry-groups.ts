/** Groups a console's lines under the entries that they follow. */

import type { ConsoleLine } from "../../host/assigns/console.ts";
import { isKill, killedName, type Step } from "./steps.ts";

export interface EntryGroup {
  readonly id: string;
  /** An entry or a kill. Absent for what was printed before the first entry, or after `clear`. */
  readonly entry?: ConsoleLine;
  readonly lines: ConsoleLine[];
  /** The run has been rewound to before this entry. */
  readonly isLater: boolean;
}

export function groupByEntry(
  lines: readonly ConsoleLine[],
  laterLines: readonly ConsoleLine[],
): readonly EntryGroup[] {
  const groups: EntryGroup[] = [];
  // A queued entry is in both lists.
  const laterIds = new Set(laterLines.map(({ id }) => id));
  for (const line of [...lines.filter(({ id }) => !laterIds.has(id)), ...laterLines]) {
    const group = { id: line.id, lines: [], isLater: laterIds.has(line.id) };
    if (line.kind === "entry" || line.isKill) groups.push({ ...group, entry: line });
    else if (groups.length === 0 || line.isClear) groups.push({ ...group, lines: [line] });
    // An entry may answer after a kill.
    else groups.findLast(({ entry }) => line.number === 0 || !entry?.isKill)?.lines.push(line);
  }
  return groups;
}

/** Adds a notice for each kill that could not be repeated, after the lines of the group before it. */
export function withMissedKills(
  groups: readonly EntryGroup[],
  steps: readonly Step[],
): readonly EntryGroup[] {
  const all = [...groups];
  for (const kill of steps.filter(isKill).filter(({ isMissed }) => isMissed)) {
    const { atUs } = kill;
    const index = all.findLastIndex(({ entry, lines }) => ((entry ?? lines[0])?.atUs ?? 0) <= atUs);
    const group = all[index];
    if (group === undefined) continue;
    const text = `The kill of ${killedName(kill)} was skipped: this run has no such process.`;
    const node = (group.entry ?? group.lines[0])?.node ?? "";
    const notice: ConsoleLine = { id: `missed ${atUs}`, atUs, node, kind: "notice", number: 0, text };
    all[index] = { ...group, lines: [...group.lines, notice] };
  }
  return all;
}

/** The groups that the console shows after its last `clear`. */
export function sinceClear(groups: readonly EntryGroup[]): readonly EntryGroup[] {
  return groups.slice(
    Math.max(
      0,
      groups.findLastIndex(({ lines, isLater }) => lines[0]?.isClear && !isLater),
    ),
  );
}
