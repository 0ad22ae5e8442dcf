// @module-tag slow
// No trial is lost whichever process crashes, and a pruner saves time.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { Action, InputRecord } from "#beam/world/input.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { bestTrial, type TrialLog } from "../model/index.ts";
import { readStudy } from "../readings/study.ts";

const trialsOf = (run: Run): TrialLog => readStudy(run.world.nodes)?.trials ?? [];

function runWith(parameters: Parameters, inputs: readonly InputRecord[], untilS: number): Run {
  const run = new Run({ ...optionsFor("tune-digits", 1, parameters), inputs });
  run.advance(untilS * SECOND_US, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return run;
}

const kill = (atS: number, target: string): InputRecord => {
  const action: Action = { kind: "kill_process", target, reason: "kill" };
  return { atUs: atS * SECOND_US, action };
};

describe("under fire", () => {
  test("the trial of an agent that dies has failed, and its settings are tried once more", () => {
    const trials = trialsOf(runWith({}, [kill(1, "n2:agent_1")], 3));
    const [failed, ...others] = trials.filter(({ state }) => state === "fail");
    expect(others).toEqual([]);
    expect(failed?.agent).toBe("agent_1");
    const again = trials.filter(({ retryOf }) => retryOf === failed?.number);
    expect(again.map(({ place }) => place)).toEqual([failed?.place]);
  });

  test("a study that crashes goes on as if nothing had been", () => {
    const before = trialsOf(runWith({}, [], 4.9));
    const after = trialsOf(runWith({}, [kill(5, "n1:study")], 8));
    const ended = before.filter(({ state }) => state !== "running");
    expect(ended.length).toBeGreaterThan(5);
    for (const trial of ended) expect(after[trial.number]).toEqual(trial);
    // Trials that were running at the crash are neither lost nor restarted.
    expect(after.filter(({ state }) => state === "fail")).toEqual([]);
    expect(after.length).toBeGreaterThan(before.length);
  });

  test("an agent that was cut off comes back to another trial", () => {
    const cut: Action = { kind: "partition", target: "network", group: ["n1"] };
    const heal: Action = { kind: "heal_all", target: "network" };
    const inputs = [
      { atUs: SECOND_US, action: cut },
      { atUs: 3 * SECOND_US, action: heal },
    ];
    const trials = trialsOf(runWith({}, inputs, 8));
    const failed = trials.filter(({ state }) => state === "fail");
    expect(failed).toHaveLength(6);
    expect(trials.filter(({ retryOf }) => retryOf !== null)).toHaveLength(6);
    expect(trials.filter(({ state }) => state === "complete").length).toBeGreaterThan(3);
  });
});

test("who stops bad trials early has tried more by the same time", () => {
  const [all, some] = ["none", "median"].map((pruner) => trialsOf(runWith({ pruner }, [], 15)));
  expect(some?.length).toBeGreaterThan((all?.length ?? 0) + 5);
  expect(some?.some(({ state }) => state === "pruned")).toBe(true);
});

test("when all trials are done, the agents rest; the best reads 19 of 20 digits", () => {
  const trials = trialsOf(runWith({ trials: 30 }, [], 30));
  expect(trials).toHaveLength(30);
  expect(trials.every(({ state }) => state !== "running")).toBe(true);
  expect(bestTrial(trials)?.value).toBeLessThan(0.05);
});
