/** An operator's orders about a variable: take the newest change back, allow no new proposals or allow them again, cancel the open one. */

import type { Context, Term } from "../../../engine/kernel/index.ts";
import type { From } from "../../../engine/otp/index.ts";
import { record } from "../../foundation/telemetry/index.ts";
import { changeOf, findProposal, type VariablesCommand, variableOf } from "../variables/index.ts";
import type { CoordinatorState } from "./coordinator-state.ts";
import { named } from "./duties.ts";
import { begin, ORDER } from "./submissions.ts";

export type Order = "rollback" | "freeze" | "release" | "cancel";

/** Takes back a proposal by its id, for a process that waits for the answer. */
export function beginRollback(
  ctx: Context,
  state: CoordinatorState,
  proposal: string,
  from: From,
): CoordinatorState {
  const [session, sequence, taken] = named(state, null);
  const command = { kind: "rollback", proposal, reason: "operator", tick: 0 } as const;
  return begin(ctx, taken, { key: `rollback:${sequence}`, session, sequence, command, from });
}

/** Puts the order on its way into the log; one that makes no sense is refused here, with a reason. */
export function beginOrder(
  ctx: Context,
  state: CoordinatorState,
  order: Order,
  variable: string,
): CoordinatorState {
  const command = commandFor(state, order, variable);
  if (typeof command === "string") {
    record(ctx, "variables.order_refused", { variable, order, reason: command });
    return state;
  }
  const [session, sequence, taken] = named(state, null);
  const key = `${ORDER}${order}:${variable}:${sequence}`;
  return begin(ctx, taken, { key, session, sequence, command: command as unknown as Term, from: null });
}

/** The command, or what speaks against the order. */
function commandFor({ view }: CoordinatorState, order: Order, name: string): VariablesCommand | string {
  const variable = variableOf(view, name);
  if (variable === undefined) return `there is no variable "${name.slice(0, 40)}"`;
  if (order === "cancel") {
    const open = view.proposals.find((one) => one.state === "open" && changeOf(one, name) !== undefined);
    if (open === undefined) return `no proposal on ${name} is being decided`;
    return { kind: "withdraw", proposal: open.id, session: open.session };
  }
  if (order !== "rollback") return { kind: "freeze", variable: name, isFrozen: order === "freeze" };
  const newest = variable.history.at(-1);
  if (newest === undefined || newest.proposal === null) return `${name} is as it began: nothing to take back`;
  if (newest.rollback !== null) {
    return `version ${newest.version} of ${name} has brought back version ${newest.rollback.to} already`;
  }
  if (findProposal(view, newest.proposal) === undefined) {
    return `the proposal that became version ${newest.version} of ${name} is no longer kept`;
  }
  return { kind: "rollback", proposal: newest.proposal, reason: "operator", tick: 0 };
}
