/** The load balancer's count of how each node's requests ended. Only it knows both the node and the time that the client has waited. */

import type { Context } from "#beam/kernel/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import { attributeToNode, type Served } from "./objectives.ts";

/** The run's latency objective. */
export const LATE_AFTER_US = defineHook<number>("serving_late_after_us");

/** The balancer's message to itself to send the counts. */
export const REPORT_OUTCOMES = "report_outcomes";

const TABLE = "serving_node_outcomes";
/** Several times in each window of a live trial. */
const REPORT_US = 100_000;
/** Reports leave this long before the end of a window, so that they arrive in it. */
const LEAD_US = 35_000;

export function startReporting(ctx: Context): void {
  ctx.tableNew(TABLE);
  reportOutcomesByNode(ctx);
}

export function countOutcome(ctx: Context, node: number, sentUs: number, isAnswered: boolean): void {
  const served = (ctx.tableGet(TABLE, node) as Served | undefined) ?? { inTime: 0, late: 0, failed: 0 };
  const isLate = ctx.now() - sentUs > (LATE_AFTER_US.valuesIn(ctx)[0] as number);
  const kind = isAnswered ? (isLate ? "late" : "inTime") : "failed";
  ctx.tablePut(TABLE, node, { ...served, [kind]: served[kind] + 1 });
}

export function reportOutcomesByNode(ctx: Context): void {
  ctx.sendAfter(REPORT_US - ((ctx.now() + LEAD_US) % REPORT_US), ctx.self, REPORT_OUTCOMES);
  for (const [node, served] of ctx.tableEntries(TABLE)) {
    attributeToNode(ctx, Number(node), served as Served);
    ctx.tableDelete(TABLE, Number(node));
  }
}
