/** A node's copy of the policy, which its console keeps for the processes that verify messages outside the Raft log. */

import type { Context, Node } from "#beam/kernel/index.ts";
import { CONSOLE } from "./names.ts";
import { initialPolicy, type Policy } from "./policy.ts";

const ROW = "policy";

/** While a node has no copy, it requires signatures. */
const STRICT = initialPolicy(true);

export function keepPolicy(ctx: Context, policy: Policy): void {
  if (!ctx.tableExists(CONSOLE)) ctx.tableNew(CONSOLE);
  ctx.tablePut(CONSOLE, ROW, policy);
}

export function localPolicy(ctx: Context): Policy {
  return ctx.tableExists(CONSOLE) ? (ctx.tableGet(CONSOLE, ROW) as Policy) : STRICT;
}

/** For observers. */
export function readLocalPolicy(node: Node): Policy {
  return (node.tables.get(CONSOLE)?.rows.get(ROW) as Policy | undefined) ?? STRICT;
}
