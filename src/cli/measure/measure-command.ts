/** `measure SCENARIO`: repeats a run over seeds and values, and says which value to set. */

import { writeFileSync } from "node:fs";
import { SWEEP_RUNS_MAX, type SweepPlan, type SweepPoint } from "#analysis/experiments/sweep.ts";
import { answerSweep, type SweepAnswer } from "#analysis/experiments/sweep-answer.ts";
import { isComparable, marksOf, markText, type SweepRun } from "#analysis/experiments/sweep-runs.ts";
import { sweepCsv, sweepRows } from "#analysis/experiments/sweep-table.ts";
import { answerText } from "#analysis/experiments/sweep-text.ts";
import { findCommonMistakes } from "#analysis/run/mistakes.ts";
import { natsUsage } from "#api/node/nats-options.ts";
import { PLAN_USAGE } from "#api/node/run-options.ts";
import { type CommandBody, fail, note, noteUnused, parseOptions } from "#api/node/subcommand.ts";
import { tableNotesField } from "#api/node/table-text.ts";
import { runRefinedSweep } from "#worker/experiments.ts";
import { notesOf } from "../run-plan.ts";
import { DEFAULT_SEEDS, describeRepeatedValues, measurePlanOf, OPTIONS } from "./measure-plan.ts";
import { measureText } from "./measure-text.ts";
import { runJobs } from "./run-jobs.ts";
import { searchCommand } from "./search-command.ts";

const USAGE = `usage: mabeam measure SCENARIO [--search | --vary NAME=A,B,C] [--seeds N] [options]

Repeats a run on several seeds, with each value of a parameter, a setting or a variable (docs/measure.md).
SCENARIO is as for run: a built-in id, your own FILE.ts or FILE.py, or Elixir files or a project folder.
The first line of the output is the answer, and a table follows. Without --vary, the table has every result of the run.

  --search          find a starting value and a range for each live variable, and print them as text for --set. Without
                    --faults or --input, it tests under the traffic button's surge. Ctrl-C prints what has finished
  --vary NAME=A,B,C the values to try; --vary NAME chooses them, and refines around the best. Repeat the option for all
                    combinations. A variable is held fixed, and the agents' own result on the same seeds stands beside it
  --seeds N         how many seeds for each value or compared policy (default ${DEFAULT_SEEDS}); all runs may be at most ${SWEEP_RUNS_MAX}
  --result ID       the result to compare the values by (default: the first that tells them apart)
  --csv FILE        write one row for each run, with all its results
  --json            print one JSON object (docs/reference/formats.md#measurement)
  --threads N       runs in parallel (default: one per CPU core). The results do not depend on it
${natsUsage(20)}
${PLAN_USAGE.replace(/(?<=--seed N +)\S.*/, "the first seed (default 1)")}

Exit code 0 when every run reached its end, whether or not a value meets the objectives; 1 when a run failed, violated
an invariant or lost its fixed value, or when no run has a value for --result; 2 for a usage error, before any run,
or for a mistake in an Elixir simulation module that every run has shown.
With --search, 1 only when no advice was found or a run with it went wrong, and 130 after Ctrl-C.`;

export const measureCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, OPTIONS);
    if (!parsed.ok) return fail(parsed.error);
    if (parsed.value.flags.has("search")) return searchCommand(parsed.value);
    const planned = await measurePlanOf(parsed.value);
    if (!planned.ok) return fail(planned.error);
    const { run, sweep: first, where, resultId, csvPath } = planned.value;
    if (typeof where !== "number") noteUnused(parsed.value, ["threads"], "with --nats");
    for (const text of [...notesOf(run, []), ...describeRepeatedValues(first)]) note(text);
    const { plan: sweep, runs } = await runRefinedSweep(
      first,
      (plan, jobs) => runJobs({ ...plan, jobs }, where),
      resultId,
    );
    const mistakes = findCommonMistakes(runs.map(({ outcome }) => outcome));
    if (mistakes.length > 0) return fail(mistakes.join("\n"));
    const answer = answerSweep(sweep, runs, resultId);
    process.stdout.write(
      parsed.value.flags.has("json")
        ? `${JSON.stringify({ ...measureJson(sweep, runs, answer), ...tableNotesField(run.parameters) })}\n`
        : measureText(run, runs, answer),
    );
    if (csvPath !== undefined) writeFileSync(csvPath, sweepCsv(answer, runs));
    const answered = [...answer.points, ...answer.agents].flatMap((point) => point.runs);
    const lacksResult = resultId !== undefined && answered.every(({ value }) => value === null);
    return !lacksResult && runs.every((one) => isComparable(marksOf(one))) ? 0 : 1;
  },
};

// Builds the JSON that `mabeam measure --json` prints. That command runs a parameter sweep: one scenario, with every combination
// of the varied values, on several seeds. Users' scripts read the field names, so they must not change.

/**
 * `measure --json` prints one object, which describes a parameter sweep. A point is one combination of the varied values, and a run is one
 * point on one seed. In both, `values` maps each varied name to its value, or to null if the agents were left to tune that variable.
 *
 * | field | contents |
 * |---|---|
 * | `scenario`, `untilUs`, `seeds` | the scenario's id, the virtual time in microseconds at which each run ends, and the seeds |
 * | `vary` | `[{ name, kind, values }]` for each name that was varied, where `kind` is `parameter`, `setting` or `variable` |
 * | `answer` | `{ headline, detail }`: the conclusion in English. Its wording may change between releases. |
 * | `results` | `[{ id, title, unit, kind, better, limit }]` for each [result](docs/measure.md#results) that some run has. `kind` is `total`, `mean` or `final`. `better` is `lower` or `higher`, and `limit` is `{ atLeast }` or `{ atMost }`; both are null where there is none. |
 * | `comparedBy` | the id of the result by which the best point (`isBest`) was chosen; null if no run has it |
 * | `points` | `[{ values, verdict, isBest }]`. `verdict` says on how many seeds all limits were met: `every_seed`, `some_seeds` or `no_seed`, and `unknown` if a run is not comparable. |
 * | `runs` | `[{ values, seed, results, meetsLimits, isComparable, marks, hash }]`. `results` has a number or null for each id. A mark is a warning about the run, `{ kind, text }`, of the kind `failed`, `violation`, `not_held` or `missed_input`. A run is comparable with the others unless it has a mark of one of the first three kinds. |
 *
 * @format Measurement
 */
function measureJson({ sweep, varied }: SweepPlan, runs: readonly SweepRun[], answer: SweepAnswer): object {
  const named = (values: SweepPoint): object =>
    Object.fromEntries(answer.factors.map(({ name }, at) => [name, values[at]]));
  return {
    scenario: sweep.scenario,
    untilUs: sweep.untilUs,
    seeds: sweep.seeds,
    vary: varied.map(({ factor: { name, kind }, values }) => ({ name, kind, values })),
    answer: answerText(answer),
    results: answer.results.map(({ id, title, unit, kind, better = null, limit = null }) => {
      return { id, title, unit, kind, better, limit };
    }),
    comparedBy: answer.result?.id ?? null,
    points: [...answer.points, ...answer.agents].map(({ values, verdict, isBest }) => {
      return { values: named(values), verdict, isBest };
    }),
    runs: sweepRows(answer, runs).map(({ values, seed, results, meetsLimits, marks, hash }) => ({
      values: named(values),
      seed,
      results: Object.fromEntries(answer.results.map(({ id }, at) => [id, results[at]])),
      meetsLimits,
      isComparable: isComparable(marks),
      marks: marks.map((mark) => ({ kind: mark.kind, text: markText(mark) })),
      hash,
    })),
  };
}
