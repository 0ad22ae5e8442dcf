/** One criterion for each hot call of the economics, protocol and orchestration servers. */

import {
  marketRounds,
  orchestrationRounds,
  SESSION_SECONDS,
  twoSessions,
} from "../experiments/session-calls.ts";
import type { Criterion, Experiment } from "./criterion.ts";

function waitOf(flag: string, title: string, experiment: Experiment, method: string): Criterion {
  return {
    id: flag,
    title,
    method,
    phase: 2,
    kind: "simulated",
    unit: "ms",
    target: { comparison: "<", value: 1 },
    flags: [flag],
    experiment,
    sample: (readings) => readings[flag] ?? null,
    combine: "max",
    details: [{ reading: `${flag}_count`, title: "Calls", unit: "calls", combine: "sum" }],
    shownAt: { seconds: SESSION_SECONDS, page: "bottlenecks" },
  };
}

export const SESSION_CALL_CRITERIA: readonly Criterion[] = [
  waitOf(
    "async_auctions",
    "Auction manager (H1)",
    marketRounds,
    "Agents bid for compute once a second. The value is the p99 of how long a caller of the auction manager waits.",
  ),
  waitOf(
    "market_read_table",
    "Market data (H2)",
    marketRounds,
    "Two market data servers are suspended for about a second. The value is the p99 of the agents' reads of prices.",
  ),
  waitOf(
    "async_pricing",
    "Pricing calculator (H3)",
    marketRounds,
    "Every round needs prices. The value is the p99 of how long one calculation holds up the pricing calculator.",
  ),
  waitOf(
    "reputation_read_table",
    "Reputation (H4)",
    marketRounds,
    "Two reputation servers are suspended for about a second. The value is the p99 of the agents' reads of scores.",
  ),
  waitOf(
    "async_protocols",
    "Protocol engine (H5)",
    twoSessions,
    "Two weighted votes open at once. The value is the p99 of how long a status call to the protocol engine waits.",
  ),
  waitOf(
    "async_orchestration",
    "Orchestrator (H13)",
    orchestrationRounds,
    "Three orchestration variables are coordinated once a second. The value is the p99 of how long a caller of the orchestrator waits.",
  ),
];
