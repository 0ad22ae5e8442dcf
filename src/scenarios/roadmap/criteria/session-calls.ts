/** One criterion for each hot call of the economics, protocol and orchestration servers. */

import { PROMPT_MS } from "../experiments/call-results.ts";
import {
  marketRounds,
  orchestrationRounds,
  parallelSessions,
  SESSION_SECONDS,
} from "../experiments/session-calls.ts";
import type { Criterion, Detail } from "./criterion.ts";

type Own = Pick<Criterion, "id" | "title" | "method" | "experiment" | "defects">;

/** `prefix` begins the names of the readings. */
function resultDetails(prefix: string): readonly Detail[] {
  return [
    { reading: `${prefix}operations`, title: "Operations", unit: "", combine: "sum" },
    { reading: `${prefix}failures`, title: "Without a result", unit: "", combine: "sum" },
    { reading: `${prefix}wrong`, title: "Wrong answers", unit: "", combine: "sum" },
  ];
}

export function readDetails(prefix: string): readonly Detail[] {
  return [
    ...resultDetails(prefix),
    { reading: `${prefix}worstMs`, title: "Longest time to a correct answer", unit: "ms", combine: "max" },
    { reading: `${prefix}oldestMs`, title: "Staleness of the oldest answer", unit: "ms", combine: "max" },
  ];
}

const COMMON = {
  phase: 2,
  kind: "simulated",
  shownAt: { seconds: SESSION_SECONDS, page: "bottlenecks" },
} as const;

/**
 * An operation without a correct result counts until the end of the run, which is further away than `limitMs`. A result in
 * time does not count if it was had by blocking, because that delays every other request to the server.
 *
 * The roadmap gives no limits. These leave room for the work itself, and are no service levels.
 */
function timeToResult(limitMs: number, own: Own): Criterion {
  return {
    ...COMMON,
    unit: "ms",
    target: { comparison: "<", value: limitMs },
    flags: [own.id],
    noValue: "no result without blocking",
    sample(readings) {
      const worstMs = readings[`${own.id}.worstMs`] ?? null;
      const isBlocked = Number(readings[`${own.id}.blockedMs`]) >= PROMPT_MS;
      return isBlocked && Number(worstMs) < limitMs ? null : worstMs;
    },
    combine: "max",
    details: [
      ...resultDetails(`${own.id}.`),
      { reading: `${own.id}.blockedMs`, title: "Server or caller blocked, p99", unit: "ms", combine: "max" },
    ],
    ...own,
    method: `${own.method} A failed operation counts until the end of the run, and blocking for ${PROMPT_MS} ms fails the criterion.`,
  };
}

/** The simulator charges no time for reading a table, so the value is a share of correct reads and not a latency. */
function promptReads(own: Own): Criterion {
  return {
    ...COMMON,
    unit: "%",
    target: { comparison: ">=", value: 100 },
    flags: [own.id],
    sample: (readings) => readings[`${own.id}.promptPercent`] ?? null,
    combine: "min",
    details: readDetails(`${own.id}.`),
    ...own,
    method: `${own.method} The value is the share that agree with the Raft log and take under ${PROMPT_MS} ms; an answer may be as old as the pause.`,
  };
}

export const SESSION_CALL_CRITERIA: readonly Criterion[] = [
  // Half of the manager's pause. The work is the other bids, pricing and one commit.
  timeToResult(500, {
    id: "async_auctions",
    title: "Auctions: longest time to settle a bid",
    method:
      "The auction manager is suspended for a second while agents bid. The value is the longest time from a bid until its agent is told of a settled round that contains it.",
    experiment: marketRounds,
    defects: ["bids_not_cast"],
  }),
  promptReads({
    id: "market_read_table",
    title: "Market data: correct reads while its server hangs",
    method: "Two market data servers are suspended for 1.6 s, while the agents read the market for each bid.",
    experiment: marketRounds,
    defects: ["market_read_is_empty"],
  }),
  // Half of a bidder's timeout. A blocking calculator is as fast, so it fails only for blocking.
  timeToResult(100, {
    id: "async_pricing",
    title: "Pricing: longest time to a price",
    method:
      "Bidders and auctions ask for prices, and each answer is recalculated. The value is the longest time to a correct price.",
    experiment: marketRounds,
    defects: ["pricing_task_not_started", "pricing_cache_ignores_input"],
  }),
  promptReads({
    id: "reputation_read_table",
    title: "Reputation: correct reads while its server hangs",
    method:
      "Two reputation servers are suspended for 1.6 s, while the agents read the scores for each purchase.",
    experiment: marketRounds,
    defects: ["reputation_read_is_empty"],
  }),
  // Between the time of three votes at once and that of three in a row.
  timeToResult(750, {
    id: "async_protocols",
    title: "Three votes at once: longest time to a verdict",
    method:
      "Three weighted votes open at once. The value is the longest time until the log has a verdict, which the invariants recount.",
    experiment: parallelSessions,
    defects: ["protocol_session_not_started"],
  }),
  // Room for one poll and a commit, but not for two polls in a row.
  timeToResult(500, {
    id: "async_orchestration",
    title: "Orchestration: longest time for a round",
    method:
      "Three variables are coordinated once a second, and a silent agent costs each round its 300 ms poll. The value is the longest time from the request to the end of a round that heard a quorum.",
    experiment: orchestrationRounds,
    defects: ["orchestrator_refuses_rounds"],
  }),
];
