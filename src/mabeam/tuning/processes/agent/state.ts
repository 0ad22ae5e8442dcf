/** What an agent keeps for the tuning loop. */

import type { Context, Term } from "#beam/kernel/index.ts";
import type { PackedModel } from "#ml/learning/index.ts";
import type { AgentState } from "../../../agents/agent-state.ts";
import type { Plain } from "../../../agents/core/index.ts";
import { queueJob } from "../../../agents/jobs.ts";
import { roleState } from "../../../agents/role.ts";
import type { Proposal } from "../../../variables/index.ts";
import type { Report, Sample } from "../../model/index.ts";

/** The agent's latest measurement for a running trial. */
export type Contribution = {
  readonly trial: number;
  readonly round: number;
  /** When it began to measure, or first saw a probation. */
  readonly atUs: number;
  readonly isMeasuring: boolean;
  readonly report: Report | null;
  readonly sentUs: number;
};

/** The agent's own search on one measured variable. */
export type Search = {
  /** The versions and the epoch that the rest is about. */
  readonly key: string;
  readonly attempt: number;
  readonly rounds: number;
  /** The current values as it measured them last. */
  readonly base: Sample | null;
  readonly isRunning: boolean;
};

export type Member = {
  /** Proposals that it will vote on when their trials are over, each with the values in question. */
  readonly awaited: readonly Proposal[];
  readonly contributions: readonly Contribution[];
  readonly searches: { readonly [variable: string]: Search };
  /** When it last asked for a live trial or proposed a winner. */
  readonly plannedUs: number | null;
};

/** The agent's model from just before a change that is on probation. */
export type LastGood = {
  readonly proposal: string;
  readonly model: Plain<PackedModel>;
  /** How many tasks the agent had begun by then. */
  readonly tasks: number;
  /** The control model of the same moment. */
  readonly control: Plain<PackedModel>;
};

const FIELD = "tuningLoop";
const STATE = roleState<Member, readonly LastGood[]>(FIELD);

const NEW_MEMBER: Member = { awaited: [], contributions: [], searches: {}, plannedUs: null };

export function memberOf(agent: AgentState): Member {
  return STATE.live(agent) ?? NEW_MEMBER;
}

export function withMember(agent: AgentState, fields: Partial<Member>): AgentState {
  return STATE.withLive(agent, { ...memberOf(agent), ...fields });
}

/** Oldest first. They are part of the checkpoint, so they survive a restart or a move. */
export function lastGoodOf(checkpoint: AgentState["learnt"]): readonly LastGood[] {
  return STATE.saved(checkpoint) ?? [];
}

export const withLastGood = STATE.withSaved;

/** The same for a checkpoint that is being made. */
export function inheritLastGood(
  checkpoint: AgentState["learnt"],
  from: AgentState["learnt"],
): AgentState["learnt"] {
  const known = lastGoodOf(from).map((one) => ({ ...one, tasks: checkpoint.tasks }));
  return known.length === 0 ? checkpoint : ({ ...checkpoint, [FIELD]: known } as AgentState["learnt"]);
}

/** Spends the virtual time of a measurement among the agent's other jobs, and then sends it `message`. */
export function measureFor(ctx: Context, agent: AgentState, flops: number, message: Term): AgentState {
  return queueJob(ctx, agent, flops, { kind: "tuning", message });
}

export function flopsIn({ spec }: AgentState, durationUs: number): number {
  return Math.round((durationUs * spec.config.flopsPerSecond) / 1_000_000);
}
