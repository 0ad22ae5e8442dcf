/** Turns notices of the log into domain events. Only the leader's node calls it, so that each is emitted once. */

import type { Context, Emit, Term } from "#beam/kernel/index.ts";
import { reportError } from "#foundation/errors/index.ts";
import { isFlagOff } from "#foundation/feature-flags/index.ts";
import { feedEvent } from "#foundation/telemetry/index.ts";
import type { Notice, Proposal, Variable, WantedChange } from "../variables/index.ts";
import { RAFT_LOG, traceReceived } from "./session-trace.ts";

const record: Emit = (ctx, event, data) => {
  ctx.emit(event, data);
  if (!isFlagOff(ctx, "workflow_metrics")) feedEvent(ctx, event, data);
};

export function narrate(ctx: Context, notice: Notice, index: number): void {
  const { event, proposal, variable, variables = [] } = notice;
  for (const one of notice.notices ?? []) narrate(ctx, one, index);
  if (event === "frozen" && variable !== undefined) {
    const state = variable.isFrozen ? "frozen" : "released";
    record(ctx, "variables.frozen", { variable: variable.spec.name, state, index });
  }
  if (proposal === undefined) return;
  if (event === "activated" || event === "rolled_back") {
    for (const one of variables) tellVersion(ctx, event, proposal, one);
    return;
  }
  tellProposal(ctx, notice, proposal, index);
}

function tellVersion(
  ctx: Context,
  event: "activated" | "rolled_back",
  { id, number }: Proposal,
  { spec, value, version, token: index, history }: Variable,
): void {
  const what = { proposal: id, number, variable: spec.name, value, version, index };
  if (event === "activated") {
    record(ctx, "variables.activated", what);
    return;
  }
  const { to = 0, reason: by = "operator" } = history.at(-1)?.rollback ?? {};
  const reason = by === "guard" ? "probation" : by;
  record(ctx, "variables.rolled_back", { ...what, restored: to, reason });
}

function tellProposal(ctx: Context, notice: Notice, proposal: Proposal, index: number): void {
  const { id, number, changes } = proposal;
  const what = { proposal: id, number, ...namesAndValues(changes), index };
  switch (notice.event) {
    case "opened": {
      const { proposer, electorate } = proposal;
      const baseValue = together(changes.map((change) => change.baseValue));
      record(ctx, "variables.proposal_opened", { ...what, baseValue, proposer, electors: electorate.length });
      return;
    }
    case "voted":
      if (notice.vote !== undefined) {
        const { agent, decision, score, reason } = notice.vote;
        record(ctx, "variables.vote_cast", { proposal: id, number, agent, decision, score, reason, index });
        if (proposal.protocol === undefined)
          traceReceived(ctx, number, { from: agent, to: RAFT_LOG, kind: "vote", sentUs: null });
      }
      return;
    case "decided":
    case "closed":
      if (proposal.state === "expired")
        reportError(ctx, "timeout", `Proposal ${number} missed its deadline`, {
          correlation: id,
          ...countsOf(proposal),
        });
      record(ctx, "variables.proposal_decided", { ...what, state: proposal.state, ...countsOf(proposal) });
      return;
    case "settled": {
      const version = together(changes.map((change) => change.version));
      record(ctx, "variables.settled", { ...what, version, acks: proposal.acks.length });
      return;
    }
    default:
  }
}

/** Names and values for one sentence: of several variables in their order, with commas. */
export function namesAndValues(changes: readonly Pick<WantedChange, "variable" | "value">[]): {
  readonly variable: Term;
  readonly value: Term;
} {
  return {
    variable: together(changes.map(({ variable }) => variable)),
    value: together(changes.map(({ value }) => value)),
  };
}

function together(items: readonly Term[]): Term {
  return items.length === 1 ? items[0] : items.map(String).join(", ");
}

function countsOf({ votes, electorate }: Proposal) {
  const count = (decision: string): number => votes.filter((vote) => vote.decision === decision).length;
  return {
    accepts: count("accept"),
    rejects: count("reject"),
    abstentions: count("abstain"),
    electors: electorate.length,
  };
}
