/** What the Telemetry page says of one moment: its figures, and the sentence above the rows. */

import { csvTable } from "../../../../analysis/exports/csv.ts";
import { FIGURES } from "../../../../analysis/figures/named-figures.ts";
import { formatSeconds, formatVariableValue } from "../../../../analysis/figures/numbers.ts";
import { listed, listedUpTo } from "../../../../engine/base/index.ts";
import type { TopicOutcome } from "../../../../web/picture/topic.tsx";
import { formatCount, formatNumber, formatShare, unbroken } from "../../../../web/widgets/format.ts";
import { counted } from "../../../../web/widgets/words.ts";
import type { Board, NodeLane, NodeRole, Row, Span } from "../../view/telemetry/assigns.ts";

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
  if (unit === "share") return formatShare(value);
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

export function isOverLimit({ limit, lines }: Row, index: number): boolean {
  const value = lines[0]?.values[index];
  if (limit === undefined || value == null) return false;
  return limit.isMinimum ? value < limit.value : value > limit.value;
}

function isInIncident(row: Row, index: number): boolean {
  return row.limit?.clause !== undefined && isOverLimit(row, index);
}

function clauseOf(row: Row, value: number | null | undefined, prefix = ""): string {
  return row.limit?.clause?.replace("{}", prefix + figureText(row, value)) ?? "";
}

/**
 * A stretch of moments in which some row was over its limit, as their indices. It is the one that is still going on, if an
 * action began it, and otherwise the longest.
 */
function incidentOf(board: Board): readonly number[] {
  const { rows, timeS } = board;
  let [longest, current]: [number[], number[]] = [[], []];
  for (const index of timeS.keys()) {
    if (rows.some((row) => isInIncident(row, index))) current.push(index);
    else current = [];
    if (current.length >= longest.length) longest = current;
  }
  return causeOf(board, current) === undefined ? longest : current;
}

/** The user's action shortly before an incident. */
function causeOf(board: Board, [first]: readonly number[]): Board["happenings"][number] | undefined {
  return first === undefined
    ? undefined
    : marksBefore(board, board.timeS[first] ?? 0).findLast(({ kind }) => kind === "action");
}

/** The times of the incident's samples. If an action put more rows over their limits, only the samples after that action count. */
function incidentTimesS(board: Board): readonly number[] {
  const incident = incidentOf(board);
  const timesS = incident.map((index) => board.timeS[index] ?? 0);
  const counts = incident.map((index) => board.rows.filter((row) => isInIncident(row, index)).length);
  for (const { kind, atS } of board.happenings) {
    const before = counts.filter((_, at) => (timesS[at] ?? 0) < atS);
    // A sample counts the second before it, so this is the first that shows only what followed.
    const after = timesS.findIndex((timeS) => timeS - 1 >= atS);
    if (kind === "action" && before.length > 0 && (counts[after] ?? 0) > Math.max(...before))
      return timesS.slice(after);
  }
  return timesS;
}

/** A moment of the incident that shows it uncured. A second's figures outlast the cure that came within it. */
export function incidentMomentS(board: Board): number | undefined {
  const timesS = incidentTimesS(board);
  const cure = board.happenings.find(
    ({ label, kind, atS }) => label && kind !== "context" && atS > (timesS[0] ?? 0),
  );
  const uncured = timesS.filter((atS) => atS < (cure?.atS ?? Infinity));
  return uncured[uncured.length >> 1];
}

/** A mark is told with the start or the end of an incident if it came at most this long before. */
const RELATED_S = 4;
/** A change this soon after an action is that action's own, as of a forced value. */
export const OWN_EFFECT_S = 0.5;

function marksBefore({ happenings }: Board, untilS: number): Board["happenings"] {
  return happenings.filter(
    ({ label, kind, atS }) => label && kind !== "context" && covers([untilS - RELATED_S, untilS], atS),
  );
}

/** The newest loss of nodes that is over, for a range in which no row has passed its limit. */
function pastAbsenceText({ nodes, timeS }: Board, index: number): string {
  const absences = nodes
    .flatMap(({ name, periods }) => periods.slice(0, -1).map((period) => ({ name, ...period })))
    .filter(({ role, span }) => !isWorking(role) && span[1] <= (timeS[index] ?? 0))
    .sort((a, b) => a.span[1] - b.span[1]);
  const last = absences.at(-1);
  if (last === undefined) return "";
  const names = absences.flatMap(({ name, role, span }) =>
    role === last.role && span.join() === last.span.join() ? name : [],
  );
  return `${rolesText(names, last.role)} from ${last.span.map(timeText).join(" to ")}. `;
}

