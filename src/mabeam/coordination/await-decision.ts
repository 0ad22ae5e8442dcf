/** Proposing a change and waiting for its outcome, for the TypeScript and Elixir APIs. */

import { err, ok, type Result } from "#beam/base/index.ts";
import { type Blocking, type Context, receiveWithin } from "#beam/kernel/index.ts";
import { tryCall } from "#beam/otp/index.ts";
import { findProposal, isUndecidedOrPending, type Proposal, type RefusalCode } from "../variables/index.ts";
import { localView, type ProposeResult } from "./client.ts";
import type { RequestedChange } from "./propose.ts";
import { VARIABLES } from "./server-name.ts";

export const DECISION_TIMEOUT_US = 30_000_000;
export const DECISION_TIMEOUT_MAX_US = 600_000_000;
const POLL_US = 50_000;

const ENDINGS: Readonly<Record<string, string>> = {
  rejected: "was rejected",
  expired: "expired without a decision",
  withdrawn: "was withdrawn",
  stale: "was overtaken by another change",
};

/** After "timeout" the change may still happen. */
type NoOutcome = { readonly type: RefusalCode | "service_not_found" | "timeout"; readonly message: string };

/** The proposal, once it is active or has ended otherwise. */
export function* proposeAndAwait(
  ctx: Context,
  change: RequestedChange,
  proposerOf: (ctx: Context) => string,
  timeoutUs: number,
): Blocking<Result<Proposal, NoOutcome>> {
  const deadlineUs = ctx.now() + timeoutUs;
  const request = { changes: [change], proposer: proposerOf(ctx) };
  const asked = yield* tryCall(ctx, VARIABLES, ["propose", request], timeoutUs);
  if (!asked.ok && asked.error === "noproc")
    return err({ type: "service_not_found", message: `${VARIABLES} is not running on ${ctx.nodeName}` });
  const answer = asked.ok ? (asked.value as ProposeResult) : (["unknown", null] as const);
  if (answer[0] === "refused") return err({ type: answer[1], message: answer[2] });
  const id = answer[0] === "ok" ? answer[1] : answer[1] && `${answer[1].session}:${answer[1].sequence}`;
  while (id !== null && ctx.now() < deadlineUs) {
    const proposal = findProposal(localView(ctx), id);
    if (proposal !== undefined && !isUndecidedOrPending(proposal.state)) return ok(proposal);
    yield* receiveWithin(Math.min(POLL_US, deadlineUs - ctx.now()), () => false);
  }
  return err({
    type: "timeout",
    message: `${ctx.nodeName} has not learnt the outcome of the proposal on ${change.variable}`,
  });
}

/** A sentence about a proposal that has ended without a change. */
export function endingOf({ number, state }: Proposal, variable: string): string {
  return `proposal ${number} on ${variable} ${ENDINGS[state]}`;
}
