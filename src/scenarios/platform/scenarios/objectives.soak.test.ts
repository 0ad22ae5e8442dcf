// Runs without faults raise no false alert, and each fault that no server's health check shows raises one.

import { expect, test } from "vitest";
import { SUMMARIES } from "#catalog/summaries.ts";
import { scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { expectTrueAlert } from "../testkit/true-alert.ts";
import { watchHealth } from "../testkit/watch-health.ts";

const PRESETS = SUMMARIES.filter(({ id }) => scenarioNamed(id).features !== undefined);
const LANDING = PRESETS.find(({ id }) => id === "platform").preset;
const TIMEOUT_MS = 300_000;

const everyNode = (line: (node: string) => string): string =>
  ["n1", "n2", "n3", "n4", "n5"].map(line).join("\n");

const SEEDS = Array.from({ length: 100 }, (_, index) => index + 1);
/** The first busy phase begins at 26 s, and its decision is over by now. */
const UNTIL_S = 52;

/** The runs in which harm happens without a fault, so that silence would be wrong. Each has to prove that harm. */
const HARMED = [
  // The preset's poor initial values diverge before the first vote replaces them.
  { seed: 52, rule: "accuracy" },
] as const;

test.each(SEEDS.filter((seed) => HARMED.every((one) => one.seed !== seed)))(
  "the landing run with seed %i raises no alert",
  (seed) => expect(watchHealth("", LANDING, { seed }).at(UNTIL_S).alerts).toEqual([]),
  TIMEOUT_MS,
);

test.each(HARMED)(
  "the landing run with seed $seed raises only $rule, for harm that is real and ends",
  ({ seed, rule }) => expectTrueAlert(watchHealth("", LANDING, { seed }), rule, UNTIL_S),
  TIMEOUT_MS,
);

test.each(PRESETS)(
  "the preset of $id misses no objective",
  ({ id, preset }) => {
    // The day's own plan overloads the service from 8 s on.
    const untilS = id === "tuning-day" ? 8 : 20;
    const { alerts, objectives } = watchHealth("", preset ?? {}, { scenario: id, seed: 42 }).at(untilS);
    const rules = ["objective_no_data", "circuit_open", ...objectives.map((one) => one.id)];
    expect(alerts.filter(({ rule }) => rules.includes(rule))).toEqual([]);
  },
  TIMEOUT_MS,
);

test.each([
  ["training_progress", everyNode((node) => `at 5 s: slow ${node} by 30 for 10 s`)],
  ["training_progress", "at 5 s: slow n2 by 50 for 10 s"],
  ["request_latency", "at 5 s: disk of n1 is slow, sync 2 s for 10 s"],
  ["circuit_open", "at 5 s: fail 100% of data loads for 10 s"],
  ["request_errors", "at 5 s: suspend n6:inference_balancer for 10 s"],
  ["disk_refuses_writes", everyNode((node) => `at 5 s: disk of ${node} is full for 10 s`)],
])(
  "%s fires within 10 s and clears after the repair: %s",
  (rule, plan) => {
    const health = watchHealth(plan, { ...LANDING, trafficPattern: "steady" }, { seed: 7 });
    expect(health.at(14.9).firing).toContain(rule);
    expect(health.at(24)).toMatchObject({ word: "Healthy", firing: [] });
  },
  TIMEOUT_MS,
);
