/** Public API: changing a variable by the agents' vote. */

import { err, ok } from "../engine/base/index.ts";
import { receiveWithin } from "../engine/kernel/index.ts";
import { tryCall } from "../engine/otp/index.ts";
import { decodedValue } from "../platform/cluster/index.ts";
import { localView, type ProposeResult, VARIABLES } from "../platform/mabeam/coordination/index.ts";
import {
  changeOf,
  findProposal,
  isUndecidedOrPending,
  type Proposal,
} from "../platform/mabeam/variables/index.ts";
import { refuseUnknown, wholeNumber } from "./arguments.ts";
import { requireName, requirePlatform } from "./features/on-platform.ts";
import { SERVICE_NAMES } from "./features/services.ts";
import type { Blocking, Context, Term } from "./processes.ts";
import type { PlatformResult } from "./services.ts";

type Consensus<Value> = {
  /** The proposal's id, which is also the correlation id of its events. */
  readonly proposal: string;
  /** The value that took effect. A protocol that negotiates may have amended it. */
  readonly value: Value;
  readonly version: number;
};

/** An amended value is not the literal that was proposed. */
type Widened<Value> = Value extends number ? number : Value;

const TIMEOUT_US = 30_000_000;
const TIMEOUT_MAX_US = 600_000_000;
const POLL_US = 50_000;

const ENDINGS: Readonly<Record<string, string>> = {
  rejected: "was rejected",
  expired: "expired without a decision",
  withdrawn: "was withdrawn",
  stale: "was overtaken by another change",
};

/**
 * Proposes a value, and waits until the agents have decided by the run's protocol and the value is active. It fails with
 * "rejected", "expired", "withdrawn" or "stale" after a vote, and without one with a refusal such as "not_permitted",
 * "invalid_value" or "proposal_open". After "timeout" (default 30 virtual seconds) the change may still happen.
 *
 * @example
 * // In a process on the platform:
 * const outcome = yield* proposeVariableChange(ctx, "learning_rate", 0.03);
 * outcome.ok && outcome.value.version; // => 2
 */
export function* proposeVariableChange<Value extends Term>(
  ctx: Context,
  variable: string,
  value: Value,
  options: { readonly timeoutUs?: number } = {},
): Blocking<PlatformResult<Consensus<Widened<Value>>>> {
  requirePlatform(ctx, "proposeVariableChange");
  requireName("proposeVariableChange", "the variable's name", variable);
  refuseUnknown("proposeVariableChange", options, ["timeoutUs"]);
  const timeoutUs = wholeNumber("timeoutUs", options.timeoutUs ?? TIMEOUT_US, 1, TIMEOUT_MAX_US);
  const deadlineUs = ctx.now() + timeoutUs;
  const request = { changes: [{ variable, value }], proposer: proposerOf(ctx) };
  const asked = yield* tryCall(ctx, VARIABLES, ["propose", request], timeoutUs);
  if (!asked.ok && asked.error === "noproc")
    return err({ type: "service_not_found", message: `${VARIABLES} is not running on ${ctx.nodeName}` });
  const answer = asked.ok ? (asked.value as ProposeResult) : (["unknown", null] as const);
  if (answer[0] === "refused") return err({ type: answer[1], message: answer[2] });
  const id = answer[0] === "ok" ? answer[1] : answer[1] && `${answer[1].session}:${answer[1].sequence}`;
  while (id !== null && ctx.now() < deadlineUs) {
    const proposal = findProposal(localView(ctx), id);
    if (proposal !== undefined && !isUndecidedOrPending(proposal.state))
      return outcomeOf(ctx, proposal, variable);
    yield* receiveWithin(Math.min(POLL_US, deadlineUs - ctx.now()), () => false);
  }
  return err({
    type: "timeout",
    message: `${ctx.nodeName} has not learnt the outcome of the proposal on ${variable}`,
  });
}

function outcomeOf<Value>(
  ctx: Context,
  proposal: Proposal,
  variable: string,
): PlatformResult<Consensus<Value>> {
  const { id, number, state } = proposal;
  const { value, version = 0 } = changeOf(proposal, variable) ?? {};
  if (version > 0) return ok({ proposal: id, value: decodedValue(ctx, variable, value) as Value, version });
  return err({ type: state, message: `proposal ${number} on ${variable} ${ENDINGS[state]}` });
}

/** The caller cannot choose its name, because permissions depend on it. A task proposes for the process that started it. */
function proposerOf(ctx: Context): string {
  const own = [ctx.self, ctx.parent()];
  const isCaller = (name: string): boolean => {
    const pid = ctx.whereis(name);
    return pid !== undefined && own.includes(pid);
  };
  const agents = Object.values(localView(ctx).agents).map(({ agent }) => agent);
  return (
    agents.find(isCaller) ?? `${SERVICE_NAMES.valuesIn(ctx).find(isCaller) ?? "process"}@${ctx.nodeName}`
  );
}
