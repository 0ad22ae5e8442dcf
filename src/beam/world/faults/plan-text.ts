/**
 * Plans as text, one action a line: `at 5 s: cut n1 from n2 for 3 s`. The format is described in docs/plans.md.
 *
 * Invariants: readPlan(writePlan(plan)) is deeply equal to plan; reading never throws and takes linear time.
 */

import { err, INPUT_LIMITS, type InputLimits, normaliseText, ok, type Result } from "../../base/index.ts";
import type { Action } from "./action.ts";
import type { ActionSet } from "./action-set.ts";
import { writePhrase } from "./phrases.ts";
import { type FaultPlan, inputCountOf, type PlannedFault } from "./plan.ts";
import { readTime } from "./quantities.ts";
import { EXAMPLE_LINE, readAction } from "./read-phrase.ts";
import { Cursor, type Token, tokenise } from "./tokens.ts";

export interface ReadPlanOptions {
  readonly limits?: InputLimits;
  /** Gives the action with the scenario's spelling of its target, or the reason to refuse it. */
  readonly resolve?: (action: Action) => Result<Action>;
}

export interface PlanLine {
  /** From 1. */
  readonly line: number;
  readonly fault: PlannedFault;
}

/** Bullets, numbering, check boxes and mail quoting. A sign or point that belongs to a number is none. */
const LIST_MARKS = /^(?:\s*(?:[-+–—](?![\d.])|[*•‣◦▪●○·>\uf0b7]|\(?\d{1,9}[.)](?!\d)|\[[ xX]\])){0,4}/;

export function writePlan(plan: FaultPlan, actions: ActionSet): string {
  return plan.map((fault) => `${writeFault(fault, actions)}\n`).join("");
}

/** One line, without its line end. */
export function writeFault({ atUs, forUs, action }: PlannedFault, actions: ActionSet): string {
  const lasting = forUs === undefined ? "" : ` for ${writeTime(forUs)}`;
  return `at ${writeTime(atUs)}: ${writePhrase(action, actions.get(action.kind))}${lasting}`;
}

/** The plan, or the number of the first wrong line and what is wrong with it. */
export function readPlan(text: string, actions: ActionSet, options: ReadPlanOptions = {}): Result<FaultPlan> {
  const lines = readPlanLines(text, actions, options);
  return lines.ok ? ok(lines.value.map(({ fault }) => fault)) : lines;
}

/** As `readPlan`, with the line that each action stands on. */
export function readPlanLines(
  text: string,
  actions: ActionSet,
  { limits = INPUT_LIMITS, resolve = ok }: ReadPlanOptions = {},
): Result<readonly PlanLine[]> {
  if (text.length > limits.bytes || utf8Length(text) > limits.bytes) return err(planTooLarge(limits));
  const lines: PlanLine[] = [];
  let inputs = 0;
  for (const [i, raw] of normaliseText(text).split("\n").entries()) {
    const fault = readLine(raw, actions);
    if (fault === undefined) continue;
    if (!fault.ok) return err(`line ${i + 1}: ${fault.error}`);
    inputs += inputCountOf(fault.value, actions);
    if (inputs > limits.inputs) return err(`line ${i + 1}: ${tooManyInputs(limits)}`);
    lines.push({ line: i + 1, fault: fault.value });
  }
  // Checks may be costly, so a plan over the limit is refused before any of them runs.
  for (const [i, { line, fault }] of lines.entries()) {
    const action = resolve(fault.action);
    if (!action.ok) return err(`line ${line}: ${action.error}`);
    lines[i] = { line, fault: { ...fault, action: action.value } };
  }
  return ok(lines);
}

export function planTooLarge({ bytes }: InputLimits): string {
  return `the plan is larger than the limit of ${bytes / 1_000_000} MB`;
}

function tooManyInputs({ inputs }: InputLimits): string {
  const limit = String(inputs).replace(/\B(?=(\d{3})+$)/g, ",");
  return `the plan exceeds the limit of ${limit} inputs (the end of a "for" and every repetition count too)`;
}

/** Undefined for a line without an action. */
function readLine(raw: string, actions: ActionSet): Result<PlannedFault> | undefined {
  const line = raw.trim();
  if (line === "") return undefined;
  const tokens = tokenise(line.replace(LIST_MARKS, ""));
  if (!tokens.ok) return tokens;
  return tokens.value.length === 0 ? undefined : readFault(tokens.value, actions);
}

function readFault(tokens: readonly Token[], actions: ActionSet): Result<PlannedFault> {
  const cursor = new Cursor(tokens);
  if (!cursor.skip("at", "@")) cursor.fail('"at"');
  if (cursor.skip("t")) cursor.skip("=");
  const atUs = readTime(cursor, false);
  if (atUs === undefined) return err(`${cursor.problem()}. Example: ${EXAMPLE_LINE}`);
  cursor.skip(":", ",", "-");
  const read = readAction(cursor, actions);
  if (!read.ok) return read;
  if (!Number.isSafeInteger(atUs + (read.value.forUs ?? 0))) return err("the action ends after 285 years");
  return ok({ atUs, ...read.value });
}

function writeTime(us: number): string {
  if (us === 0 || us >= 1_000_000) return `${us / 1_000_000} s`;
  return us >= 1_000 ? `${us / 1_000} ms` : `${us} µs`;
}

function utf8Length(text: string): number {
  let bytes = text.length;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit > 0x7f) bytes += unit > 0x7ff && (unit < 0xd800 || unit > 0xdfff) ? 2 : 1;
  }
  return bytes;
}
