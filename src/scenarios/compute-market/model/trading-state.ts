/** What an agent keeps for trading while its process lives. After a restart, the next statement restores what matters. */

import type { Term } from "#beam/kernel/index.ts";
import type { CommsClient } from "#mabeam/comms/index.ts";
import { type AgentState, roleState } from "#mabeam/platform/index.ts";
import type { ReviewReport } from "../incentives/state.ts";
import type { Report } from "../rules/state.ts";
import type { Announcement } from "./auction.ts";
import type { Statement } from "./market-data.ts";

export type Trading = Statement & {
  /** The round that it is measuring for. */
  readonly announcement: Announcement | null;
  /** Its models as they were when it last listed them, by the time of the snapshot. */
  readonly snapshots: readonly { readonly id: number; readonly models: Term }[];
  /** Sent with every submission until their contracts are closed. */
  readonly reports: readonly Report[];
  readonly reviewReports: readonly ReviewReport[];
  /** Models that it has bought, and averages in when the running task is over. */
  readonly purchased: readonly Term[] | null;
  readonly comms: CommsClient;
};

const IDLE: Trading = {
  slots: 0,
  echoSlots: [],
  round: 0,
  contracts: [],
  reviews: [],
  habits: { shirks: false, postpones: false, ring: [] },
  announcement: null,
  snapshots: [],
  reports: [],
  reviewReports: [],
  purchased: null,
  comms: [],
};

const TRADING = roleState<Trading>("trading");

export function tradingOf(agent: AgentState): Trading {
  return TRADING.live(agent) ?? IDLE;
}

export function withTrading(agent: AgentState, changes: Partial<Trading>): AgentState {
  return TRADING.withLive(agent, { ...tradingOf(agent), ...changes });
}
