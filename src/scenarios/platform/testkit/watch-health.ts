/** Runs the platform, and checks ten times a second that the health word, the score and the alerts agree. */

import { expect } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import type { World } from "#beam/world/world.ts";
import {
  type ClusterStatus,
  type PlatformSample,
  readAlertHistory,
  readObjectives,
  readStatus,
  type summarizePlatform,
} from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

const STEP_US = 100_000;

type Summary = ReturnType<typeof summarizePlatform>;
type Moment = Summary & Pick<ClusterStatus, "word" | "cause"> & { readonly firing: readonly string[] };

function firingIn({ nodes }: World): readonly string[] {
  const firing = readAlertHistory(nodes).filter(({ resolvedAtUs }) => resolvedAtUs === null);
  return [...new Set(firing.map(({ rule }) => rule))];
}

function expectAgreement(world: World): void {
  const { word, score } = readStatus(world);
  const unmet = readObjectives(world.nodes).filter(({ status }) => status !== "met");
  const sample = world.scenario.sample?.(world.nodes, world) as PlatformSample;
  const at = `${word}, ${score} at ${world.nowUs} µs`;
  expect(sample.health, at).toBe(score);
  expect(score === 1, at).toBe(word === "Healthy");
  if (word !== "Starting") expect(score <= 0.5, at).toBe(word === "Critical");
  if (word === "Healthy") expect([...firingIn(world), ...unmet], at).toEqual([]);
}

export function watchHealth(
  plan: string,
  parameters: Parameters,
  { scenario = "platform", seed = 3 } = {},
): { readonly world: World; at(seconds: number): Moment } {
  const options = optionsFor(scenario, seed, parameters);
  const inputs = plan === "" ? [] : scriptOf(plan, options.scenario.actions);
  const run = new Run({ ...options, inputs, isLean: true });
  const { world } = run;
  let nextUs = STEP_US;
  const at = (seconds: number): Moment => {
    for (; nextUs <= Math.round(seconds * 1_000_000); nextUs += STEP_US) {
      run.advance(nextUs, Number.POSITIVE_INFINITY);
      expect(run.checks.firstViolation).toBeUndefined();
      expectAgreement(world);
    }
    const { word, cause, score } = readStatus(world);
    const summary = world.scenario.summarize?.(world.nodes, world) as Summary;
    expect(summary.health).toBe(score);
    return { ...summary, word, cause, firing: firingIn(world) };
  };
  return { world, at };
}
