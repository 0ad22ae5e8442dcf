/** Benchmarks every service three times: as the baseline, unchanged, and on a node that has become 10% slower. */

import { CONSENSUS } from "#foundation/consensus/index.ts";
import { EVENT_STORE } from "#foundation/event-store/index.ts";
import { readServices, type TestResult } from "#mabeam/platform/index.ts";
import type { Experiment } from "../criteria/criterion.ts";
import { QUIET_CLUSTER, ratio, resultsOf } from "./test-results.ts";

const METRICS = ["meanMs", "meanMarginMs", "medianMs", "p95Ms", "p99Ms", "p99HighMs"] as const;

/** The third run is cut short after the node's own services. A slower node hardly delays those that wait for the network. */
export const GATE_END_S = 31;

type Name =
  | (typeof METRICS)[number]
  | "p99LowMs"
  | "storeMs"
  | "failedUnchanged"
  | "missed"
  | "caught"
  | "services"
  | "covered";

export const regressionGate: Experiment<Name> = {
  id: "regression_gate",
  setup: {
    parameters: QUIET_CLUSTER,
    plan: `at 2 s: run the benchmark tests on n1
at 15 s: run the benchmark tests on n1
at 30 s: slow n1 by 1.1
at 30 s: run the benchmark tests on n1`,
  },
  measure(context) {
    const observed = context.open();
    observed.runTo(GATE_END_S);
    const results = resultsOf(observed, "benchmark");
    const resultOf = (service: string, number: number): TestResult | undefined =>
      results.find(({ run, test }) => run === number && test === service);
    // The services are those that the health monitor knows, not those that the suite found.
    const services = [...new Set(readServices(observed.run.world.nodes).map(({ name }) => name))];
    const passes = (service: string): boolean =>
      [1, 2].every((number) => resultOf(service, number)?.verdict === "passed");
    const hasFigures = (service: string): boolean =>
      METRICS.every((metric) => resultOf(service, 1)?.figures[metric] !== undefined);
    // An operation on a table takes no virtual time, however slow the node is.
    const slowed = services.filter((name) => Number(resultOf(name, 3)?.figures["medianMs"]) > 0);
    const caught = slowed.filter((name) => resultOf(name, 3)?.verdict === "failed").length;
    const raft = (metric: Name): number | null => resultOf(CONSENSUS, 1)?.figures[metric] ?? null;
    return {
      failedUnchanged: services.filter((name) => !passes(name)).length,
      missed: slowed.length - caught,
      caught,
      services: services.length,
      covered: ratio(
        services.filter((name) => passes(name) && hasFigures(name)).length,
        services.length,
        100,
      ),
      storeMs: resultOf(EVENT_STORE, 2)?.figures["medianMs"] ?? null,
      meanMs: raft("meanMs"),
      meanMarginMs: raft("meanMarginMs"),
      medianMs: raft("medianMs"),
      p95Ms: raft("p95Ms"),
      p99Ms: raft("p99Ms"),
      p99LowMs: raft("p99LowMs"),
      p99HighMs: raft("p99HighMs"),
    };
  },
};
