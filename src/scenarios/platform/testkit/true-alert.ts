/**
 * Proves an alert from outside: by the response times that the clients measured, and by scoring the agents' models anew.
 * It reads no count of the objectives and no evidence of a probation.
 */

import { expect } from "vitest";
import { memoizeByObject } from "#beam/base/index.ts";
import { barsOf, type Histogram, subtractHistogram, sumBy } from "#beam/numeric/index.ts";
import { getDataset } from "#mabeam/agents/core/index.ts";
import { readAgentStates, readTuning, VALIDATION_SET } from "#mabeam/platform/index.ts";
import { type PackedModel, validationOf } from "#ml/learning/index.ts";
import { readClients } from "../../serving/read-clients.ts";
import type { watchHealth } from "./watch-health.ts";

const STEP_US = 100_000;
// These repeat docs/objectives.md on purpose, so that a change of the product's constants does not move the proof.
const WINDOWS_US = [2_000_000, 8_000_000];
const BURN_RATE = 2;
const BUDGET = { request_latency: 0.05, accuracy: 0.15 } as const;
const LATE_US = 150_000;
const DROP = 0.1;
/** From an outcome to its report, the evaluation and the alert. */
const DELAY_US = 2_500_000;
/** Of the team's mean accuracy: the loss that justifies a rollback, and the one that may be left after it. */
const ROLLBACK = { loss: 0.03, left: 0.02 } as const;

interface Reading {
  readonly atUs: number;
  readonly latencyUs: Histogram;
  readonly models: readonly PackedModel[];
  /** Each agent's last validation score. */
  readonly validated: readonly number[];
}

/** The share of bad events after the first reading, up to the second. */
type BadShare = (from: number, to: number) => number;

function lateShare(readings: readonly Reading[]): BadShare {
  return (from, to) => {
    const answers = subtractHistogram(readings[to].latencyUs, readings[from].latencyUs);
    return sumBy(barsOf(answers), ({ low, count }) => (low > LATE_US ? count : 0)) / (answers.count || 1);
  };
}

function droppedShare(scores: readonly (readonly number[])[]): BadShare {
  const bestOf = (agent: number, at: number): number =>
    Math.max(...scores.slice(0, at + 1).map((team) => team[agent] ?? 0));
  const dropped = scores.map((team, at) => team.filter((score, agent) => bestOf(agent, at) - score > DROP));
  return (from, to) =>
    dropped.slice(from + 1, to + 1).flat().length / scores.slice(from + 1, to + 1).flat().length;
}

/** The highest burn rate that both windows reached together shortly before the last reading. */
function burnRateOf(count: number, share: BadShare, budget: number): number {
  const ends = Array.from({ length: DELAY_US / STEP_US }, (_, back) => count - 1 - back);
  const inBoth = (to: number): number =>
    Math.min(...WINDOWS_US.map((windowUs) => share(Math.max(0, to - windowUs / STEP_US), to)));
  return Math.max(...ends.map(inBoth)) / budget;
}

/** The run raises this alert once and no other, its harm was real, no request failed, and the harm is over at the end. */
export function expectTrueAlert(
  health: ReturnType<typeof watchHealth>,
  rule: keyof typeof BUDGET | "change_rolled_back",
  untilS: number,
): void {
  const { nodes } = health.world;
  const readings = Array.from({ length: (untilS * 1_000_000) / STEP_US + 1 }, (_, step): Reading => {
    health.at((step * STEP_US) / 1_000_000);
    const team = Array.from(readAgentStates(nodes).values(), ({ learnt }) => learnt);
    return {
      atUs: step * STEP_US,
      latencyUs: readClients(nodes).latencyUs,
      models: team.map(({ model }) => model),
      validated: team.map(({ lastAccuracy }) => lastAccuracy ?? 0),
    };
  });
  const { alerts } = health.at(untilS);
  expect(alerts).toMatchObject([{ rule }]);
  expect(readClients(nodes).failed).toBe(0);
  const [{ firedAtUs, resolvedAtUs }] = alerts;
  const before = readings.filter(({ atUs }) => atUs <= firedAtUs);
  const heldOut = getDataset(nodes[0], VALIDATION_SET);
  const scoreOf = memoizeByObject((model: PackedModel) => validationOf(model, heldOut).evaluation.accuracy);
  if (rule === "change_rolled_back") {
    const { rollbacks, trials } = readTuning(nodes);
    expect(rollbacks).toHaveLength(1);
    const { startedUs } = trials.find(({ number }) => number === rollbacks[0].trial);
    const meanOf = ({ models }: Reading): number => sumBy(models, scoreOf) / models.length;
    const atChange = meanOf(readings.findLast(({ atUs }) => atUs <= startedUs));
    const during = before.filter(({ atUs }) => atUs > startedUs && atUs <= rollbacks[0].atUs);
    expect(atChange - Math.min(...during.map(meanOf))).toBeGreaterThan(ROLLBACK.loss);
    expect(atChange - meanOf(readings.at(-1))).toBeLessThan(ROLLBACK.left);
    return;
  }
  const burnOf = (share: BadShare): number => burnRateOf(before.length, share, BUDGET[rule]);
  const share = rule === "accuracy" ? droppedShare(before.map((one) => one.validated)) : lateShare(before);
  expect(burnOf(share), "burn rate").toBeGreaterThanOrEqual(BURN_RATE);
  // A validation score stands until the next one, so the models themselves have to miss the target too.
  if (rule === "accuracy")
    expect(burnOf(droppedShare(before.map(({ models }) => models.map(scoreOf))))).toBeGreaterThan(1);
  expect(resolvedAtUs).not.toBeNull();
}
