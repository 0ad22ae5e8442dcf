/** The experiments on the hot calls of the economics, protocol and orchestration servers. */

import { ensure } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { sameTerm } from "#beam/otp/index.ts";
import { readCalls } from "#mabeam/platform/index.ts";
import { readVariables } from "#mabeam/variables/index.ts";
import { SCENARIOS as WORKLOAD } from "../../agent-pools/index.ts";
import { allReputations, SCENARIOS as ECONOMICS, economyIn, pricesOf } from "../../compute-market/index.ts";
import type { Experiment, ObservedRun, Readings } from "../criteria/criterion.ts";
import {
  callsBetween,
  type Pause,
  planOf,
  prefixed,
  type ReadCheck,
  timeResults,
  watchReads,
} from "./call-results.ts";
import { THREE_AGENTS } from "./observe.ts";

export const SESSION_SECONDS = 5;

/** The time to the result, and beside it the p99 of how long the server held up its caller. */
function figuresOf(observed: ObservedRun, call: string, results: Readings): Readings {
  const reading = readCalls(observed.run.world.nodes).hotCalls.find(({ id }) => id === call);
  const blockedMs = Math.max(reading?.blocking.p99Ms ?? 0, reading?.cured.p99Ms ?? 0);
  return prefixed(call, { ...results, blockedMs });
}

/** The first pause makes a round open as it ends, on any seed. The second falls into that round's bidding. */
const MANAGER_PAUSES: readonly Pause[] = [
  { server: "auction_manager", nodes: ["n1", "n2", "n3", "n4"], at: 1.5, lasts: 1.1 },
  { server: "auction_manager", nodes: ["n1", "n2", "n3", "n4"], at: 2.601, lasts: 0.999 },
];

const READ_PAUSE = { at: 4.3, lasts: 1.6 };
const economyOn = (node: Node): unknown => economyIn(readVariables([node]));

const MARKET_READS: readonly ReadCheck[] = [
  {
    call: "market_read_table",
    pause: { ...READ_PAUSE, server: "market_data", nodes: ["n1", "n2"] },
    truthOn: economyOn,
  },
  {
    call: "reputation_read_table",
    pause: { ...READ_PAUSE, server: "reputation", nodes: ["n3", "n4"] },
    truthOn: economyOn,
    agrees: ({ answer }, economy) => economy !== undefined && sameTerm(answer, allReputations(economy)),
  },
];

export const marketRounds: Experiment = {
  id: "market_rounds",
  setup: {
    scenario: ensure(ECONOMICS[0], "economics has a scenario"),
    parameters: { ...THREE_AGENTS, nodes: 4, slots: 2, learningRate: 0.05 },
    plan: planOf([...MANAGER_PAUSES, ...MARKET_READS.map(({ pause }) => pause)]),
  },
  measure(context) {
    const observed = context.open();
    const judge = watchReads(observed, MARKET_READS);
    observed.runTo(6);
    const bids = timeResults(observed, callsBetween(observed, "async_auctions", [2.6, 4]));
    const prices = timeResults(
      observed,
      callsBetween(observed, "async_pricing", [0, 5.5]),
      ({ argument, answer }) => sameTerm(answer, pricesOf(argument as never)),
    );
    return Object.assign(
      { ...figuresOf(observed, "async_auctions", bids), ...figuresOf(observed, "async_pricing", prices) },
      ...MARKET_READS.map((check) => prefixed(check.call, judge(check, [0, 6]))),
    );
  },
};

const PROPOSALS = ["learning_rate = 0.03", "momentum = 0.8", "batch_size = 16"];

/** The invariants recount every verdict from its ballots. */
export const parallelSessions: Experiment = {
  id: "parallel_sessions",
  setup: {
    parameters: { ...THREE_AGENTS, protocol: "weighted" },
    plan: PROPOSALS.map((change) => `at 1.5 s: propose ${change}`).join("\n"),
  },
  measure(context) {
    const observed = context.open({ checks: true });
    observed.runTo(4);
    const isCorrect = (): boolean => observed.run.checks.firstViolation === undefined;
    const calls = callsBetween(observed, "async_protocols", [0, 3]);
    return figuresOf(observed, "async_protocols", timeResults(observed, calls, isCorrect));
  },
};

/** Each round waits for the silent agent until its poll times out. */
export const orchestrationRounds: Experiment = {
  id: "orchestration_rounds",
  setup: {
    scenario: ensure(WORKLOAD[0], "workload has a scenario"),
    parameters: THREE_AGENTS,
    plan: "at 2.5 s: suspend n3:agent_03 for 1.2 s",
  },
  measure(context) {
    const observed = context.open();
    observed.runTo(SESSION_SECONDS);
    const calls = callsBetween(observed, "async_orchestration", [1.5, 4.2]);
    return figuresOf(observed, "async_orchestration", timeResults(observed, calls));
  },
};
