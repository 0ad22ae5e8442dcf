/** Groups a console's lines under the entries that they follow. */

import type { ConsoleAssigns, ConsoleLine } from "#worker/assigns/console.ts";
import type { InputRecord } from "#worker/protocol.ts";
import { missedNotice, type RecordedInput } from "./recorded-inputs.ts";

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

/** Adds a notice for each input that could not be repeated, after the lines of the group before it. */
export function withMissedInputs(
  groups: readonly EntryGroup[],
  inputs: readonly RecordedInput[],
): readonly EntryGroup[] {
  const all = [...groups];
  for (const [number, input] of inputs.entries()) {
    if (input.whyMissed === undefined) continue;
    const { atUs } = input;
    const index = all.findLastIndex(({ entry, lines }) => ((entry ?? lines[0])?.atUs ?? 0) <= atUs);
    const group = all[index];
    if (group === undefined) continue;
    const text = missedNotice(input);
    const node = (group.entry ?? group.lines[0])?.node ?? "";
    const notice: ConsoleLine = { id: `missed ${number}`, atUs, node, kind: "notice", number: 0, text };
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

/**
 * Whether the frame shows the console of the newest entry, after that entry has taken effect. The run lists an input 1 µs before it
 * takes effect, and a frame from that moment has neither the entry nor a waiting console.
 */
export function showsNewestEntry(
  { node, reachedInputs = [] }: Pick<ConsoleAssigns, "node" | "reachedInputs">,
  given: readonly InputRecord[],
): boolean {
  const newest = given.findLast(({ action }) => action.kind === "console");
  if (newest === undefined) return true;
  return newest.action.target === node && newest.atUs <= (reachedInputs.at(-1)?.atUs ?? -1);
}
