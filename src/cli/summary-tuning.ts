/** Shortens the platform's `trials`, `rollbacks`, `moves` and ballots to tables that fit a terminal. */

import type {
  BallotRow,
  InterestRow,
  PlatformSummary,
  RollbackRow,
  TrialRow,
} from "#mabeam/platform/index.ts";
import { readableUnit } from "#mabeam/tuning/model/index.ts";

const ROWS_SHOWN = 12;
const VALUE_LENGTH_MAX = 40;

type MoveRow = NonNullable<PlatformSummary["moves"]>[number];
type Fields = Readonly<Record<string, unknown>>;

/** A variable's value, with more digits than a page shows, because users copy it into their configuration. */
export function valueText(value: unknown): string {
  if (typeof value === "number")
    return String(Number.isInteger(value) ? value : Number(value.toPrecision(6)));
  const text = typeof value === "object" ? JSON.stringify(value) : String(value);
  return text.length > VALUE_LENGTH_MAX ? `${text.slice(0, VALUE_LENGTH_MAX)}…` : text;
}

export function valuesText(values: TrialRow["values"]): string {
  return Object.entries(values)
    .map(([name, value]) => `${name} = ${valueText(value)}`)
    .join(", ");
}

const tenthsOf = (us: number | null): number | null => (us === null ? null : Math.round(us / 1e5) * 1e5);

/** The measurement that a trial's verdict is about: that of the interest which it was judged for, if any. */
function resultOf(
  trial: TrialRow,
  interests: readonly InterestRow[],
): Pick<TrialRow, "metric" | "unit" | "current" | "candidate"> {
  const interest = interests.find(({ id }) => id === trial.interest);
  const effect = interest && trial.effects?.[interest.id];
  return interest && effect ? { metric: interest.metric, unit: interest.unit, ...effect } : trial;
}

/** A trial's metric with the old and with the new values. Undefined if it has measured nothing. */
export function effectText(trial: TrialRow, interests: readonly InterestRow[]): string | undefined {
  const { metric, unit: recorded = "", current, candidate } = resultOf(trial, interests);
  const { unit, scale } = readableUnit(recorded);
  const name = scale === 1 ? metric : `${metric.replace(` (${recorded})`, "")} (${unit})`;
  const [from, to] = [current, candidate].map((value) => value && Number((value * scale).toPrecision(3)));
  return from === null ? undefined : `${name} ${from} → ${to}`;
}

function trialRow(trial: TrialRow, interests: readonly InterestRow[]): Fields {
  const { number, endedAtUs, purpose, values, nodes, verdict } = trial;
  return {
    "no.": number,
    endedUs: tenthsOf(endedAtUs),
    purpose,
    values: valuesText(values),
    nodes: nodes.join(",") || "-",
    verdict,
    result: effectText(trial, interests) ?? "-",
  };
}

function rollbackRow({ atUs, restored, reason }: RollbackRow): Fields {
  return { atUs: tenthsOf(atUs), restored: valuesText(restored), reason };
}

function moveRow({ atUs, variable, from, value, cause }: MoveRow): Fields {
  return { atUs: tenthsOf(atUs), variable, from, to: value, cause };
}

function ballotRow({ interest, reason, isVeto, ...agents }: BallotRow): Fields {
  const counts = (["for", "against", "abstained", "corrected"] as const).flatMap((side) =>
    agents[side].length === 0 ? [] : `${agents[side].length} ${side}`,
  );
  return { interest, votes: [...counts, ...(isVeto ? ["veto"] : [])].join(", ") || "-", reason };
}

function interestRow(interest: InterestRow): InterestRow {
  const { unit, scale } = readableUnit(interest.unit);
  return { ...interest, unit, limit: interest.limit && interest.limit * scale };
}

function proposalRow(proposal: Fields & { readonly ballots?: readonly BallotRow[] }): Fields {
  return proposal.ballots ? { ...proposal, ballots: proposal.ballots.map(ballotRow) } : proposal;
}

/** The title and the rows of a table that may be long. */
function newest(name: string, rows: readonly Fields[]): readonly [string, readonly Fields[]] {
  const title =
    rows.length > ROWS_SHOWN ? `${name}, the newest ${ROWS_SHOWN} (--json lists ${rows.length})` : name;
  return [title, rows.slice(-ROWS_SHOWN)];
}

/** A user's own summary may have fields of the same names, and stays as it is. */
export function withTuningTables(summary: Fields): Fields {
  const has = (list: unknown, field: string): boolean =>
    Array.isArray(list) && list.every((row) => typeof row?.[field] === "object" && row[field] !== null);
  if (!has(summary["trials"], "values") || !has(summary["rollbacks"], "restored") || !("replay" in summary))
    return summary;
  const interests = (has(summary["interests"], "agents") ? summary["interests"] : []) as InterestRow[];
  const entries = Object.entries(summary).map(([key, value]) => {
    if (key === "rollbacks") return [key, (value as RollbackRow[]).map(rollbackRow)];
    if (key === "moves") return newest(key, (value as MoveRow[]).map(moveRow));
    if (key === "proposals" && interests.length > 0) return [key, (value as Fields[]).map(proposalRow)];
    if (key === "interests" && interests.length > 0) return [key, interests.map(interestRow)];
    if (key !== "trials") return [key, value];
    return newest(
      key,
      (value as TrialRow[]).map((trial) => trialRow(trial, interests)),
    );
  });
  return Object.fromEntries(entries);
}
