/** Chooses which of a node's processes the picture draws, and folds the others into counts. */

import { groupBy } from "../../../engine/base/index.ts";
import { EVALUATOR_LABEL } from "../../../engine/world/console.ts";
import type { SupervisionAssigns } from "../../../host/assigns/views.ts";
import { formatCount } from "../../widgets/format.ts";
import { MARK_WORDS } from "./row-messages.ts";
import { type Entry, entriesOf, NATURAL, type Scope } from "./tree-entries.ts";

export interface TreeItem extends Pick<Entry, "pid" | "links" | "isLinked"> {
  readonly id: string;
  readonly label: string;
  /** `more` stands for the siblings that are not drawn. */
  readonly shape: "supervisor" | "worker" | "more";
  readonly note: string;
  /** The forecast in words, where only the tone shows it. */
  readonly fate?: string | undefined;
  readonly tone?: "forecast" | "loss" | "good" | "warning" | "bad" | undefined;
  readonly backlog: number;
  /** The listed rows that are folded into it, one level deep. */
  readonly folded: readonly string[];
  readonly children: readonly TreeItem[];
}

export interface FoldOptions extends Scope {
  /** The user has selected the subject, so its children, links, monitors and forecast are drawn. */
  readonly isSelected: boolean;
  /** Rows that the user has unfolded. */
  readonly opened: readonly string[];
  /** Lines that fit without scrolling. */
  readonly linesMax: number;
  /** Children go below their supervisor, not beside it. */
  readonly isOutline: boolean;
}

/** A tree with no more processes is drawn whole, even if it has to be scrolled. */
const WHOLE_MAX = 20;
/** A larger one is filled up to this many lines with processes that nothing points at. */
const FILLED_LINES = 9;
/** Rows that are tried for each reason to draw one. */
const WANTED_MAX = 12;

export function linesOf(items: readonly TreeItem[], isOutline: boolean): number {
  return items.reduce((sum, { children }) => {
    const below = linesOf(children, isOutline);
    // Beside its children, a supervisor needs a second line for its note.
    return sum + (isOutline || below === 0 ? below + 1 : Math.max(2, below));
  }, 0);
}

export function nodeOf(id: string): string {
  return id.split("/", 1)[0] as string;
}

/** Dynamic supervisors change their size all the time, so the size does not decide. */
function topDown(entries: readonly Entry[]): Entry[] {
  const rank = ({ depth = 0, kind, isDynamic }: Entry): number =>
    3 * depth + (kind !== "supervisor" ? 2 : isDynamic ? 1 : 0);
  return entries.toSorted((a, b) => rank(a) - rank(b));
}

/** The rows that matter now, the most important first. */
function wantedRows(
  { crash, focus, rows }: SupervisionAssigns,
  entries: readonly Entry[],
  { subject, isSelected }: FoldOptions,
): string[] {
  const where = (holds: (entry: Entry) => unknown): string[] => entries.filter(holds).map(({ id }) => id);
  const own = isSelected && focus?.row === subject ? focus : null;
  return [
    where(({ label }) => label === EVALUATOR_LABEL),
    topDown(entries.filter(({ isNew, isIncidental }) => isNew && !isIncidental && !crash?.isLatest)).map(
      ({ id }) => id,
    ),
    where(({ kind }) => kind === "agent").slice(0, 4),
    where(({ backlog, state }) => backlog || state === "suspended" || state === "restarting"),
    where(({ parent }) => isSelected && parent === subject),
    Object.keys(own?.exit?.marks ?? {}),
    crash?.exited.map(({ id }) => id) ?? [],
    crash?.restarter ? [crash.restarter] : [],
    own?.relations?.flatMap(({ row }) => row ?? []) ?? [],
    where(({ parent }) => parent === rows[subject ?? ""]?.parent).slice(0, 3),
    where(({ depth, isIncidental }) => depth === 1 && !isIncidental).slice(0, 4),
  ].flatMap((ids) => ids.slice(0, WANTED_MAX));
}

