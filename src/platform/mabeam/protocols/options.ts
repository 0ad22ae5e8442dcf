/** Behaviour that an edition adds to the protocols. It is part of a node's code, so no participant can switch it off. */

import type { Context } from "../../../engine/kernel/index.ts";
import { defineHook } from "../../foundation/hooks/index.ts";

/**
 * - `late_ballots`: sessions allow for agents that take seconds to answer.
 * - `standby_coordinator`: a PBFT coordinator that brings no verdict is replaced (`pbft-standby.ts`).
 * - `capped_bids`: an auction limits what a minority can bid (`bid-caps.ts`).
 */
export type ProtocolOption = "late_ballots" | "standby_coordinator" | "capped_bids";

export const PROTOCOL_OPTIONS = defineHook<ProtocolOption>("protocol_options");

/** Takes a process's context, or a node. */
export function hasOption(where: Pick<Context, "code">, option: ProtocolOption): boolean {
  return PROTOCOL_OPTIONS.valuesIn(where).includes(option);
}
