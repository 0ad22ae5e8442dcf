/**
 * Records each agent's newest steps for the pages. The record is an observation log, which is outside the simulation's state and
 * hash, so it changes no run.
 *
 * Invariants
 * - Its size does not depend on the run's length or pace: of each kind of routine step, it keeps one a second for the last few.
 * - Recording makes no system call, such as reading the clock, because that could change the run's hash. The log adds the time.
 */

import { SECOND_US } from "#beam/base/index.ts";
import type { Context, ObservationLog, Term } from "#beam/kernel/index.ts";
import type { Verdict } from "#ml/learning/index.ts";
import type { VariableValue } from "../variables/index.ts";
import type { AgentState } from "./agent-state.ts";
import { MEMBERS_MAX } from "./roster.ts";

/**
 * A `peer` is an agent's name or pid, or else a server in words, such as "the federation server". `what` is a noun phrase
 * that follows "Sent" or "Received". Between two agents it must suit both, as "a model" does.
 */
export type AgentStep =
  /** `tasks` is the number of tasks in the restored checkpoint; null if there was none. */
  | { readonly kind: "started"; readonly node: number; readonly tasks: number | null }
  | { readonly kind: "trained"; readonly examples: number }
  /** Without `peer`, the peer is the one to which the agent last sent something. */
  | { readonly kind: "averaged"; readonly peer?: string }
  | { readonly kind: "sent" | "received"; readonly peer: string; readonly what: string }
  /** `predictions` has the predicted class or value for each validation row. */
  | {
      readonly kind: "validated";
      readonly predictions: Uint8Array | Float32Array;
      readonly isDrifted: boolean;
    }
  | {
      readonly kind: "tried";
      readonly variable: string;
      readonly value: VariableValue;
      readonly verdict: Verdict;
    };

export type TimedStep = AgentStep & { readonly atUs: number };

/** One agent's steps on one node, by kind and oldest first. */
export type StepRecord = { readonly [Kind in AgentStep["kind"]]?: readonly TimedStep[] };

const KEPT_OF_A_KIND = 4;

function withStep(record: StepRecord = {}, step: AgentStep, atUs: number): StepRecord {
  const known = record[step.kind] ?? [];
  const last = known.at(-1);
  const isRoutine = step.kind !== "started" && step.kind !== "tried";
  const isSameSecond =
    last !== undefined && Math.floor(last.atUs / SECOND_US) === Math.floor(atUs / SECOND_US);
  const kept = isRoutine && isSameSecond ? known.slice(0, -1) : known.slice(1 - KEPT_OF_A_KIND);
  const asked = step.kind === "averaged" && step.peer === undefined ? record.sent?.at(-1) : undefined;
  return {
    ...record,
    [step.kind]: [...kept, { ...step, ...(asked?.kind === "sent" && { peer: asked.peer }), atUs }],
  };
}

export const AGENT_STEPS: ObservationLog = {
  name: "agent_steps",
  keysKept: MEMBERS_MAX,
  reduce: (record, step, nowUs) =>
    withStep(record as StepRecord | undefined, step as AgentStep, nowUs) as Term,
};

/** Records for the Agents page what the agent has just done. A role (a feature's extension of the agent) calls it for its own messages. */
export function observeAgentStep(ctx: Context, { spec }: Pick<AgentState, "spec">, step: AgentStep): void {
  ctx.observe(AGENT_STEPS, spec.index, step);
}
