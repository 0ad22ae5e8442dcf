/** How the economy's servers follow the replicated state, and submit commands to it. */

import { type Context, isTagged, type Term } from "../../../engine/kernel/index.ts";
import { CONSENSUS, submitAsync, subscribe } from "../../../platform/foundation/consensus/index.ts";
import { ECONOMY } from "../names.ts";
import { type Command, economyIn } from "../rules/machine.ts";
import type { Economy } from "../rules/state.ts";

const RENEW = "renew_subscription";
const RENEW_US = 1_000_000;

/** A restarted consensus server has no subscribers, so the subscription is repeated. */
export function followLog(ctx: Context): void {
  subscribe(ctx, [ECONOMY]);
  ctx.sendAfter(RENEW_US, ctx.self, RENEW);
}

/** Handles the messages of `followLog`. Returns the state that one brings, unless its round is before that of `known`. */
export function newsIn(ctx: Context, message: Term, known: Economy | null): Economy | undefined {
  if (message === RENEW) followLog(ctx);
  if (!isTagged(message, CONSENSUS)) return undefined;
  const [, kind, , body] = message;
  const isNotice = kind === "notice" && isTagged(body, ECONOMY);
  const economy = isNotice ? (body[1] as Economy) : kind === "state" ? economyIn(body) : undefined;
  // A consensus server that has restarted applies its log again from an earlier state.
  return economy === undefined || economy.round < (known?.round ?? 0) ? undefined : economy;
}

export type CommandId = { readonly session: string; readonly sequence: number };

/** The consensus server retries for some seconds. The outcome is seen in the state, so the answer is not read. */
export function submitCommand(ctx: Context, id: CommandId, command: Command): void {
  submitAsync(ctx, { ...id, command: [ECONOMY, command], tag: ECONOMY });
}

/** Undefined while the table's owner is restarting. */
export function readRow<T>(ctx: Context, table: string, row: string): T | undefined {
  return ctx.tableExists(table) ? (ctx.tableGet(table, row) as T | undefined) : undefined;
}
