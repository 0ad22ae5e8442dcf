/** What the rows say of one moment: its figures, and a sentence. */

import { csvTable } from "#analysis/exports/csv.ts";
import { FIGURES } from "#analysis/figures/named-figures.ts";
import { formatSeconds, formatVariableValue } from "#analysis/figures/numbers.ts";
import { listed, listedUpTo, percentText } from "#beam/base/index.ts";
import type { Board, NodeLane, NodeRole, Row, Span } from "#worker/assigns/board.ts";
import { formatCount, formatNumber, unbroken } from "../../../../parts/widgets/format.ts";
import { counted } from "../../../../parts/widgets/words.ts";

export const ROLE_WORDS: Readonly<Record<NodeRole, string>> = {
  up: "up",
  leader: "leader",
  down: "down",
  paused: "paused",
  cut_off: "cut off",
};

export function timeText(atS: number): string {
  return unbroken(formatSeconds(atS));
}

export function figureText(
  { unit, variable, figure }: Pick<Row, "unit" | "variable" | "figure">,
  value: number | null = null,
): string {
  if (variable && value !== null) return variable.categories?.[value] ?? formatVariableValue(value);
  if (figure) return FIGURES[figure].format(value !== null && unit === "%" ? value / 100 : value);
  if (unit === "latency") return FIGURES.latency.format(value);
  if (unit === "share") return percentText(value);
  return unit === "count" ? formatCount(value) : formatNumber(value, unit);
}

export function covers([fromS, toS]: Span, atS = Number.NaN): boolean {
  return fromS <= atS && atS <= toS;
}

export function roleAt({ periods }: NodeLane, atS: number | undefined): NodeRole {
  return periods.findLast(({ span }) => covers(span, atS))?.role ?? "up";
}

export function isWorking(role: NodeRole): boolean {
  return role === "up" || role === "leader";
}

export function firingAt({ alerts, timeS }: Board, index: number): readonly Span[] {
  return alerts.flatMap(({ instances }) => instances.filter((span) => covers(span, timeS[index])));
}

export function isOverLimit({ limit, lines, misses }: Row, index: number): boolean {
  if (misses !== undefined) return misses[index] ?? false;
  const value = lines[0]?.values[index];
  if (limit === undefined || value == null) return false;
  return limit.isMinimum ? value < limit.value : value > limit.value;
}

function isInIncident(row: Row, index: number): boolean {
  return row.limit?.clause !== undefined && isOverLimit(row, index);
}

function clauseOf(row: Row, value: number | null | undefined): string {
  return row.limit?.clause?.replace("{}", figureText(row, value)) ?? "";
}

/** A change this soon after an action is that action's own, as of a forced value. */
export const OWN_EFFECT_S = 0.5;

function rolesText(names: readonly string[], role: NodeRole): string {
  return `${listedUpTo(3, names)} ${names.length === 1 ? "was" : "were"} ${ROLE_WORDS[role]}`;
}

/** When the nodes got the role that they have at `atS`, if that was one moment within the range. */
function sinceText(lanes: readonly NodeLane[], atS: number): string {
  const starts = new Set(
    lanes.map(({ periods }) => periods.slice(1).findLast(({ span }) => covers(span, atS))?.span[0]),
  );
  const [fromS] = starts;
  return starts.size === 1 && fromS !== undefined ? ` (since ${timeText(fromS)})` : "";
}

/** One moment in words, for a screen reader. It names no cause: the incident's cards do that. */
export function momentText(board: Board, index: number): string {
  const atS = board.timeS[index];
  if (atS === undefined) return "This range has no samples. Choose another one.";
  if (board.services === null) return "The cluster is starting.";
  if (board.services === undefined) {
    const figures = board.rows.map(
      (row) => `${row.title} was ${figureText(row, row.lines[0]?.values[index])}`,
    );
    return `At ${timeText(atS)}, ${listed(figures) || "no row was shown"}.`;
  }
  const lanesOf = (role: NodeRole) => board.nodes.filter((lane) => roleAt(lane, atS) === role);
  const over = board.rows.filter((row) => isInIncident(row, index));
  const firing = firingAt(board, index).length;
  const clauses = [
    ...over.map((row) => clauseOf(row, row.lines[0]?.values[index])),
    ...(["down", "paused", "cut_off"] as const).flatMap((role) => {
      const names = lanesOf(role).map(({ name }) => name);
      return names.length === 0 ? [] : `${rolesText(names, role)}${sinceText(lanesOf(role), atS)}`;
    }),
    ...(lanesOf("leader").length === 0 ? ["there was no leader"] : []),
    ...(firing > 0 ? [`${counted(firing, "alert")} ${firing === 1 ? "was" : "were"} firing`] : []),
  ];
  return `At ${timeText(atS)}, ${listed(clauses) || "all nodes were up and no alert was firing"}.`;
}

export function rowCsv({ lines, unit, variable }: Row, timeS: Board["timeS"]): string {
  const suffix = unit === "" || unit === "count" ? "" : ` (${unit === "latency" ? "ms" : unit})`;
  const field = (value: number | null = null) =>
    value === null ? undefined : (variable?.categories?.[value] ?? value);
  return csvTable(
    ["time (s)", ...lines.map(({ name }) => name + suffix)],
    timeS.map((atS, index) => [atS, ...lines.map(({ values }) => field(values[index]))]),
  );
}
