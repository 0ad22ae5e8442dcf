/**
 * A chain of steps with a vote on each, as in self-consistency decoding, but without a language model. In each step every
 * agent reads one row with its own model and adds it to the agreed total; the most common new total is carried on.
 */

import { createPrng } from "#beam/base/index.ts";
import { median, shuffledIndices, sum } from "#beam/numeric/index.ts";
import { type Dataset, takeRows } from "#ml/learning/index.ts";
import { flopsOfScoring, isRegression, predict, predictedClass } from "./data.ts";
import { TOO_FEW_AGENTS, type Workflow } from "./workflow.ts";

const ROWS = 4;

/** `wanted` is the class that a question about a table counts. */
type Input = { readonly row: number; readonly wanted: number; readonly total: number };

function puzzleOf(
  seed: number,
  check: Dataset,
): { readonly rows: readonly number[]; readonly wanted: number } {
  const rows = Array.from(shuffledIndices(check.rows, createPrng("reasoning", seed)).subarray(0, ROWS));
  return { rows, wanted: check.labels[rows[0] ?? 0] ?? 0 };
}

function tidy(value: number): number {
  return Number(value.toPrecision(6));
}

/** What a class, or a standardised value, adds to the total. */
function termOf(value: number, wanted: number, { target }: Dataset): number {
  if (target === undefined) return value;
  return target.kind === "regression"
    ? tidy(target.mean + target.deviation * value)
    : Number(value === wanted);
}

/** Real-valued totals never coincide, so their vote is the median. */
function vote(totals: readonly number[], check: Dataset): number {
  if (isRegression(check)) return tidy(median(totals));
  const support = (total: number): number => totals.filter((other) => other === total).length;
  return totals.reduce((best, total) => (support(total) > support(best) ? total : best));
}

export const reasoning: Workflow<Input, number> = {
  participants: [1, 3],
  question({ seed }, { check }) {
    const { rows, wanted } = puzzleOf(seed, check);
    const { target } = check;
    if (target === undefined)
      return `What is the sum of ${rows.length} handwritten digits, given only their images?`;
    if (target.kind === "regression")
      return `What is the total ${target.name} of ${rows.length} rows, given only their features?`;
    return `In how many of ${rows.length} rows is ${target.name} ${target.classes[wanted]}, given only their features?`;
  },
  next({ seed, participants }, stages, { check }) {
    const { rows, wanted } = puzzleOf(seed, check);
    const last = stages.at(-1);
    if (last?.length === 0) return TOO_FEW_AGENTS;
    const total =
      last === undefined
        ? 0
        : vote(
            last.map(({ output }) => output),
            check,
          );
    const row = rows[stages.length];
    if (row !== undefined) {
      const voters = last?.map(({ agent }) => agent) ?? participants;
      const noun = check.target === undefined ? "digit" : "row";
      return voters.map((agent) => ({
        title: `Add ${noun} ${stages.length + 1} as ${agent} reads it`,
        agent,
        input: { row, wanted, total },
      }));
    }
    const expected = tidy(
      sum(rows.map((one) => termOf((check.targets ?? check.labels)[one] as number, wanted, check))),
    );
    // Errors of half a standard deviation a row add up to this.
    const tolerance =
      check.target?.kind === "regression" ? tidy((check.target.deviation * Math.sqrt(rows.length)) / 2) : 0;
    return { status: "completed", result: { kind: "reasoning", answer: total, expected, tolerance } };
  },
  work({ row, wanted, total }, { check }, model) {
    const one = takeRows(check, [row]);
    const outputs = predict(model, one);
    const term = termOf(
      isRegression(one) ? (outputs[0] as number) : predictedClass(outputs, 0, one),
      wanted,
      one,
    );
    const output = tidy(total + term);
    return { output, text: `${total} + ${term} = ${output}`, flops: flopsOfScoring(model, one) };
  },
};
