/** Operator commands on a variable: roll back the newest change, block or allow new proposals, and cancel the open one. */

import type { Context, Term } from "../../../engine/kernel/index.ts";
import type { From } from "../../../engine/otp/index.ts";
import { release } from "../../foundation/consensus/index.ts";
import { record } from "../../foundation/telemetry/index.ts";
import { changeOf, findProposal, type VariablesCommand, variableOf } from "../variables/index.ts";
import { type CoordinatorState, revised } from "./coordinator-state.ts";
import { named } from "./duties.ts";
import { beginProposal, proposalIn } from "./propose.ts";
import { begin, ORDER } from "./submissions.ts";

export type Order = "rollback" | "freeze" | "release" | "cancel";

type Request = readonly [kind: Order | "propose" | "force", variable: string];

const isChange = (kind: Request[0]): kind is "propose" | "force" => kind === "propose" || kind === "force";

/** Rolls back a proposal by its id, for a process that waits for the answer. */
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

/**
 * Submits the users' requests whose turn it is: proposals, and orders as `[order, variable]`. An order that makes no sense
 * is refused here, with a reason. Call it when the view is complete, not between an answer and the notices of its entry.
 */
export function submitRequests(ctx: Context, before: CoordinatorState): CoordinatorState {
  let state = before;
  while (state.$order.held.length > 0) {
    const next = release(ctx, state.$order, ({ message }) => {
      const [kind, variable] = message as Request;
      const command = isChange(kind) ? null : commandFor(before, kind, variable);
      return typeof command === "string" ? { refusal: command } : { command: command as unknown as Term };
    });
    if (next === undefined) break;
    const message = next.request.message as Request;
    const [order, variable] = message;
    state = revised(state, { $order: next.queue });
    if ("refusal" in next) record(ctx, "variables.order_refused", { variable, order, reason: next.refusal });
    else if (isChange(order))
      state = beginProposal(ctx, state, { ...proposalIn(message), $order: next.order }, null);
    else {
      const [session, sequence, taken] = named(state, null);
      const key = `${ORDER}${order}:${variable}:${sequence}`;
      state = begin(ctx, taken, {
        key,
        session,
        sequence,
        command: next.command,
        from: null,
        $order: next.order,
      });
    }
  }
  return state;
}

/** The command for the order, or why it is refused. */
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
