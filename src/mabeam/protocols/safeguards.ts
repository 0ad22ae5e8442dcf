/** Whether a run verifies ballots under PBFT and limits bids in an auction. It is part of a node's code, so no coordinator can switch it off. */

import type { Context, Module } from "#beam/kernel/index.ts";
import type { Proposal } from "../variables/index.ts";

export const safeguardsModule: Module = { name: "protocol_safeguards", functions: {} };

/** Takes a process's context, or a node. */
export function hasSafeguards({ code }: Pick<Context, "code">): boolean {
  return code.get(safeguardsModule.name) !== undefined;
}

/** Whether a coordinator that brings no verdict is replaced (`pbft-standby.ts`). */
export function hasStandby(ctx: Context, proposal: Proposal | undefined): boolean {
  return proposal?.protocol === "pbft" && hasSafeguards(ctx);
}
