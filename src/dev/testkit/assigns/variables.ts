/**
 * Four variables of four types, and a proposal in every state.
 */

import type { ProposalRow, VariablesAssigns } from "../../../host/assigns/views.ts";
import type { StudyRow, TrialRow } from "../../../scenarios/ml/studies/view/study-assigns.ts";
import { FIXTURE_NOW_US } from "./facts.ts";

export function variablesFixture(): VariablesAssigns {
  const agents = Array.from({ length: 8 }, (_, i) => `agent_0${i + 1}`);
  const stages: ProposalRow["stages"] = Object.fromEntries(
    agents.map((agent, i) => [
      agent,
      i === 4
        ? { stage: "absent" as const, score: null }
        : i === 6
          ? { stage: "reject" as const, score: 0.012 }
          : i < 3
            ? { stage: "applied" as const, score: -0.021 - i / 500 }
            : { stage: i === 7 ? ("asked" as const) : ("accept" as const), score: i === 7 ? null : -0.008 },
    ]),
  );
  const proposal = (over: Partial<ProposalRow> & Pick<ProposalRow, "id">): ProposalRow => ({
    changes: [{ variable: "learning_rate", baseVersion: 2, from: 0.05, to: 0.025 }],
    proposer: "agent_02",
    status: "active",
    openedAtUs: 11_800_000,
    decidedAtUs: 12_040_000,
    accept: 5,
    reject: 1,
    abstain: 0,
    electorate: 8,
    stages,
    event: "n1#2210",
    watch: null,
    skewUs: null,
    ...over,
  });
  return {
    study: null,
    endUs: FIXTURE_NOW_US,
    hasConsensus: true,
    order: ["learning_rate", "batch_size", "optimiser", "momentum_on"],
    variables: {
      learning_rate: {
        name: "learning_rate",
        type: "float",
        value: 0.025,
        initialValue: 0.1,
        bounds: "0.0001 … 1",
        min: 0.0001,
        max: 1,
        choices: null,
        version: 3,
        applied: 3,
        agents: 7,
        isFrozen: false,
        rollbackTo: 2,
      },
      batch_size: {
        name: "batch_size",
        type: "integer",
        value: 64,
        initialValue: 64,
        bounds: "8 … 256",
        min: 8,
        max: 256,
        choices: null,
        version: 1,
        applied: 7,
        agents: 7,
        isFrozen: false,
        rollbackTo: null,
      },
      optimiser: {
        name: "optimiser",
        type: "categorical",
        value: "momentum",
        initialValue: "sgd",
        bounds: "sgd | momentum | adam",
        min: null,
        max: null,
        choices: ["sgd", "momentum", "adam"],
        version: 2,
        applied: 7,
        agents: 7,
        isFrozen: false,
        rollbackTo: null,
      },
      momentum_on: {
        name: "momentum_on",
        type: "boolean",
        value: true,
        initialValue: true,
        bounds: "true | false",
        min: null,
        max: null,
        choices: null,
        version: 1,
        applied: 7,
        agents: 7,
        isFrozen: false,
        rollbackTo: null,
      },
    },
    proposals: [
      proposal({
        id: "p5",
        status: "open",
        changes: [{ variable: "batch_size", baseVersion: 1, from: 64, to: 128 }],
        decidedAtUs: null,
        openedAtUs: 12_300_000,
        accept: 2,
        reject: 0,
        proposer: "agent_07",
        event: null,
      }),
      proposal({ id: "p4" }),
      proposal({
        id: "p3",
        status: "rejected",
        changes: [{ variable: "optimiser", baseVersion: 2, from: "momentum", to: "adam" }],
        accept: 2,
        reject: 5,
        openedAtUs: 9_000_000,
        decidedAtUs: 9_310_000,
      }),
      proposal({
        id: "p2",
        status: "settled",
        changes: [{ variable: "learning_rate", baseVersion: 1, from: 0.1, to: 0.05 }],
        openedAtUs: 3_980_000,
        decidedAtUs: 4_210_000,
        accept: 6,
        reject: 1,
      }),
      proposal({
        id: "p1",
        status: "stale",
        changes: [{ variable: "learning_rate", baseVersion: 1, from: 0.1, to: 0.2 }],
        openedAtUs: 4_000_000,
        decidedAtUs: 4_215_000,
        accept: 1,
        reject: 0,
      }),
    ],
    agents,
    accuracy: Array.from({ length: 25 }, (_, i) => {
      const mean = 0.94 - 0.62 / (1 + i / 2.5);
      return { atUs: i * 500_000, mean, low: mean - 0.09 / (1 + i / 6), high: Math.min(0.98, mean + 0.05) };
    }),
    history: [
      { atUs: 0, version: 1, value: 0.1, proposal: null },
      { atUs: 4_210_000, version: 2, value: 0.05, proposal: "p2" },
      { atUs: 12_040_000, version: 3, value: 0.025, proposal: "p4" },
    ].map((version) => ({ ...version, variable: "learning_rate", rollback: null, skewUs: null })),
    searches: {},
  };
}

/** A study of five trials: two complete, one stopped early, one failed, one running. */
export function studyFixture(): StudyRow {
  const trial = (number: number, over: Partial<TrialRow>): TrialRow => ({
    number,
    state: "complete",
    error: 0.1,
    curve: [0.5, 0.2, 0.1],
    agent: `agent_${number}`,
    pid: `<n2.${number}>`,
    values: [0.1, 0.9],
    places: [0.6, 0.9],
    retryOf: null,
    ...over,
  });
  const trials = [
    trial(1, { error: 0.08 }),
    trial(2, { error: 0.03, values: [0.2, 0.5], places: [0.8, 0.5] }),
    trial(3, { state: "pruned", error: 0.02, curve: [0.3, 0.02] }),
    trial(4, { state: "fail", error: null, curve: [] }),
    trial(5, { state: "running", error: null, curve: [0.4], retryOf: 4 }),
  ];
  return {
    pid: "<n1.3>",
    sampler: "tpe",
    pruner: "median",
    trialsMax: 50,
    measurementsMax: 3,
    order: ["learning_rate", "momentum"],
    parameters: {
      learning_rate: { low: 0.001, high: 1, importance: 0.75 },
      momentum: { low: 0, high: 0.99, importance: 0.25 },
    },
    trials: Object.fromEntries(trials.map((one) => [one.number, one])),
  };
}
