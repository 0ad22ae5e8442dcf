/**
 * A workflow of tools, each fed by the outputs of the stage before: partial moments, their merge, partial counts, their
 * sum. The plan is fixed; no language model chooses the tools. The check computes the answer directly, in one place.
 */

import { deviationOf, EMPTY_MOMENTS, mergeMoments, momentsOf, sum } from "#beam/numeric/index.ts";
import type { Dataset } from "#ml/learning/index.ts";
import type { Task, Workflow } from "./workflow.ts";

const PARTS = 3;
/** The two computations round differently, so a row exactly on the limit must fall on the same side in both. */
const MARGIN = 1e-7;

type Moments = { readonly [Field in keyof typeof EMPTY_MOMENTS]: number };
type Limits = { readonly low: number; readonly high: number };
type Output = Moments | Limits | number;

type Call =
  | { readonly tool: "moments"; readonly part: number }
  | { readonly tool: "limits"; readonly parts: readonly Moments[]; readonly deviations: number }
  | { readonly tool: "count"; readonly part: number; readonly limits: Limits }
  | { readonly tool: "sum"; readonly counts: readonly number[] };

function deviationsOf(seed: number): number {
  return 1 + (seed % 4) / 2;
}

function rowSums({ features, featureCount }: Dataset, from: number, to: number): readonly number[] {
  return Array.from({ length: to - from }, (_, row) =>
    sum(features.subarray((from + row) * featureCount, (from + row + 1) * featureCount)),
  );
}

function partSums(dataset: Dataset, part: number): readonly number[] {
  const edge = (index: number): number => Math.floor((index * dataset.rows) / PARTS);
  return rowSums(dataset, edge(part), edge(part + 1));
}

function countDirectly(dataset: Dataset, deviations: number): number {
  const sums = rowSums(dataset, 0, dataset.rows);
  const mean = sum(sums) / sums.length;
  const deviation = Math.sqrt(sum(sums.map((value) => (value - mean) * (value - mean))) / (sums.length - 1));
  return sums.filter((value) => Math.abs(value - mean) > deviations * deviation + MARGIN).length;
}

function onEachPart(call: (part: number) => Call): readonly Task<Call>[] {
  return Array.from({ length: PARTS }, (_, part) => ({
    title: `${call(part).tool}(part ${part + 1})`,
    input: call(part),
  }));
}

export const toolWorkflow: Workflow<Call, Output> = {
  participants: [1, PARTS],
  question: ({ seed }, { train }) =>
    `How many of the ${train.rows} training rows have ${train.target === undefined ? "a total brightness" : "a sum of scaled features"} more than ${deviationsOf(seed)} standard deviations from the mean?`,
  next({ seed }, stages, { train }) {
    const outputs = stages.at(-1)?.map(({ output }) => output) ?? [];
    const deviations = deviationsOf(seed);
    switch (stages.length) {
      case 0:
        return onEachPart((part) => ({ tool: "moments", part }));
      case 1:
        return [
          { title: "limits(moments)", input: { tool: "limits", parts: outputs as Moments[], deviations } },
        ];
      case 2:
        return onEachPart((part) => ({ tool: "count", part, limits: outputs[0] as Limits }));
      case 3:
        return [{ title: "sum(counts)", input: { tool: "sum", counts: outputs as number[] } }];
      default: {
        const [answer, expected] = [Number(outputs[0]), countDirectly(train, deviations)];
        return { status: "completed", result: { kind: "tool_workflow", answer, expected, tolerance: 0 } };
      }
    }
  },
  work(call, { train }) {
    const flops = "part" in call ? train.features.length / PARTS : PARTS;
    switch (call.tool) {
      case "moments": {
        const output = momentsOf(partSums(train, call.part));
        return { output, text: `${output.count} rows, mean ${output.mean.toFixed(2)}`, flops };
      }
      case "limits": {
        const all = call.parts.reduce((merged, part) => mergeMoments(merged, part), EMPTY_MOMENTS);
        const reach = call.deviations * deviationOf(all) + MARGIN;
        const output = { low: all.mean - reach, high: all.mean + reach };
        return { output, text: `${output.low.toFixed(2)} to ${output.high.toFixed(2)}`, flops };
      }
      case "count": {
        const { low, high } = call.limits;
        const output = partSums(train, call.part).filter((value) => value < low || value > high).length;
        return { output, text: `${output} outside the limits`, flops };
      }
      case "sum":
        return { output: sum(call.counts), text: `${call.counts.join(" + ")} = ${sum(call.counts)}`, flops };
    }
  },
};
