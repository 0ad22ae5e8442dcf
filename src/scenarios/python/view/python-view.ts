/** Reads the nodes' call logs into the rows that the page shows. */

import type { StudyData } from "#analysis/trials/study-data.ts";
import type { World } from "#beam/world/world.ts";
import type { LiveView } from "#worker/live-view.ts";
import { createStudyReader } from "../../black-box/index.ts";
import { type CallTotals, type LoggedCall, readCallLog, readCallTotals } from "../model/call-log.ts";
import {
  ELIXIR,
  functionIn,
  type Language,
  PYTHON,
  type State,
  stateText,
  type UserFunction,
} from "../model/contract.ts";
import type { Ballot } from "../model/voter.ts";

const ROWS_MAX = 40;
const STATE_LENGTH_MAX = 500;

export interface CallRow extends Pick<LoggedCall, "caller" | "atUs"> {
  readonly id: string;
  readonly pid: string;
  readonly input: string;
  /** The input of a vote; null for an objective. */
  readonly ballot: Ballot | null;
  readonly isFailure: boolean;
  /** Or the error. */
  readonly result: string;
  readonly stateBefore: string;
  readonly stateAfter: string | null;
  readonly steps: number;
}

export interface CallsAssigns extends CallTotals, Pick<UserFunction, "name" | "stepBudget"> {
  /** Newest first. */
  readonly rows: readonly CallRow[];
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /** Null in other scenarios. */
    readonly python: { readonly python: CallsAssigns | null; readonly study: StudyData | null };
    readonly policy: { readonly calls: CallsAssigns | null };
  }
}

export function createPythonView(): LiveView<"python"> {
  const readStudy = createStudyReader();
  return {
    name: "python",
    render: ({ world }) => ({ python: readCalls(world, PYTHON), study: readStudy(world) }),
  };
}

export function createPolicyView(): LiveView<"policy"> {
  return { name: "policy", render: ({ world }) => ({ calls: readCalls(world, ELIXIR) }) };
}

function readCalls({ code, nodes }: World, language: Language): CallsAssigns | null {
  const called = functionIn(code);
  if (called?.language !== language) return null;
  const rows = nodes
    .flatMap((node) => readCallLog(node)?.recent ?? [])
    .sort((a, b) => b.atUs - a.atUs)
    .slice(0, ROWS_MAX)
    .map((call) => rowOf(call, called.name));
  return { name: called.name, stepBudget: called.stepBudget, ...readCallTotals(nodes), rows };
}

function rowOf(
  { caller, pid, atUs, input, state, outcome }: LoggedCall,
  name: UserFunction["name"],
): CallRow {
  return {
    id: `${pid}@${atUs}`,
    caller,
    pid: pid.toString(),
    atUs,
    input: outcome.inputText ?? JSON.stringify(input),
    ballot: name === "vote" ? (input as Ballot) : null,
    isFailure: !outcome.ok,
    result: outcome.ok ? resultText(outcome.result) : outcome.error,
    stateBefore: shortened(state),
    stateAfter: outcome.ok ? shortened(outcome.state) : null,
    steps: outcome.steps,
  };
}

/** A value, or a decision with its reason. */
function resultText(result: unknown): string {
  if (typeof result === "number") return String(Number(result.toPrecision(6)));
  return Object.values(result as object).join(": ");
}

function shortened(state: State): string {
  const text = stateText(state);
  return text.length > STATE_LENGTH_MAX ? `${text.slice(0, STATE_LENGTH_MAX)}…` : text;
}
