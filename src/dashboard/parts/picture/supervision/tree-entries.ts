/** The processes that the picture may draw, each under its supervisor, or else under the process that started it with a link. */

import { labelAgent } from "#beam/base/index.ts";
import type { SupervisionAssigns, SupervisionRow } from "#worker/assigns/views.ts";

/** A process that is gone for good has only the first fields. */
export type Entry = Pick<SupervisionRow, "id" | "parent" | "label" | "kind"> &
  Partial<SupervisionRow> & {
    /** Its parent in the picture is linked to it, but does not supervise it. */
    readonly isLinked?: boolean;
    /** It runs on another node, so no edge leads to it. */
    readonly isRemote?: boolean;
  };

/** What the picture and its buttons call a process. Sentences keep its registered name. */
export function labelProcess({ label, kind }: Pick<Entry, "label" | "kind">): string {
  return kind === "agent" ? labelAgent(label, "words") : label;
}

/** To OTP it is a worker, but it restarts other processes, so the picture draws it as a supervisor. */
export function isDistributedSupervisor({ id }: Pick<Entry, "id">): boolean {
  return id.endsWith("/distributed_supervisor");
}

export interface Scope {
  readonly node: string;
  /** The row that the page is about. */
  readonly subject: string | undefined;
  /** Only the program's own processes, with what they hold, and no more of them than fit. */
  readonly isCompact?: boolean | undefined;
}

/** The crash that the picture draws as arrows. */
export interface CrashRoute {
  readonly row: string;
  /** The row of the process that starts it again, if one does. */
  readonly restarter: string | null;
  readonly isForecast: boolean;
}

/** The node's latest crash, unless the user has selected a process since, or there is none: then what the subject's crash would do. */
export function chooseCrashRoute(
  { crash, preview }: SupervisionAssigns,
  { node, subject, isCompact, isSelected }: Scope & { readonly isSelected: boolean },
): CrashRoute | undefined {
  if (isCompact) return undefined;
  const row = crash?.exited[0]?.id;
  const forecast =
    preview !== null && preview.row === subject && preview.marks[subject] !== undefined
      ? { row: subject, restarter: preview.restarter ?? null, isForecast: true }
      : undefined;
  if (!row?.startsWith(`${node}/`) || (isSelected && (forecast || row !== subject))) return forecast;
  return { row, restarter: crash?.restarter ?? null, isForecast: false };
}

/** A restarter on another node stands beside the crashed process's parent, so that its arrow can be drawn. */
export function findRemoteRestarter(
  { rows }: SupervisionAssigns,
  entries: readonly Entry[],
  route: CrashRoute | undefined,
): readonly Entry[] {
  const find = (id: string | null | undefined) => entries.find((entry) => entry.id === id);
  const [crashed, restarter] = [find(route?.row), rows[route?.restarter ?? ""]];
  if (crashed === undefined || restarter === undefined || find(restarter.id)) return [];
  const { id, kind, pid, state } = restarter;
  const label = `${restarter.label} on ${nodeOf(id)}`;
  return [{ id, kind, pid, state, label, parent: (find(crashed.parent) ?? crashed).parent, isRemote: true }];
}

export function nodeOf(id: string): string {
  return id.split("/", 1)[0] as string;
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
  // Beside a user's tree, a nameless process that has ended was a client's request or a fault function.
  const isHelper = ({ parent, label }: Entry): boolean =>
    rows[subject ?? ""]?.isOwn === true && parent === node && label.startsWith("#PID");
  const all: Entry[] = [
    ...gone.filter(isTree),
    ...[...order, ...loose].flatMap((id) => rows[id] ?? []),
    ...gone.filter((entry) => !isTree(entry) && !isHelper(entry)),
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
