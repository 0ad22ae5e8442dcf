// Random requests among random faults, in every scenario whose own actions go through the Raft log.

import { expect, test } from "vitest";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { createPrng } from "#beam/base/index.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { openRun, scenarioNamed } from "#testing/testkit/sim/open-run.ts";

const PLATFORM = ["stop agent_02 for 300 ms", "suspend agent_01 for 900 ms", "freeze momentum for 700 ms"];

/** The server that takes the requests, and the requests. */
const CASES: Record<string, readonly [server: string, ...requests: string[]]> = {
  platform: [
    "agent_manager",
    ...PLATFORM,
    "migrate agent_03 to n1",
    "migrate agent_03 to n2",
    "add an agent",
  ],
  "learning-cluster": [
    "variables",
    "freeze learning_rate for 400 ms",
    "roll back learning_rate",
    "propose learning_rate = 0.02",
  ],
  serving: ["model_registry", "deploy a bad model", "withdraw the newest model", "promote the canary"],
  security: [
    "security_console",
    ...PLATFORM,
    "have alice stop agent_02",
    "have bob start agent_02",
    "have alice propose momentum = 0.8",
  ],
  federated: ["federation", "aggregate by median", "aggregate by mean", "set the dropout to 10%"],
  automl: ["automl", "select pipelines by auction", "search for 20 rounds"],
  "compute-market": ["auction_manager", "auction slots by pay as bid", "make agent_01 bid 80% of its value"],
  "agent-pools": [
    "pool_manager",
    "scale the pools to 1 for 500 ms",
    "use restart policy delayed on agent_77",
    "compare the strategies",
  ],
  "ml-sessions": ["ml_session_manager", "run an ensemble session", "cancel ml session 2"],
};

function planOf(seed: number, [server, ...requests]: readonly string[]): string {
  const random = createPrng(seed, "requests");
  const pick = (items: readonly string[]): string => items[random.nextBelow(items.length)];
  const lines = (count: number, line: () => string): string[] =>
    Array.from({ length: count }, () => `at ${1_500 + random.nextBelow(3_000)} ms: ${line()}`);
  const lasting = (): string => `for ${200 + random.nextBelow(2_500)} ms`;
  const faults = [
    ...lines(1, () => `cut off n1 ${lasting()}`),
    ...lines(1, () => `${pick(["crash n1", "pause n1", "crash n2"])} ${lasting()}`),
    ...lines(2, () => `kill ${pick(["n1", "n2"])}:${pick([server, "consensus"])}`),
  ];
  return [...faults, ...lines(10, () => pick(requests))].join("\n");
}

const RUNS = Object.keys(CASES).flatMap((id) => testSeeds([1], 2).map((seed) => [id, seed] as const));

test.each(RUNS)("in %s every request gets an outcome, and the last one wins; seed %i", (id, seed) => {
  const plan = planOf(seed, CASES[id]);
  const run = openRun(id, seed, { inputs: scriptOf(plan, scenarioNamed(id).actions), isLean: true });
  const pending = () => outcomesOf(run).filter(({ status }) => status === "pending");
  for (let second = 8; second <= 30 && (second === 8 || pending().length > 0); second++)
    run.advance(second * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation, plan).toBeUndefined();
  expect(pending(), plan).toEqual([]);
  expect(run.reports.count).toBeGreaterThanOrEqual(10);
});
