/** `measure SCENARIO`: repeats a run over seeds and values, and says which value to set. */

import { writeFileSync } from "node:fs";
import { SWEEP_RUNS_MAX } from "../../analysis/experiments/sweep.ts";
import { answerSweep } from "../../analysis/experiments/sweep-answer.ts";
import { isComparable, marksOf } from "../../analysis/experiments/sweep-runs.ts";
import { sweepCsv } from "../../analysis/experiments/sweep-table.ts";
import { findCommonMistakes } from "../../analysis/run/mistakes.ts";
import { runRefinedSweep } from "../../host/experiments.ts";
import { natsUsage } from "../../host/node/nats-options.ts";
import { PLAN_USAGE } from "../../host/node/run-options.ts";
import { type CommandBody, fail, note, noteUnused, parseOptions } from "../../host/node/subcommand.ts";
import { tableNotesField } from "../../host/node/table-text.ts";
import { notesOf } from "../run-plan.ts";
import { measureJson } from "./measure-json.ts";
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
