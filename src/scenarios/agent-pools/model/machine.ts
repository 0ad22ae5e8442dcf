/**
 * The state machine on the platform's Raft log.
 *
 * Invariant: a command that was derived from the state names what it expects to find, so a late one changes nothing.
 */

import type { Term } from "#beam/kernel/index.ts";
import type { StateMachine } from "#foundation/consensus/index.ts";
import { type QuotaLevel, type RestartPolicy, type VariableId, WORKLOAD } from "./names.ts";
import {
  type AgentRecord,
  type BatchResult,
  type Change,
  type Hold,
  recordOf,
  type Settings,
  type Value,
  type Variable,
  type WorkloadState,
} from "./workload-state.ts";

export type QuotaStep = {
  readonly verb: "quota";
  readonly agent: string;
  readonly from: QuotaLevel;
  readonly to: QuotaLevel;
  readonly usage: string;
  readonly atUs: number;
};

export type Command =
  | { readonly verb: "configure"; readonly settings: Partial<Settings> }
  /** A value of null hands the variable back to the agents. */
  | { readonly verb: "pin"; readonly variable: VariableId; readonly value: Value | null }
  | { readonly verb: "adapt"; readonly change: Change }
  | { readonly verb: "policy"; readonly agent: string; readonly policy: RestartPolicy }
  | { readonly verb: "hold"; readonly agent: string; readonly from: Hold | null; readonly to: Hold | null }
  | QuotaStep
  | { readonly verb: "compare"; readonly node: number; readonly sinceUs: number }
  | { readonly verb: "compared"; readonly sinceUs: number; readonly results: readonly BatchResult[] };

const CHANGES_KEPT = 30;

/** Answers `["ok"]` or `["refused", sentence]`. */
export function createMachine(initial: WorkloadState): StateMachine<Term> {
  return {
    name: WORKLOAD,
    initial,
    apply(state, { command }) {
      const next = perform(state as WorkloadState, (command as readonly Term[])[1] as Command);
      if (typeof next === "string") return { state, answer: ["refused", next], notices: [] };
      return { state: next, answer: ["ok"], notices: [] };
    },
  };
}

const STALE = "the state has changed meanwhile";

function perform(state: WorkloadState, command: Command): WorkloadState | string {
  switch (command?.verb) {
    case "configure":
      return { ...state, settings: { ...state.settings, ...command.settings } };
    case "pin": {
      const { variable, value } = command;
      return withVariable(state, variable, value === null ? { isPinned: false } : { isPinned: true, value });
    }
    case "adapt":
      return adapt(state, command.change);
    case "policy":
      return withRecord(state, command.agent, { policy: command.policy });
    case "hold": {
      const { agent, from, to } = command;
      const { hold } = recordOf(state, agent);
      if (hold?.sinceUs !== from?.sinceUs || hold?.isApplied !== from?.isApplied) return STALE;
      // Only a suspended agent keeps its process, and with it what it has used.
      const isFresh = to === null && hold?.reason !== "suspended";
      return withRecord(state, agent, isFresh ? { hold: to, quota: "ok" } : { hold: to });
    }
    case "quota":
      return stepQuota(state, command);
    case "compare":
      if (state.comparison !== null) return "a comparison is already running";
      return { ...state, comparison: { node: command.node, sinceUs: command.sinceUs } };
    case "compared":
      if (state.comparison?.sinceUs !== command.sinceUs) return STALE;
      return { ...state, comparison: null, compared: command.results };
    default:
      return "unknown command";
  }
}

function adapt(state: WorkloadState, change: Change): WorkloadState | string {
  const { variable, value, version, atUs } = change;
  if (state.variables[variable].version !== version) return STALE;
  const changes = [...state.changes, change].slice(-CHANGES_KEPT);
  return withVariable({ ...state, changes }, variable, { value, changedUs: atUs });
}

function stepQuota(state: WorkloadState, { agent, from, to, atUs }: QuotaStep): WorkloadState | string {
  const { quota, hold } = recordOf(state, agent);
  if (quota !== from || (hold !== null && hold.reason !== "suspended")) return STALE;
  const reason = to === "suspend" ? "suspended" : to === "terminate" ? "terminated" : undefined;
  const next: Hold | null = reason === undefined ? hold : { reason, sinceUs: atUs, isApplied: false };
  return withRecord(state, agent, { quota: to, quotaBefore: from, quotaSinceUs: atUs, hold: next });
}

function withVariable(state: WorkloadState, id: VariableId, fields: Partial<Variable<Value>>): WorkloadState {
  const before = state.variables[id];
  const after = { ...before, ...fields, version: before.version + 1 };
  return { ...state, variables: { ...state.variables, [id]: after } };
}

function withRecord(state: WorkloadState, agent: string, fields: Partial<AgentRecord>): WorkloadState {
  return { ...state, agents: { ...state.agents, [agent]: { ...recordOf(state, agent), ...fields } } };
}