function noteOf(
  entry: Entry,
  { crash, preview, failover }: SupervisionAssigns,
  options: FoldOptions,
): Pick<TreeItem, "note" | "tone" | "fate"> {
  const { id, state = "stopped", backlog, kind, depth, isIncidental } = entry;
  const waiting = backlog ? `${formatCount(backlog)} in mailbox` : "";
  if (state !== "running")
    return { note: waiting ? `${state}, ${waiting}` : state, tone: state === "stopped" ? "bad" : "warning" };
  if (waiting) return { note: waiting, tone: "warning" };
  const exit = crash?.exited.find((one) => one.id === id);
  const isForecast = options.isSelected && preview?.row === options.subject;
  const mark = isForecast ? preview?.marks[id] : undefined;
  const summary = options.isCompact ? (entry.summary ?? "") : undefined;
  if (mark !== undefined) {
    const [fate, tone] = [MARK_WORDS[mark].short, mark === "restarts" ? "forecast" : "loss"] as const;
    if (summary === undefined) return { note: fate, tone };
    return { note: summary, fate, tone: id === options.subject ? undefined : tone };
  }
  const move = failover?.moves.find(({ pid, from, to }) => pid === entry.pid && from !== to);
  if (move !== undefined) return { note: `from ${move.from}`, tone: "good" };
  const back = exit?.isRefilled ? "new" : "restarted";
  if (exit?.isBack) return { note: summary ? `${back}, ${summary}` : back, tone: "good" };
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
    children: [],
    isLinked: listed[0]?.isLinked === true,
    folded: listed.map(({ id }) => id),
  };
}

export function foldTree(assigns: SupervisionAssigns, options: FoldOptions): readonly TreeItem[] {
  const { node, subject, opened, linesMax, isOutline, isCompact } = options;
  const entries = entriesOf(assigns, options);
  const byId = new Map<string | null | undefined, Entry>(entries.map((entry) => [entry.id, entry]));
  const below = groupBy(entries, ({ parent }) => parent);
  const ofProgram = entries.filter(({ isIncidental }) => !isIncidental);
  const isWhole = ofProgram.length <= WHOLE_MAX;
  const itemsBelow = (parent: string, drawn: ReadonlySet<Entry>): TreeItem[] => {
    const all = below.get(parent) ?? [];
    const rest = all.filter((entry) => !drawn.has(entry) && !entry.isIncidental);
    if (rest.length === all.length) return [];
    const count =
      rest.length + ((parent === node ? assigns.unlisted?.[node] : byId.get(parent)?.hiddenCount) ?? 0);
    // One process takes no more room than "1 more".
    const isLastDrawn = count === 1 && rest.length === 1;
    const shown = all.filter((entry) => drawn.has(entry) || (isLastDrawn && entry === rest[0]));
    // A dynamic child is listed last after its restart, but should keep its place. Those that are gone come last.
    if (byId.get(parent)?.isDynamic)
      shown.sort(
        (a, b) =>
          Number(a.state === undefined) - Number(b.state === undefined) ||
          NATURAL.compare(a.label, b.label) ||
          NATURAL.compare(a.id, b.id),
      );
    const items = shown.map((entry) => itemOf(entry, itemsBelow(entry.id, drawn)));
    if (count === 0 || isLastDrawn) return items;
    return [...items, moreItem(parent, count, rest)];
  };
  const itemOf = (entry: Entry, children: readonly TreeItem[]): TreeItem => {
    const { id, label, kind, strategy, backlog = 0, childCount } = entry;
    const { pid = null, links = [], isLinked = false } = entry;
    const folded =
      children.length > 0
        ? []
        : (below.get(id) ?? []).flatMap((child) => (child.isIncidental ? [] : child.id));
    const { note, tone, fate } = noteOf(entry, assigns, options);
    const showsStrategy =
      children.length > 0 && (isWhole || id === subject || id === byId.get(subject)?.parent);
    return {
      ...{ id, tone, fate, backlog, folded, children, pid, links, isLinked },
      label: folded.length > 0 ? `${label} +${formatCount(childCount || folded.length)}` : label,
      shape: kind === "supervisor" && !(isCompact && entry.summary) ? kind : "worker",
      note: note || (showsStrategy && strategy !== label && strategy) || "",
    };
  };
  let drawn: ReadonlySet<Entry> = new Set();
  const draw = (id: string | undefined, limit?: number): void => {
    const next = new Set(drawn);
    for (let entry = byId.get(id); entry !== undefined; entry = byId.get(entry.parent)) next.add(entry);
    if (
      next.size > drawn.size &&
      (limit === undefined || linesOf(itemsBelow(node, next), isOutline) <= limit)
    )
      drawn = next;
  };
  if (isWhole) drawn = new Set(ofProgram.length > 0 ? ofProgram : entries);
  if (isCompact && linesOf(itemsBelow(node, drawn), isOutline) > linesMax) drawn = new Set();
  draw(subject);
  for (const id of wantedRows(assigns, entries, options)) draw(id, linesMax);
  for (const { id } of topDown(ofProgram).slice(0, isCompact ? WHOLE_MAX : WANTED_MAX))
    draw(id, isCompact ? linesMax : Math.min(linesMax, FILLED_LINES));
  for (const id of opened) draw(id);
  return itemsBelow(node, drawn);
}