function rolesText(names: readonly string[], role: NodeRole): string {
  return `${listedUpTo(3, names)} ${names.length === 1 ? "was" : "were"} ${ROLE_WORDS[role]}`;
}

function pastIncidentText(board: Board, index: number): string {
  const incident = incidentOf(board);
  const [first = index, last = index] = [incident[0], incident.at(-1)];
  if (incident.length === 0) return pastAbsenceText(board, index);
  const cause = causeOf(board, incident);
  const causeText = cause ? `${cause.text} ` : "";
  if (last >= index) return first <= index ? causeText : "";
  const clauses = board.rows
    .filter((row) => incident.some((at) => isInIncident(row, at)))
    .map((row) =>
      clauseOf(
        row,
        (row.limit?.isMinimum ? Math.min : Math.max)(
          ...incident.flatMap((at) => row.lines[0]?.values[at] ?? []),
        ),
        first < last ? (row.limit?.isMinimum ? "down to " : "up to ") : "",
      ),
    );
  const [fromS = 0, toS = 0] = [board.timeS[first], board.timeS[last]];
  const later = marksBefore(board, toS + 1).filter(
    ({ atS }) => atS > Math.max(fromS - 1, (cause?.atS ?? 0) + OWN_EFFECT_S),
  );
  const cure = later.findLast(({ atS }) => atS <= toS) ?? later[0];
  const isTakenOver =
    board.nodes.some(
      (lane) =>
        isWorking(roleAt(lane, fromS - 2)) &&
        roleAt(lane, fromS) === "down" &&
        roleAt(lane, board.timeS[last + 1]) === "down",
    ) && board.nodes.some((lane) => roleAt(lane, board.timeS[last + 1]) === "leader");
  return [
    causeText,
    // A sample counts the second before it.
    `Between ${Number(Math.max(cause?.atS ?? 0, fromS - 1).toFixed(1))} and ${toS}\u00a0s, ${listed(clauses)}. `,
    cure
      ? `That ended after ${cure.text.charAt(0).toLowerCase()}${cure.text.slice(1)} `
      : isTakenOver
        ? "Then the other nodes took over. "
        : "",
  ].join("");
}

/** When the nodes got the role that they have at `atS`, if that was one moment within the range. */
function sinceText(lanes: readonly NodeLane[], atS: number): string {
  const starts = new Set(
    lanes.map(({ periods }) => periods.slice(1).findLast(({ span }) => covers(span, atS))?.span[0]),
  );
  const [fromS] = starts;
  return starts.size === 1 && fromS !== undefined ? ` (since ${timeText(fromS)})` : "";
}

/** Unless the user has chosen the moment, the sentence begins with the incident that is over, or with the cause of the present one. */
export function outcomeAt(board: Board, index: number, isChosen: boolean): TopicOutcome {
  const atS = board.timeS[index];
  if (atS === undefined) return { tone: "neutral", text: "This range has no samples. Choose another one." };
  if (board.services === null) return { tone: "pending", text: "The cluster is starting." };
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
  const earlier = isChosen ? "" : pastIncidentText(board, index);
  const guarded = board.rows.filter(({ limit, lines }) => limit?.clause && lines[0]?.values[index] != null);
  const spared =
    earlier === "" && clauses.length > 0 && over.length === 0 && guarded.length > 0
      ? ` The objectives for ${listed(guarded.map(({ title }) => title.toLowerCase()))} were met${incidentOf(board).some((at) => at < index) ? " again" : ""} in that second.`
      : "";
  return {
    tone: over.length > 0 ? "bad" : clauses.length > 0 ? "warning" : "neutral",
    text: `${earlier}At ${timeText(atS)}, ${listed(clauses) || "all nodes were up and no alert was firing"}.${spared}`,
  };
}

/** The action behind the sentence: the one that began the incident, or else the last before the moment. */
export function inputBehind(board: Board, index: number, isChosen: boolean): number | undefined {
  const [first] = isChosen ? [] : incidentOf(board);
  const lastUntil = (at: number): number | undefined =>
    board.happenings.findLast(({ input, atS }) => input !== undefined && atS <= (board.timeS[at] ?? 0))
      ?.input;
  // The button must not come and go with the cursor, which would move the rows under it.
  return lastUntil(first ?? index) ?? lastUntil(index) ?? board.happenings.find(({ input }) => input)?.input;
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
