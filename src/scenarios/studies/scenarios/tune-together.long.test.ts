// The agents apply, reject or roll back a study's best settings, and an owner that crashes proposes them only once.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { readAgent } from "#mabeam/agents/core/index.ts";
import { readVariables } from "#mabeam/variables/read-cluster-variables.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { resultOf } from "../model/index.ts";
import { readStudy } from "../readings/study.ts";

function runFor(untilS: number, seed: number, parameters?: Parameters, inputs: readonly InputRecord[] = []) {
  const run = new Run({ ...optionsFor("tune-together", seed, parameters), inputs });
  run.advance(untilS * SECOND_US, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  const { variables, proposals } = readVariables(run.world.nodes);
  const told = run.domain.since(0).filter(({ name }) => name.startsWith("study."));
  const answers = told.filter(({ name }) => name === "study.answered").map(({ data }) => data);
  const tuned = [variables["learning_rate"], variables["momentum"]];
  return { run, variables: tuned, proposals, told, answers };
}

/** A study of a single random trial. */
const RASH: Parameters = { trials: 1, tuners: 1, sampler: "random", agentsPerNode: 1 };

describe("the best settings of a study", () => {
  test("are used by every agent exactly as the best trial had them, and help", () => {
    const { run, answers } = runFor(12, 1, {});
    const study = readStudy(run.world.nodes);
    const found = study === undefined ? null : resultOf(study);
    expect(Object.keys(found?.point ?? {})).toEqual(["learning_rate", "momentum"]);
    const agents = run.world.nodes.flatMap((node) => node.processes().flatMap((one) => readAgent(one) ?? []));
    expect(agents).toHaveLength(10);
    for (const { applied } of agents)
      expect(Object.fromEntries(applied.map(({ variable, value }) => [variable, value]))).toMatchObject(
        found?.point,
      );
    expect(answers).toMatchObject([{ state: "settled" }]);
    const { beforePercent, accuracyPercent } = answers[0] as Readonly<Record<string, number>>;
    expect(accuracyPercent).toBeGreaterThan(Number(beforePercent) + 30);
  });

  test("are refused by agents that measure no gain", () => {
    const { variables, answers } = runFor(4, 1, { trials: 2, sampler: "random", learningRate: 0.02 });
    expect(answers).toMatchObject([{ state: "rejected" }]);
    expect(Object.values(variables).map(({ version }) => version)).toEqual([1, 1]);
  });

  test("are taken back together when they do harm", () => {
    const { variables, answers } = runFor(6, 108, RASH);
    expect(answers).toMatchObject([{ state: "rolled_back" }]);
    for (const { value, spec, history } of Object.values(variables)) {
      expect(value).toBe(spec.initial);
      expect(history.map(({ rollback }) => rollback?.reason)).toEqual([undefined, undefined, "guard"]);
    }
  });
});

test("while an operator has frozen one of the settings, the owner waits, and nobody is refused anything", () => {
  const inputs = (["freeze", "release"] as const).map((kind, i) => {
    return { atUs: (1 + 2 * i) * SECOND_US, action: { kind, target: "momentum" } };
  });
  const { run, proposals } = runFor(4, 2, RASH, inputs);
  const told = run.domain.since(0);
  const openedUs = told.find(({ name }) => name === "variables.proposal_opened")?.atUs;
  expect(openedUs).toBeGreaterThan(3 * SECOND_US);
  expect(proposals).toHaveLength(1);
  expect(told.filter(({ name }) => name === "variables.proposal_refused")).toEqual([]);
});

test("an owner that crashes at any stage goes on where it was: it asks once, and hears the answer once", () => {
  const whole = runFor(6, 2, RASH);
  const [ended, answered] = ["study.ended", "study.answered"].map(
    (name) => whole.told.find((event) => event.name === name)?.atUs ?? 0,
  ) as [number, number];
  expect(answered).toBeGreaterThan(ended);
  const action = { kind: "kill_process", target: "n1:study_owner", reason: "kill" } as const;
  const moments = [ended - 1_000, ended + 1_000, ended + 230_000, answered - 1_000, answered + 1_000];
  for (const atUs of moments) {
    const { proposals, told } = runFor(7, 2, RASH, [{ atUs, action }]);
    expect(proposals.filter(({ proposer }) => proposer === "study")).toHaveLength(1);
    const names = told.map(({ name }) => name).filter((name) => /ended|answered/.test(name));
    expect(names).toEqual(["study.ended", "study.answered"]);
  }
});
