/** Groups a console's lines under the entries that they follow. */

import type { ConsoleLine } from "../../host/assigns/console.ts";

export interface EntryGroup {
  readonly id: string;
  /** Absent for what was printed before the first entry. */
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
    if (line.kind === "entry") groups.push({ ...group, entry: line });
    else if (groups.length === 0) groups.push({ ...group, lines: [line] });
    else groups.at(-1)?.lines.push(line);
  }
  return groups;
}
