/** Benchmarks every service three times: as the baseline, unchanged, and on a node that has become 10% slower. */

import { readServices } from "../../../platform/cluster/index.ts";
import { CONSENSUS } from "../../../platform/foundation/consensus/index.ts";
import type { Experiment } from "../criteria/criterion.ts";
import { QUIET_CLUSTER, ratio, resultsOf } from "./test-results.ts";

const METRICS = ["meanMs", "meanMarginMs", "medianMs", "p95Ms", "p99Ms", "p99HighMs"] as const;

type Name =
  | (typeof METRICS)[number]
  | "p99LowMs"
  | "wrongVerdicts"
  | "falseAlarms"
  | "caught"
  | "services"
  | "cellsFilled";

export const regressionGate: Experiment<Name> = {
  id: "regression_gate",
  setup: {
    parameters: QUIET_CLUSTER,
    plan: `at 2 s: run the benchmark tests on n1
at 14 s: run the benchmark tests on n1
at 26 s: slow n1 by 1.1
at 26 s: run the benchmark tests on n1`,
  },
  measure(lab) {
    const observed = lab.open();
    observed.runTo(38);
    const [baseline = [], unchanged = [], slower = []] = [1, 2, 3].map((number) =>
      resultsOf(observed, "benchmark").filter(({ run }) => run === number),
    );
    // The rows of the matrix are the services that the health monitor knows, not those that the suite found.
    const services = [...new Set(readServices(observed.run.world.nodes).map(({ name }) => name))];
    const figuresOf = (service: string) => baseline.find(({ test }) => test === service)?.figures ?? {};
    const cells = services.flatMap((service) => METRICS.map((metric) => figuresOf(service)[metric]));
    const raft = (metric: Name): number | null => figuresOf(CONSENSUS)[metric] ?? null;
    const isUnchangedPassed = unchanged.length > 0 && unchanged.every(({ verdict }) => verdict === "passed");
    const caught = slower.filter(({ verdict, figures }) => verdict === "failed" && "p99Ms" in figures).length;
    return {
      wrongVerdicts: Number(!isUnchangedPassed) + Number(caught === 0),
      falseAlarms: unchanged.filter(({ verdict }) => verdict === "failed").length,
      caught,
      services: services.length,
      cellsFilled: ratio(cells.filter((cell) => cell !== undefined).length, cells.length, 100),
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
