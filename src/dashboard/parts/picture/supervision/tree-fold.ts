/** Chooses which of a node's processes the picture draws, and folds the others into counts. */

import { EVALUATOR_LABEL } from "#beam/world/console.ts";
import type { SupervisionAssigns } from "#worker/assigns/views.ts";
import { formatCount } from "../../widgets/format.ts";
import { MARK_WORDS } from "./row-messages.ts";
import {
  chooseCrashRoute,
  type Entry,
  entriesOf,
  findRemoteRestarter,
  isDistributedSupervisor,
  labelProcess,
  NATURAL,
  type Scope,
} from "./tree-entries.ts";

export interface TreeItem extends Pick<Entry, "pid" | "links" | "isLinked" | "isRemote"> {
  readonly id: string;
  readonly label: string;
  /** What the box says, where that is shorter than `label`. */
  readonly shortLabel?: string | undefined;
  /** `more` stands for the siblings that are not drawn. */
  readonly shape: "supervisor" | "worker" | "more";
  readonly note: string;
  /** The forecast in words, where only the tone shows it. */
  readonly fate?: string | undefined;
  readonly tone?: "forecast" | "loss" | "good" | "warning" | "bad" | undefined;
  readonly backlog: number;
  /** The listed rows that are folded into it, one level deep. */
  readonly folded: readonly string[];
  /** The processes that are folded into it, at any depth. */
  readonly foldedCount: number;
  readonly children: readonly TreeItem[];
}

export interface FoldOptions extends Scope {
  /** The user has selected the subject, so its children, links, monitors and forecast are drawn. */
  readonly isSelected: boolean;
  /** Rows that the user has unfolded. */
  readonly opened: readonly string[];
  /** Lines that fit without scrolling. */
  readonly linesMax: number;
  /** On this many top levels, children go below their supervisor. On deeper ones they go beside it. */
  readonly indentedLevels: number;
  /** The lines that a tree takes, in a layout other than that of `linesOf`. */
  readonly countLines?: (roots: readonly TreeItem[]) => number;
}

/** On a page, a tree with no more processes is drawn whole: in columns if it fits, and as a list even if it has to be scrolled. */
const WHOLE_MAX = 20;
/** Rows that are tried for each reason to draw one. */
const WANTED_MAX = 12;
/** On a page, the most rows that are drawn beside each step of the path, only to give it a context. */
const CONTEXT_MAX = 4;
/** A line holds a supervisor's first child too, so it can have several rows. */
const ROWS_PER_LINE = 3;

export function linesOf(items: readonly TreeItem[], indentedLevels: number): number {
  return items.reduce((sum, { children }) => {
    const below = linesOf(children, indentedLevels - 1);
    // Beside its children, a supervisor needs a second line for its note.
    return sum + (indentedLevels > 0 || below === 0 ? below + 1 : Math.max(2, below));
  }, 0);
}

/** Dynamic supervisors change their size all the time, so the size does not decide. */
function topDown(entries: readonly Entry[]): Entry[] {
  const rank = ({ depth = 0, kind, isDynamic }: Entry): number =>
    3 * depth + (kind !== "supervisor" ? 2 : isDynamic ? 1 : 0);
  return entries.toSorted((a, b) => rank(a) - rank(b));
}

/** The processes that hang, or have crashed and are not back. They are drawn even if the tree then has to be scrolled. */
function listTroubled({ crash }: SupervisionAssigns, entries: readonly Entry[]): string[] {
  const [crashed] = crash?.exited ?? [];
  const stuck = entries.filter(({ state }) => state === "suspended" || state === "restarting");
  return [...(crashed && !crashed.isBack ? [crashed] : []), ...stuck]
    .slice(0, WANTED_MAX)
    .map(({ id }) => id);
}

/** The children of a user's root supervisor. Beside one of them, all are drawn even if the tree then has to be scrolled. */
function listOwnChildren({ rows }: SupervisionAssigns, entries: readonly Entry[], subject = ""): string[] {
  const children = entries.filter(({ isOwn, depth }) => isOwn && depth === 2);
  return rows[subject]?.isOwn ? children.slice(0, WANTED_MAX).map(({ id }) => id) : [];
}

