/** `measure SCENARIO --search`: finds a starting value and a range for each live variable. */

import { writeFileSync } from "node:fs";
import { answerSearch } from "#analysis/experiments/search-answer.ts";
import { planSearch } from "#analysis/experiments/search-plan.ts";
import { readSearchSpace } from "#analysis/experiments/search-space.ts";
import { listSearchRows, searchCsv } from "#analysis/experiments/search-table.ts";
import type {
  SearchAnswer,
  SearchPlan,
  SearchState,
  SearchTrial,
} from "#analysis/experiments/search-types.ts";
import { marksOf, markText } from "#analysis/experiments/sweep-runs.ts";
import { resultText } from "#analysis/experiments/sweep-text.ts";
import { formatCount } from "#analysis/figures/numbers.ts";
import { findCommonMistakes } from "#analysis/run/mistakes.ts";
import type { NatsServer } from "#api/node/nats-options.ts";
import { startLine } from "#api/node/progress.ts";
import { readResources } from "#api/node/resources.ts";
import { fail, note, noteUnused, type ParsedOptions } from "#api/node/subcommand.ts";
import { listed, pluralize } from "#beam/base/index.ts";
import { RANGES_PARAMETER } from "#mabeam/tuning/model/index.ts";
import { createExperimentPool } from "#worker/experiment-pool.ts";
import { type RunRound, runSearch } from "#worker/run-search.ts";
import { alignedLines } from "../columns.ts";
import { startExperimentThread } from "../experiments/threads.ts";
import { notesOf } from "../run-plan.ts";
import { readMeasureOptions } from "./measure-plan.ts";
import { joinParagraphs } from "./measure-text.ts";
import { runOnServer } from "./run-jobs.ts";

const EXIT_INTERRUPTED = 130;

export async function searchCommand(options: ParsedOptions): Promise<number> {
  const { values, flags } = options;
  if (values.has("vary"))
    return fail("give --search or --vary, not both: a search varies all live variables");
  if (values.has("result"))
    return fail(
      "give --search or --result, not both: a search ranks by bad events, limits and the tuned metric",
    );
  const shared = await readMeasureOptions(options);
  if (!shared.ok) return fail(shared.error);
  const { run, seedCount, where, csvPath } = shared.value;
  const { scenario, parameters } = run;
  const space = readSearchSpace(scenario, parameters, readResources(scenario, parameters));
  if (!space.ok) return fail(space.error);
  const hasPlan = values.has("faults") || values.has("input");
  const plan = planSearch(space.value, {
    ...run,
    scenario: scenario.id,
    comparisonSeeds: seedCount,
    hasPlan,
  });
  if (!plan.ok) return fail(plan.error);
  const controller = new AbortController();
  const interrupt = (): void => controller.abort();
  // `npm run` passes on the signal that the terminal has sent to both, so it may come twice.
  process.on("SIGINT", interrupt);
  if (typeof where !== "number") noteUnused(options, ["threads"], "with --nats");
  if (parameters[RANGES_PARAMETER.name])
    note("a search covers each variable's own limits, so ranges has no effect");
  for (const text of notesOf(run, [])) note(text);
  const state = await searchOn(plan.value, where, controller.signal).finally(() => {
    if (!controller.signal.aborted) process.off("SIGINT", interrupt);
  });
  const answer = answerSearch(plan.value, state);
  const mistakes = findCommonMistakes(state.runs.map(({ outcome }) => outcome));
  if (answer.isComplete && mistakes.length > 0) return fail(mistakes.join("\n"));
  if (csvPath !== undefined) writeFileSync(csvPath, searchCsv(answer, state));
  const text = flags.has("json")
    ? `${JSON.stringify(searchJson(plan.value, state, answer))}\n`
    : searchText(plan.value, answer);
  await new Promise((written) => process.stdout.write(text, written));
  // A round that waits for remote workers would keep the process alive.
  if (!answer.isComplete && typeof where !== "number") process.exit(EXIT_INTERRUPTED);
  return exitCodeOf(answer);
}

