/** The text that `run` prints: the verdict, the scenario's results, then actions, invariants and the hash. */

import type { RunReport } from "../api/run-scenario.ts";
import { listed, pluralize } from "../engine/base/index.ts";
import { UNFINISHED_TESTS } from "./run-plan.ts";

type Invariant = RunReport["invariants"][number];

export interface RunText {
  readonly report: RunReport & { readonly hashMatchesJournal?: boolean };
  /** The scenario's id with the features that were added to it. */
  readonly name: string;
  readonly wallMs: number;
  /** The journal is of this engine version and has another hash. */
  readonly isHashWrong: boolean;
  /** The run has ExUnit tests, and ended before they did. */
  readonly isUnfinished?: boolean;
  /** What the run has shown to be wrong with the user's options. */
  readonly mistakes?: readonly string[];
  /** The scenario's own results. */
  readonly results?: readonly string[] | undefined;
  /** Lists the invariants that hold or do not apply. */
  readonly isVerbose?: boolean;
  /** How each of the user's inputs ended. */
  readonly statuses?: readonly string[];
  /** How many of the user's inputs lay after the end of the run. */
  readonly lateCount?: number;
}

export function runText(text: RunText): string {
  const { report, results, statuses = [] } = text;
  const { seed, invariants, events, virtualUs, hash } = report;
  const lines = [
    `${text.name}, seed ${seed}: ${withMissedActions(verdictOf(text), text)}`,
    ...(text.mistakes ?? []).map((mistake) => `  ${mistake}`),
    ...invariants.filter(isFinding).map(invariantLine),
    ...invariants.flatMap(({ id, notChecked }) => (notChecked ? `  not checked  ${id}: ${notChecked}` : [])),
    ...invariants.flatMap(({ warning }) => warning?.details ?? []).map((detail) => `  warning  ${detail}`),
    ...(results === undefined ? [] : ["", ...results, ""]),
    ...(statuses.length === 0
      ? []
      : [`actions: ${counted(statuses, ["done", "refused", "skipped", "pending"])}`]),
    ...invariantLines(invariants, text.isVerbose === true),
    `${pluralize(events, "event")} in ${virtualUs / 1e6} virtual s (${Math.round(text.wallMs)} ms of wall time)`,
    `hash ${hash}`,
    ...(report.hashMatchesJournal === true ? ["equal to the journal's hash"] : []),
    ...(text.isHashWrong ? ["DIFFERENT from the journal's hash"] : []),
  ];
  return `${lines.join("\n")}\n`;
}

function verdictOf({
  report: { invariants, virtualUs },
  isHashWrong,
  isUnfinished,
  mistakes = [],
}: RunText): string {
  const broken = invariants.filter(({ violation }) => violation !== null).map(({ id }) => id);
  if (broken.length > 0) return `FAILED, ${broken.join(", ")} violated at ${virtualUs / 1e6} s`;
  if (isHashWrong) return "FAILED, the run differs from the journal's";
  if (mistakes.length > 0) return `FAILED, ${pluralize(mistakes.length, "mistake")} in the simulation module`;
  if (isUnfinished) return `UNFINISHED, ${UNFINISHED_TESTS}`;
  const waiting = invariants.filter(({ notChecked }) => notChecked).map(({ id }) => id);
  if (waiting.length > 0) return `finished without checking ${waiting.join(", ")}`;
  const warnings = invariants.flatMap(({ warning }) => warning?.summary ?? []);
  if (warnings.length > 0) return `passed, with ${warnings.join(" and ")}`;
  return invariants.some((one) => stateOf(one) === "hold") ? "passed" : "finished, no invariants checked";
}

/** A run whose fault never happened must not read as a run that has withstood it. */
function withMissedActions(verdict: string, { statuses = [], lateCount = 0 }: RunText): string {
  const count = (status: string): number => statuses.filter((one) => one === status).length;
  const was = (number: number): string => (number === 1 ? "was" : "were");
  const [refused, skipped] = [count("refused"), count("skipped")];
  const missed = (
    [
      [refused, `${was(refused)} refused`],
      [skipped, `${was(skipped)} skipped`],
      [lateCount, "came after the end"],
    ] as const
  ).flatMap(([number, what]) => (number === 0 ? [] : `${pluralize(number, "action")} ${what}`));
  if (missed.length === 0) return verdict;
  return `${verdict}${verdict.startsWith("passed") ? ", but" : ";"} ${listed(missed)}`;
}

function invariantLines(invariants: readonly Invariant[], isVerbose: boolean): string[] {
  if (invariants.length === 0) return [];
  const counts = counted(invariants.map(stateOf), ["hold", "not applicable", "failed as expected", "broken"]);
  if (!isVerbose) return [`invariants: ${counts} (--verbose lists them)`];
  return [`invariants: ${counts}`, ...invariants.filter((one) => !isFinding(one)).map(invariantLine)];
}

function stateOf({ violation, expectedFailure, applicable }: Invariant): string {
  if (violation !== null) return "broken";
  if (expectedFailure !== undefined) return "failed as expected";
  return applicable === false ? "not applicable" : "hold";
}

function isFinding({ violation, expectedFailure }: Invariant): boolean {
  return violation !== null || expectedFailure !== undefined;
}

function invariantLine({ id, checked, violation, expectedFailure, applicable }: Invariant): string {
  const name = `${id} (${pluralize(checked, "check")})`;
  if (violation !== null) return `  BROKEN  ${name}: ${violation}`;
  if (expectedFailure !== undefined) return `  expected failure  ${name}: ${expectedFailure}`;
  return applicable === false ? `  not applicable  ${id}` : `  holds  ${name}`;
}

/** "2 done, 1 refused", in the given order. */
function counted(items: readonly string[], order: readonly string[]): string {
  const counts = order.map((kind) => [items.filter((item) => item === kind).length, kind] as const);
  return counts.flatMap(([count, kind]) => (count === 0 ? [] : `${count} ${kind}`)).join(", ");
}
