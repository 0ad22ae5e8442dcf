/** Reads the nodes' call logs into the rows that the page shows. */

import type { LiveView } from "../../../host/live-view.ts";
import { functionIn } from "../model/call.ts";
import { type CallTotals, type LoggedCall, readCallLog, readCallTotals } from "../model/call-log.ts";
import type { PythonFunction } from "../model/contract.ts";

const ROWS_MAX = 40;
const STATE_LENGTH_MAX = 500;

export interface CallRow extends Pick<LoggedCall, "caller" | "atUs"> {
  readonly id: string;
  readonly pid: string;
  readonly input: string;
  readonly isFailure: boolean;
  /** Or the error. */
  readonly result: string;
  readonly stateBefore: string;
  readonly stateAfter: string | null;
  readonly steps: number;
}

export interface PythonAssigns extends CallTotals, Pick<PythonFunction, "name" | "stepBudget"> {
  /** Newest first. */
  readonly rows: readonly CallRow[];
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    /** Null in other scenarios. */
    readonly python: { readonly python: PythonAssigns | null };
  }
}

export function createPythonView(): LiveView<"python"> {
  return {
    name: "python",
    render({ world }) {
      const python = functionIn(world.code);
      if (python === undefined) return { python: null };
      const rows = world.nodes
        .flatMap((node) => readCallLog(node)?.recent ?? [])
        .sort((a, b) => b.atUs - a.atUs)
        .slice(0, ROWS_MAX)
        .map(rowOf);
      const { name, stepBudget } = python;
      return { python: { name, stepBudget, ...readCallTotals(world.nodes), rows } };
    },
  };
}

function rowOf({ caller, pid, atUs, input, state, outcome }: LoggedCall): CallRow {
  return {
    id: `${pid}@${atUs}`,
    caller,
    pid: pid.toString(),
    atUs,
    input: JSON.stringify(input),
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

function shortened(state: string): string {
  return state.length > STATE_LENGTH_MAX ? `${state.slice(0, STATE_LENGTH_MAX)}…` : state;
}