/** Trying bad values is the point of a search, so a trial that goes wrong is no failure of the command. */
function exitCodeOf({ isComplete, advice, comparison }: SearchAnswer): number {
  if (!isComplete) return EXIT_INTERRUPTED;
  const advised = comparison.filter(({ policy }) => policy === "fixed" || policy === "ranges");
  const isSound = advised.every(({ trials }) => trials.every(({ verdict }) => verdict !== "unusable"));
  return advice !== null && isSound ? 0 : 1;
}

async function searchOn(
  plan: SearchPlan,
  where: number | NatsServer,
  signal: AbortSignal,
): Promise<SearchState> {
  // Even one job at a time gets a thread, because a run on this one would keep Ctrl-C waiting.
  const pool = createExperimentPool(startExperimentThread, typeof where === "number" ? where : 1);
  const runRound: RunRound =
    typeof where === "number"
      ? (jobs, hear) => Promise.all(jobs.map(async (job) => hear(job, await pool.run(job.order))))
      : (jobs, hear) => runOnServer(plan.run, where, jobs, hear);
  const line = startLine();
  const show = ({ stage, runs }: SearchState): void =>
    line.draw(() => `${stage}: ${pluralize(runs.length, "run")} finished`);
  try {
    return await runSearch(plan, runRound, show, signal);
  } finally {
    line.clear();
    pool.rest();
  }
}

// What `measure --search` prints, as text and as JSON. Users' scripts read the field names, so they must not change.

/** More seeds than this give their mean instead of each value. */
const SEEDS_LISTED_MAX = 3;
/** Without a comparison, the table lists at most this many trials. */
const TRIALS_LISTED_MAX = 20;

export function searchText(plan: SearchPlan, answer: SearchAnswer): string {
  const { text, advice, comparison, runCounts, isComplete } = answer;
  const counts = Object.entries(runCounts).flatMap(([stage, count]) =>
    count > 0 ? pluralize(count, `${stage} run`) : [],
  );
  if (counts.length === 0) return joinParagraphs([["Stopped before the first result."]]);
  const isCompared = comparison.some((row) => row.trials.length > 0);
  const paragraphs = [
    [text.headline, text.ends, text.detail],
    advice === null ? [] : [`  --set ${advice.set}`],
    isCompared ? comparisonLines(plan, answer) : trialLines(answer),
    [text.verdict],
    [`${isComplete ? "This took" : "Stopped after"} ${listed(counts)}; --csv and --json list them.`],
  ];
  return joinParagraphs(paragraphs);
}

/** The columns of figures: a header, and the text of a run's or a row's value. */
function columnsOf({ badTitle, tuned }: SearchAnswer) {
  type Figures = Pick<SearchTrial, "bad" | "tuned">;
  return [
    ...(badTitle
      ? [{ title: badTitle, cell: ({ bad }: Figures) => formatCount(bad && Math.round(bad)) }]
      : []),
    ...(tuned ? [{ title: tuned.title, cell: (one: Figures) => resultText(tuned, one.tuned) }] : []),
  ];
}

function comparisonLines(
  { seeds: { comparison: seeds } }: SearchPlan,
  answer: SearchAnswer,
): readonly string[] {
  const columns = columnsOf(answer);
  const isListed = seeds.length <= SEEDS_LISTED_MAX;
  const rows = answer.comparison.map((row) => [
    row.title,
    ...columns.map(({ cell }) =>
      isListed
        ? row.trials.map((one) => (one.verdict === "unusable" ? "unusable" : cell(one))).join("; ")
        : cell(row),
    ),
    [...new Set(row.trials.flatMap(({ missed }) => missed))].join("; "),
  ]);
  const which = isListed ? listed(seeds.map(String)) : `${seeds[0]} to ${seeds.at(-1)}, as means`;
  const header = ["", ...columns.map(({ title }) => title), rows.some((row) => row.at(-1)) ? "Missed" : ""];
  return [`On the unused seed${seeds.length > 1 ? "s" : ""} ${which}:`, ...alignedLines([header, ...rows])];
}