/** The rows that matter now, the most important first. */
function wantedRows(
  { crash, focus, rows }: SupervisionAssigns,
  entries: readonly Entry[],
  { subject, isSelected, isCompact }: FoldOptions,
): string[] {
  const where = (holds: (entry: Entry) => unknown): string[] => entries.filter(holds).map(({ id }) => id);
  const own = isSelected && focus?.row === subject ? focus : null;
  // On a page, a crash elsewhere is folded once the user has turned to another process.
  const told = isCompact || !isSelected || crash?.exited.some(({ id }) => id === subject) ? crash : undefined;
  const isOwnSubject = rows[subject ?? ""]?.isOwn;
  const poolsWithDead = new Set(
    entries.flatMap(({ parent, state }) =>
      state === undefined && rows[parent ?? ""]?.isDynamic ? parent : [],
    ),
  );
  return [
    where(({ label }) => label === EVALUATOR_LABEL),
    topDown(entries.filter(({ isNew, isIncidental }) => isNew && !isIncidental && !crash?.isLatest)).map(
      ({ id }) => id,
    ),
    isOwnSubject
      ? topDown(entries.filter(({ isOwn, isPartition }) => isOwn && !isPartition)).map(({ id }) => id)
      : where(({ kind }) => kind === "agent" && (isCompact || !isSelected)).slice(0, 4),
    where(({ backlog }) => backlog),
    where(({ parent }) => isSelected && parent === subject),
    Object.keys(own?.exit?.marks ?? {}),
    // The living workers of a pool come before the dead ones that they may have replaced.
    where(({ parent, state }) => state !== undefined && poolsWithDead.has(parent)),
    told?.exited.map(({ id }) => id) ?? [],
    told?.restarter ? [told.restarter] : [],
    isCompact ? (own?.relations?.flatMap(({ row }) => row ?? []) ?? []) : [],
    where(({ parent }) => parent === rows[subject ?? ""]?.parent).slice(0, 3),
    where(({ depth, isIncidental }) => depth === 1 && !isIncidental).slice(0, 4),
  ].flatMap((ids) => ids.slice(0, WANTED_MAX));
}

/** The crash in the picture, if the process's supervisor leaves its restart to another process. */
function findDelegatedRestart(assigns: SupervisionAssigns, options: FoldOptions) {
  const route = chooseCrashRoute(assigns, options);
  const crashed = assigns.rows[route?.row ?? ""];
  return crashed?.restart === "temporary" && route?.restarter && route.restarter !== crashed.parent
    ? { ...route, parent: crashed.parent }
    : undefined;
}

function noteOf(
  entry: Entry,
  assigns: SupervisionAssigns,
  options: FoldOptions,
): Pick<TreeItem, "note" | "tone" | "fate"> {
  const { crash, preview, failover } = assigns;
  const { id, state = "stopped", backlog, kind, depth, isIncidental } = entry;
  const waiting = backlog ? `${formatCount(backlog)} in mailbox` : "";
  const exit = crash?.exited.find((one) => one.id === id);
  // A process that is gone has no state.
  if (entry.state === undefined && exit?.wasUnsupervised && !options.isCompact && kind !== "supervisor")
    return { note: "stopped, no supervisor", tone: "bad" };
  if (state !== "running")
    return { note: waiting ? `${state}, ${waiting}` : state, tone: state === "stopped" ? "bad" : "warning" };
  if (waiting) return { note: waiting, tone: "warning" };
  const isForecast = options.isSelected && preview?.row === options.subject;
  const mark = isForecast ? preview?.marks[id] : undefined;
  const summary = options.isCompact ? (entry.summary ?? "") : undefined;
  if (mark !== undefined) {
    const [fate, tone] = [MARK_WORDS[mark], mark === "restarts" ? "forecast" : "loss"] as const;
    if (summary === undefined) return { note: fate, tone };
    return { note: summary, fate, tone: id === options.subject ? undefined : tone };
  }
  const move = failover?.moves.find(({ pid, from, to }) => pid === entry.pid && from !== to);
  if (move !== undefined) return { note: `from ${move.from}`, tone: "good" };
  const back = exit?.isRefilled ? "new" : "restarted";
  if (exit?.isBack) return { note: summary ? `${back}, ${summary}` : back, tone: "good" };
  const delegated = findDelegatedRestart(assigns, options);
  if (id === delegated?.parent) return { note: "only hosts it" };
  if (id === delegated?.restarter)
    return { note: entry.isRemote && !options.countLines ? "" : "restarts it" };
  if (id === delegated?.row) return { note: "temporary child" };
  if (summary !== undefined || entry.label === EVALUATOR_LABEL) return { note: summary ?? "" };
  return { note: depth === 1 && kind !== "supervisor" && !isIncidental ? "no supervisor" : "" };
}

