/** Extracts the consensus server's state from its process, for observers. */

import type { Process } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import { CONSENSUS, type ConsensusState } from "./server-state.ts";

/** The protocol state inside a consensus server; undefined for any other process, and before it has started. */
export function consensusStateOf(process: Process): ConsensusState | undefined {
  const server = serverStateOf(process);
  return server?.module === CONSENSUS ? (server.state as ConsensusState) : undefined;
}
