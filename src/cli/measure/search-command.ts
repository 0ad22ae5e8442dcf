/** `measure SCENARIO --search`: finds a starting value and a range for each live variable. */

import { writeFileSync } from "node:fs";
import { answerSearch } from "../../analysis/experiments/search-answer.ts";
import { planSearch } from "../../analysis/experiments/search-plan.ts";
import { readSearchSpace } from "../../analysis/experiments/search-space.ts";
import { searchCsv } from "../../analysis/experiments/search-table.ts";
import type { SearchAnswer, SearchPlan, SearchState } from "../../analysis/experiments/search-types.ts";
import { findCommonMistakes } from "../../analysis/run/mistakes.ts";
import { pluralize } from "../../engine/base/index.ts";
import { createExperimentPool } from "../../host/experiment-pool.ts";
import type { NatsServer } from "../../host/node/nats-options.ts";
import { startLine } from "../../host/node/progress.ts";
import { readResources } from "../../host/node/resources.ts";
import { fail, note, noteUnused, type ParsedOptions } from "../../host/node/subcommand.ts";
import { type RunRound, runSearch } from "../../host/run-search.ts";
import { RANGES_PARAMETER } from "../../platform/tuning/model/index.ts";
import { startExperimentThread } from "../experiments/threads.ts";
import { notesOf } from "../run-plan.ts";
import { readMeasureOptions } from "./measure-plan.ts";
import { runOnServer } from "./run-jobs.ts";
import { searchJson, searchText } from "./search-output.ts";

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