/** The trials of a search that has no comparison, the good ones first. */
function trialLines(answer: SearchAnswer): readonly string[] {
  if (answer.advice === null) return [];
  const columns = columnsOf(answer);
  const rows = answer.trials
    .toSorted((a, b) => Number(b.verdict === "good") - Number(a.verdict === "good"))
    .slice(0, TRIALS_LISTED_MAX)
    .map((one) => [
      ...[...one.run.values, one.run.seed].map(String),
      ...columns.map(({ cell }) => cell(one)),
      one.missed.length > 0 ? `${one.verdict}, missed ${one.missed.join("; ")}` : one.verdict,
    ]);
  const names = answer.variables.map(({ name }) => name);
  return alignedLines([[...names, "seed", ...columns.map(({ title }) => title), ""], ...rows]);
}

/**
 * `measure --search --json` prints one object. A run's `bad` is its late or failed requests, or without `requests` its objectives'
 * bad events, and its `tuned` is the first tuned metric. Each is null where the run has none.
 *
 * | field | contents |
 * |---|---|
 * | `scenario`, `untilUs` | the scenario's id, and the virtual time in microseconds at which each run ends |
 * | `seeds` | `{ search, confirmation, comparison }`: one seed, and two lists of seeds |
 * | `surge` | `{ atUs, factor }` if the search added a surge, and otherwise null |
 * | `isComplete` | false after Ctrl-C |
 * | `answer` | `{ headline, ends, detail, verdict }`: the conclusion in English. Its wording may change between releases. |
 * | `advice` | `{ set, ranges, ends, isConfirmed, meetsLimits }`, or null if no run was usable. `set` is the text for `--set`. `ranges` has `{ name, start }` for each variable, with `min` and `max` or with `choices` if it is tuned. `ends` has `{ name, side, value, reason }` for both ends of each numeric range; `reason` is `worse`, `margin` (from a worse value), `unconfirmed`, `untried` or `limit` (the variable's own). `meetsLimits` says whether the start met all objectives and constraints. |
 * | `comparison` | `[{ policy, bad, tuned }]` with the means over the comparison's seeds, for the policies `untuned`, `agents`, `fixed` and `ranges` |
 * | `runs` | `[{ stage, policy, values, seed, bad, tuned, verdict, missed, reachedUs, results, marks, hash }]`, with the meanings of the CSV columns below. `values` and `results` map names to values. |
 *
 * @format Search
 */
function searchJson(plan: SearchPlan, state: SearchState, answer: SearchAnswer): object {
  const { advice, variables } = answer;
  return {
    scenario: plan.run.scenario,
    untilUs: plan.run.untilUs,
    seeds: plan.seeds,
    surge: plan.surge,
    isComplete: answer.isComplete,
    answer: answer.text,
    advice: advice && {
      set: advice.set,
      ranges: advice.ranges,
      ends: advice.ends.map(({ name, side, value, reason }) => ({ name, side, value, reason })),
      isConfirmed: advice.isConfirmed,
      meetsLimits: advice.meetsLimits,
    },
    comparison: answer.comparison.map(({ policy, bad, tuned }) => ({ policy, bad, tuned })),
    runs: listSearchRows(answer, state).map(({ run, ...figures }) => {
      const { stage, policy, values, seed, outcome } = run;
      const results = outcome?.results ?? [];
      return {
        stage,
        policy,
        values: Object.fromEntries(variables.map(({ name }, at) => [name, values[at]])),
        seed,
        ...figures,
        reachedUs: outcome?.reachedUs ?? null,
        results: Object.fromEntries(results.map((one) => [one.id, one.value])),
        marks: marksOf(run).map((mark) => ({ kind: mark.kind, text: markText(mark) })),
        hash: outcome?.hash ?? null,
      };
    }),
  };
}
