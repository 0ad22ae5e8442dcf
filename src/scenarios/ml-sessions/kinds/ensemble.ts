/** An ensemble by soft voting: every agent predicts with its own model, and the predictions are averaged. */

import { sum } from "#beam/numeric/index.ts";
import type { Dataset } from "#ml/learning/index.ts";
import type { Example, Outcome } from "../model/session.ts";
import { flopsOfScoring, formatScore, isRegression, predict, predictedClass, scoreOf } from "./data.ts";
import { TOO_FEW_AGENTS, type Workflow } from "./workflow.ts";

interface Member {
  readonly name: string;
  readonly outputs: Float32Array;
}

const EXAMPLES = 8;

function exampleOf(row: number, members: readonly Member[], mean: Float32Array, check: Dataset): Example {
  const guessOf = (outputs: Float32Array): number =>
    isRegression(check) ? (outputs[row] as number) : predictedClass(outputs, row, check);
  const confidenceOf = ({ outputs }: Member): number =>
    outputs[row * check.classCount + guessOf(outputs)] as number;
  return {
    row,
    guesses: members.map(({ outputs }) => guessOf(outputs)),
    confidences: isRegression(check) ? [] : members.map(confidenceOf),
    answer: guessOf(mean),
  };
}

export function combine(kind: "ensemble" | "fusion", members: readonly Member[], check: Dataset): Outcome {
  const mean = Float32Array.from(
    { length: check.rows * check.classCount },
    (_, at) => sum(members.map(({ outputs }) => outputs[at] as number)) / members.length,
  );
  const rows = Array.from(check.labels.keys());
  const disputed = rows.filter(
    (row) => new Set(members.map(({ outputs }) => predictedClass(outputs, row, check))).size > 1,
  );
  const shown = (disputed.length > 0 ? disputed : rows).slice(0, EXAMPLES);
  const result = {
    kind,
    score: scoreOf(mean, check),
    members: members.map(({ name, outputs }) => ({ name, score: scoreOf(outputs, check) })),
    disagreement: isRegression(check) ? null : disputed.length / check.rows,
    ...(kind === "ensemble" && { examples: shown.map((row) => exampleOf(row, members, mean, check)) }),
  };
  return { status: "completed", result };
}

export const ensemble: Workflow<null, Float32Array> = {
  participants: [2, 10],
  question: () => "Is the average of the agents' predictions better than a single agent's?",
  next({ participants }, [predictions], { check }) {
    if (predictions === undefined)
      return participants.map((agent) => ({
        title: `Predict with the model of ${agent}`,
        agent,
        input: null,
      }));
    if (predictions.length < 2) return TOO_FEW_AGENTS;
    const members = predictions.map(({ agent, output }) => ({ name: agent, outputs: output }));
    return combine("ensemble", members, check);
  },
  work(_input, { check }, model) {
    const output = predict(model, check);
    return {
      output,
      text: `${formatScore(scoreOf(output, check), check)} alone`,
      flops: flopsOfScoring(model, check),
    };
  },
};
