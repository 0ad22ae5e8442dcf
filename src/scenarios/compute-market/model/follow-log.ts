/** How the economy's servers follow the replicated state, and submit commands to it. */

import type { Context, Term } from "#beam/kernel/index.ts";
import {
  type CommandId,
  type LogClient,
  type LogStep,
  openLog,
  submitAsync,
  tickLog,
} from "#foundation/consensus/index.ts";
import { ECONOMY } from "../names.ts";
import { type Command, economyIn } from "../rules/machine.ts";
import type { Economy } from "../rules/state.ts";

/** A request is submitted again only when the consensus server has given up on it, or has lost it in a restart. */
const OPTIONS = {
  topics: [ECONOMY],
  renewUs: 1_000_000,
  timeoutUs: 5_000_000,
  retryUs: 5_000_000,
  retriesAfterRestart: true,
};

export function followEconomy(ctx: Context, server: string): LogClient {
  return tickLog(ctx, openLog(ctx, server, OPTIONS)).log;
}

/** The state that a message of the log has brought, if any. */
export function economyOf({ news }: LogStep): Economy | undefined {
  if (news?.kind === "notice") return (news.body as readonly Term[])[1] as Economy;
  return news?.kind === "state" ? economyIn(news.body) : undefined;
}

/** The consensus server retries for some seconds. The outcome is seen in the state, so the answer is not read. */
export function submitCommand(ctx: Context, id: CommandId, command: Command): void {
  submitAsync(ctx, { ...id, command: [ECONOMY, command], tag: ECONOMY });
}

/** Undefined while the table's owner is restarting. */
export function readRow<T>(ctx: Context, table: string, row: string): T | undefined {
  return ctx.tableExists(table) ? (ctx.tableGet(table, row) as T | undefined) : undefined;
}
