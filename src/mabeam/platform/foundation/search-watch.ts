/**
 * Finds out whether the hyperparameter search of a node can advance. It does not count proposals: a search that has
 * converged makes none, and is not stalled.
 *
 * Agents note their failed attempts in a public table, and the health monitor reads it in each round.
 */

import type { Context } from "#beam/kernel/index.ts";
import { CONSENSUS } from "#foundation/consensus/index.ts";
import type { NodeHealth } from "#foundation/health/index.ts";
import type { Condition } from "#foundation/service/index.ts";
import { localView, VARIABLES } from "../../coordination/index.ts";
import { isBeingMeasured } from "../../tuning/processes/progress.ts";
import { isUndecidedOrPending } from "../../variables/index.ts";
import { SEARCH_STALLED } from "./alert-rules.ts";

const TABLE = "search_watch";
const SEARCHING_ROW = "searching";
const AWAITED_ROW = "awaited_proposal";

/** What an agent needs for a trial: examples and values to train with, and its node's turn. */
const NEEDS = ["inputs", "turn"] as const;

/** Attempts that have failed in a row, on the whole node. */
type Failures = { readonly firstUs: number; readonly lastUs: number };

/** Shorter runs of failures are normal: a first load takes time, and another agent may have the turn. */
const FAILING_US = 2_000_000;

/** To be called in the `init` of the root supervisor. */
export function installSearchWatch(ctx: Context): void {
  ctx.tableNew(TABLE, { access: "public" });
}

export function noteSearching(ctx: Context, isSearching: boolean): void {
  if (ctx.tableGet(TABLE, SEARCHING_ROW) !== isSearching) ctx.tablePut(TABLE, SEARCHING_ROW, isSearching);
}

export function noteAttempt(ctx: Context, need: (typeof NEEDS)[number], isMet: boolean): void {
  const before = ctx.tableGet(TABLE, need) as Failures | undefined;
  if (!isMet) ctx.tablePut(TABLE, need, { firstUs: before?.firstUs ?? ctx.now(), lastUs: ctx.now() });
  else if (before !== undefined) ctx.tableDelete(TABLE, need);
}

export function searchConditions(ctx: Context, report: NodeHealth, hasAgents: boolean): readonly Condition[] {
  if (!ctx.tableExists(TABLE)) return [];
  const isWaiting = awaitsSameProposal(ctx);
  if (!hasAgents || ctx.tableGet(TABLE, SEARCHING_ROW) !== true) return [];
  const cannotDecide = report.services.some(
    ({ name, status }) => (name === VARIABLES || name === CONSENSUS) && status !== "healthy",
  );
  const cannotTry = NEEDS.some((need) => {
    const failures = ctx.tableGet(TABLE, need) as Failures | undefined;
    return failures !== undefined && failures.lastUs - failures.firstUs >= FAILING_US;
  });
  const isStalled = isWaiting || cannotDecide || cannotTry;
  return isStalled ? [{ rule: SEARCH_STALLED, subject: ctx.nodeName, value: 1 }] : [];
}

/** Agents run no trial during a vote. One vote after another is progress, so only the same one as last round counts. */
function awaitsSameProposal(ctx: Context): boolean {
  const view = localView(ctx);
  const awaited =
    view.proposals.find((one) => isUndecidedOrPending(one.state) && !isBeingMeasured(ctx, view, one))?.id ??
    null;
  if (awaited === ctx.tableGet(TABLE, AWAITED_ROW)) return awaited !== null;
  ctx.tablePut(TABLE, AWAITED_ROW, awaited);
  return false;
}