function moreItem(parent: string, count: number, listed: readonly Entry[]): TreeItem {
  return {
    id: `${parent}/`,
    label: `${formatCount(count)} more`,
    shape: "more",
    note: "",
    backlog: 0,
    foldedCount: count,
    children: [],
    isLinked: listed[0]?.isLinked === true,
    folded: listed.map(({ id }) => id),
  };
}

/** Gives the number of the program's processes below an entry, at any depth, listed or not. */
function descendantCounter(below: ReadonlyMap<unknown, readonly Entry[]>): (entry: Entry) => number {
  const counts = new Map<Entry, number>();
  const countBelow = (entry: Entry): number => {
    const count =
      counts.get(entry) ??
      (below.get(entry.id) ?? []).reduce(
        (sum, child) => sum + Number(!child.isIncidental) + countBelow(child),
        entry.hiddenTotal ?? entry.hiddenCount ?? 0,
      );
    counts.set(entry, count);
    return count;
  };
  return countBelow;
}

/** The living come first. A dynamic child is listed last after its restart, but should keep its place. */
const inDynamicOrder = (a: Entry, b: Entry): number =>
  Number(a.state === undefined) - Number(b.state === undefined) ||
  NATURAL.compare(a.label, b.label) ||
  NATURAL.compare(a.id, b.id);

/** A supervisor without a name has its module and its child id. If both are long, the id says enough. */
const idInLabel = (label: string): string | undefined => /^[A-Z][\w.]{15,} "?(\w{12,})"?$/.exec(label)?.[1];

/** Gives the tree in which these entries are drawn, and all others are counted. */
function folderOf(assigns: SupervisionAssigns, entries: readonly Entry[], options: FoldOptions) {
  const { node, subject, isCompact } = options;
  const byId = new Map<string | null | undefined, Entry>(entries.map((entry) => [entry.id, entry]));
  const below = Map.groupBy(entries, ({ parent }) => parent);
  const countBelow = descendantCounter(below);
  // In columns, the restart reaches the process from below, so its siblings stand above it. Dynamic children have no order to keep.
  const lastId = options.countLines && findDelegatedRestart(assigns, options)?.row;
  const itemsBelow = (parent: string, drawn: ReadonlySet<Entry>, isWhole: boolean): TreeItem[] => {
    const all = below.get(parent) ?? [];
    const rest = all.filter((entry) => !drawn.has(entry) && !entry.isIncidental);
    if (rest.length === all.length) return [];
    const { hiddenCount, hiddenTotal = hiddenCount } = byId.get(parent) ?? {};
    const unlisted = (parent === node ? assigns.unlisted?.[node] : hiddenTotal) ?? 0;
    // One row takes no more room than "1 more".
    const isLastDrawn = unlisted === 0 && rest.length === 1;
    const shown = all.filter((entry) => drawn.has(entry) || (isLastDrawn && entry === rest[0]));
    if (byId.get(parent)?.isDynamic) shown.sort(inDynamicOrder);
    const items = shown.map((entry) => itemOf(entry, itemsBelow(entry.id, drawn, isWhole), isWhole));
    const count = rest.reduce((sum, entry) => sum + 1 + countBelow(entry), unlisted);
    if (count > 0 && !isLastDrawn) items.push(moreItem(parent, count, rest));
    if (byId.get(parent)?.isDynamic) items.sort((a, b) => Number(a.id === lastId) - Number(b.id === lastId));
    return items;
  };
  const itemOf = (entry: Entry, children: readonly TreeItem[], isWhole: boolean): TreeItem => {
    const { id, label, kind, strategy, backlog = 0 } = entry;
    const { pid = null, links = [], isLinked = false, isRemote = false } = entry;
    const folded =
      children.length > 0
        ? []
        : (below.get(id) ?? []).flatMap((child) => (child.isIncidental ? [] : child.id));
    const { note, tone, fate } = noteOf(entry, assigns, options);
    const isSupervisor = kind === "supervisor" || isDistributedSupervisor(entry);
    const showsStrategy =
      children.length > 0 &&
      (isWhole || options.countLines || id === subject || id === byId.get(subject)?.parent);
    return {
      ...{ id, label, tone, fate, backlog, folded, children, pid, links, isLinked, isRemote },
      shortLabel: isCompact && kind === "supervisor" ? idInLabel(label) : labelProcess(entry),
      foldedCount: folded.length > 0 ? countBelow(entry) : 0,
      shape: isSupervisor && !(isCompact && entry.summary) ? "supervisor" : "worker",
      note: note || (showsStrategy && strategy !== label && strategy) || "",
    };
  };
  return { byId, treeOf: (drawn: ReadonlySet<Entry>, isWhole = false) => itemsBelow(node, drawn, isWhole) };
}

