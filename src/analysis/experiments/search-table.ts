/** A search as a table with one row for each run, and as CSV. */

import { SECOND_US } from "#beam/base/index.ts";
import { mergeResultSpecs, resultValue } from "#beam/world/run-result.ts";
import { csvTable } from "../exports/csv.ts";
import { readTrial } from "./search-answer.ts";
import type { SearchAnswer, SearchState, SearchTrial } from "./search-types.ts";
import { marksOf, markText } from "./sweep-runs.ts";

export function listSearchRows({ trials }: SearchAnswer, { runs }: SearchState): readonly SearchTrial[] {
  return runs.map((run) => trials.find((one) => one.run === run) ?? readTrial(run));
}

/**
 * `measure --search --csv` writes one row for each run.
 *
 * | columns | contents |
 * |---|---|
 * | `stage` | `search`, `confirmation` or `comparison` |
 * | `policy` | `fixed`, `untuned`, `agents` (alone) or `ranges` (the agents within them) |
 * | one for each variable | Its fixed value; empty where the agents tuned. A name that another column has too gets `vary/` in front. |
 * | `seed`, `bad`, `tuned` | |
 * | `verdict` | `good` or `worse`: whether the values did as well as the best. For the agents and in the comparison, whether the run missed nothing. `stopped`: it had clearly lost. `unusable`: it failed, violated an invariant or lost its values. |
 * | `missed` | The objectives, constraints and interests' limits that it missed. |
 * | `reached_s` | The virtual time at which it ended. |
 * | one for each result, by its id | In the result's unit. |
 * | `marks`, `hash` | What went wrong in the run, and the hash at its end. |
 *
 * @format Search
 */
export function searchCsv(answer: SearchAnswer, state: SearchState): string {
  const specs = mergeResultSpecs(state.runs.map(({ outcome }) => outcome?.results ?? []));
  const first = ["stage", "policy"];
  const others = [
    "seed",
    "bad",
    "tuned",
    "verdict",
    "missed",
    "reached_s",
    ...specs.map(({ id }) => id),
    "marks",
    "hash",
  ];
  const varied = answer.variables.map(({ name }) =>
    [...first, ...others].includes(name) ? `vary/${name}` : name,
  );
  const rows = listSearchRows(answer, state).map(({ run, bad, tuned, verdict, missed }) => {
    const { stage, policy, values, seed, outcome } = run;
    return [
      ...[stage, policy, ...values, seed, bad, tuned, verdict, missed.join("; ")],
      outcome && outcome.reachedUs / SECOND_US,
      ...specs.map((spec) => resultValue(outcome?.results ?? [], spec)),
      marksOf(run).map(markText).join("; "),
      outcome?.hash,
    ].map((cell) => (typeof cell === "boolean" ? String(cell) : (cell ?? undefined)));
  });
  return csvTable([...first, ...varied, ...others], rows);
}
