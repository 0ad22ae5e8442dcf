/** The processes that the picture may draw, each under its supervisor, or else under the process that started it with a link. */

import type { SupervisionAssigns, SupervisionRow } from "../../../host/assigns/views.ts";

/** A process that is gone for good has only the first fields. */
export type Entry = Pick<SupervisionRow, "id" | "parent" | "label" | "kind"> &
  Partial<SupervisionRow> & {
    /** Its parent in the picture is linked to it, but does not supervise it. */
    readonly isLinked?: boolean;
  };

export interface Scope {
  readonly node: string;
  /** The row that the page is about. */
  readonly subject: string | undefined;
  /** Only the program's own processes, with what they hold, and no more of them than fit. */
  readonly isCompact?: boolean | undefined;
}

export const NATURAL: Intl.Collator = new Intl.Collator("en", { numeric: true });

export function entriesOf(
  { order, loose = [], rows, crash }: SupervisionAssigns,
  scope: Scope,
): readonly Entry[] {
  const { node, subject, isCompact } = scope;
  const gone = crash?.exited.filter(({ id, isBack }) => !isBack && rows[id] === undefined) ?? [];
  // What is gone stays about where it was: in the order of starts, and a tree above the other processes.
  gone.sort((a, b) => NATURAL.compare(a.pid, b.pid));
  const isTree = ({ kind, parent }: Entry): boolean => kind === "supervisor" && parent === node;
  const isHidden = ({ id, isIncidental, isPartition }: Entry): boolean =>
    Boolean(isCompact && (isIncidental || isPartition)) && id !== subject;
  const all: Entry[] = [
    ...gone.filter(isTree),
    ...[...order, ...loose].flatMap((id) => rows[id] ?? []),
    ...gone.filter((entry) => !isTree(entry)),
  ].filter((entry) => entry.id.startsWith(`${node}/`) && !isHidden(entry));
  const workers = new Map(
    all.flatMap(({ id, pid, kind, isIncidental }) =>
      pid && kind !== "supervisor" && !isIncidental ? [[pid, id]] : [],
    ),
  );
  return all.map((entry): Entry => {
    const { depth, links, spawner = "" } = entry;
    const parent = depth === 1 && links?.includes(spawner) ? workers.get(spawner) : undefined;
    return parent === undefined ? entry : { ...entry, parent, isLinked: true };
  });
}