/** A few siblings of what is drawn, the supervisors with children first. They stay folded. */
function listContext(entries: readonly Entry[], drawn: ReadonlySet<Entry>): Entry[] {
  const open = new Set([...drawn].map(({ parent }) => parent));
  const others = entries
    .filter((entry) => open.has(entry.parent) && !drawn.has(entry))
    .sort((a, b) => Number(!a.childCount) - Number(!b.childCount));
  return [...Map.groupBy(others, ({ parent }) => parent).values()].flatMap((some) =>
    some.slice(0, CONTEXT_MAX),
  );
}

export function foldTree(assigns: SupervisionAssigns, options: FoldOptions): readonly TreeItem[] {
  const { subject, opened, linesMax, indentedLevels, isCompact } = options;
  const route = chooseCrashRoute(assigns, options);
  const local = entriesOf(assigns, options);
  const entries = [...local, ...findRemoteRestarter(assigns, local, route)];
  const { byId, treeOf } = folderOf(assigns, entries, options);
  const { countLines = (roots) => linesOf(roots, indentedLevels) } = options;
  const fits = (some: ReadonlySet<Entry>): boolean => countLines(treeOf(some)) <= linesMax;
  const ofProgram = entries.filter(({ isIncidental }) => !isIncidental);
  const whole = new Set(ofProgram.length > 0 ? ofProgram : entries);
  const rowsMax = ROWS_PER_LINE * linesMax;
  const isSmall = isCompact ? whole.size <= rowsMax : ofProgram.length <= WHOLE_MAX;
  const mayScroll = !isCompact && options.countLines === undefined;
  const isWhole = isSmall && (mayScroll || fits(whole));
  let drawn: ReadonlySet<Entry> = isWhole ? whole : new Set();
  const draw = (id: string | undefined, isForced: boolean): void => {
    if (drawn.has(byId.get(id) as Entry)) return;
    const next = new Set(drawn);
    for (let entry = byId.get(id); entry !== undefined; entry = byId.get(entry.parent)) next.add(entry);
    if (next.size > drawn.size && (isForced || fits(next))) drawn = next;
  };
  for (const id of [subject, route?.row, route?.restarter ?? undefined]) draw(id, true);
  for (const id of listTroubled(assigns, entries)) draw(id, true);
  for (const id of listOwnChildren(assigns, entries, subject)) draw(id, true);
  for (const id of wantedRows(assigns, entries, options)) draw(id, false);
  const isFilled = isCompact || isSmall || subject === undefined;
  for (const { id } of isFilled ? topDown(ofProgram).slice(0, rowsMax) : listContext(ofProgram, drawn))
    draw(id, false);
  for (const id of opened) draw(id, true);
  return treeOf(drawn, isWhole);
}
