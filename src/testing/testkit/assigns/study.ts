/** The assigns of a study, for component tests. */

import type { StudyRow, TrialRow } from "#scenarios/studies/view/study-assigns.ts";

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
