/** `engines`: the same runs in Node, Chromium, Firefox and WebKit; their hashes must be the same. */

import { formatSeconds } from "#analysis/figures/numbers.ts";
import { withElapsedTime } from "#api/node/progress.ts";
import {
  type CommandBody,
  fail,
  type ParsedOptions,
  parseOptions,
  wholeNumbers,
} from "#api/node/subcommand.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import type { RunAnswer } from "./perform.ts";
import { ENGINE_NAMES, type EngineName, findPlace, type Place } from "./places.ts";
import { type EngineRun, RUNS, runList } from "./run-list.ts";

const USAGE = `usage: mabeam engines [options]

  --runs N         the first N runs of the list (default ${RUNS}); the list is unbounded
  --only N,N       only the runs with these numbers
  --engine NAMES   node, chromium, firefox, webkit, several separated by commas, or all (default): those installed;
                   a named engine is required, even alongside all, as in chromium,all
  --json           print one JSON object, {version: 1, ...}

The list is fixed: every scenario in turn, with its defaults, under random faults, with interventions,
and with rewinds and branches. Engines agree when the final hash, the event count and all
intermediate hashes match. FIREFOX_PATH, CHROMIUM_PATH and WEBKIT_PATH override the executables.

Exit code 0 when all are equal, 1 when not, or when a named engine is not installed, 2 for a usage error.`;

const OPTIONS = { values: ["runs"], lists: ["only", "engine"], flags: ["json"] };
const RUNS_MAX = 100_000;

interface Plan {
  readonly runs: readonly EngineRun[];
  readonly engines: readonly EngineName[];
  /** Engines that were requested by name, and so must be installed. */
  readonly needed: readonly EngineName[];
}

export const enginesCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, OPTIONS);
    const plan = parsed.ok ? planOf(parsed.value) : parsed;
    if (!plan.ok) return fail(plan.error);
    // Exit explicitly on a signal, so that the exit handlers stop the browsers.
    for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => process.exit(130));
    const comparison = await withElapsedTime(runEverywhere(plan.value));
    const isJson = parsed.ok && parsed.value.flags.has("json");
    process.stdout.write(isJson ? `${JSON.stringify(asJson(comparison))}\n` : renderComparison(comparison));
    return isGood(comparison, plan.value) ? 0 : 1;
  },
};

export function planOf({ values }: ParsedOptions): Result<Plan> {
  const only = values.get("only")?.split(",").map(Number);
  if (only?.some((number) => !(Number.isInteger(number) && number <= RUNS_MAX)))
    return err(`--only takes whole numbers from 1 to ${RUNS_MAX}; got "${values.get("only")}"`);
  const counts = wholeNumbers(values, {
    runs: { initial: Math.max(RUNS, ...(only ?? [])), min: 1, max: RUNS_MAX },
  });
  if (!counts.ok) return counts;
  const count = counts.value.runs;
  const list = runList(count);
  const unknown = only?.find((number) => !list.some((run) => run.number === number));
  if (unknown !== undefined) return err(`--only takes numbers from 1 to ${count}; got ${unknown}`);
  const names = (values.get("engine") ?? "all").split(",");
  const wrong = names.find((name) => name !== "all" && !ENGINE_NAMES.some((known) => known === name));
  if (wrong !== undefined)
    return err(`there is no engine "${wrong}"; known: ${ENGINE_NAMES.join(", ")}, all`);
  const needed = ENGINE_NAMES.filter((name) => names.includes(name));
  return ok({
    runs: only === undefined ? list : list.filter(({ number }) => only.includes(number)),
    engines: names.includes("all") ? ENGINE_NAMES : needed,
    needed,
  });
}

/** Runs all engines concurrently, which cannot affect their hashes. */
async function runEverywhere({ runs, engines }: Plan): Promise<Comparison> {
  const places: Place[] = [];
  const missing: EngineName[] = [];
  for (const name of engines) {
    const place = await findPlace(name, runs);
    if (place === undefined) missing.push(name);
    else places.push(place);
  }
  const outcomes = await Promise.all(places.map((place) => performAll(place, runs)));
  return compare(runs, outcomes, missing);
}

async function performAll(place: Place, runs: readonly EngineRun[]): Promise<EngineOutcome> {
  const answers = new Map<number, RunAnswer>();
  const startedMs = performance.now();
  const outcome = (): Omit<EngineOutcome, "failure"> => ({
    name: place.name,
    title: place.title(),
    answers,
    wallMs: performance.now() - startedMs,
  });
  try {
    for (const run of runs) answers.set(run.number, await place.perform(run));
    return outcome();
  } catch (error) {
    return { ...outcome(), failure: error instanceof Error ? error.message : String(error) };
  } finally {
    await place.close();
  }
}

function isGood({ differing, wrong, missing, outcomes }: Comparison, { needed }: Plan): boolean {
  const isThere = !missing.some((name) => needed.includes(name));
  return isThere && outcomes.length > 0 && differing.length === 0 && wrong.length === 0;
}

function asJson({ runs, outcomes, missing, differing, wrong }: Comparison): object {
  return {
    version: 1,
    runs: runs.length,
    equal: runs.length - differing.length,
    differing: differing.map(({ number }) => number),
    wrong: wrong.map(({ number }) => number),
    missing,
    engines: outcomes.map(({ name, title, answers, wallMs, failure }) => ({
      name,
      title,
      wallMs: Math.round(wallMs),
      ...(failure === undefined ? {} : { failure }),
      runs: runs.map((run) => {
        const answer = answers.get(run.number);
        return { ...run, hash: answer?.hashes.at(-1) ?? null, ...answer };
      }),
    })),
  };
}

// Compares the results of the JavaScript engines and formats the report.

export interface EngineOutcome {
  readonly name: EngineName;
  readonly title: string;
  /** By the number of the run. */
  readonly answers: ReadonlyMap<number, RunAnswer>;
  readonly wallMs: number;
  /** Why it ended early. */
  readonly failure?: string;
}

export interface Comparison {
  readonly runs: readonly EngineRun[];
  readonly outcomes: readonly EngineOutcome[];
  readonly missing: readonly EngineName[];
  /** Runs whose answers differ, or that one engine gave no answer to. */
  readonly differing: readonly EngineRun[];
  /** Runs that are wrong regardless of the engine: a revisited moment had a different hash, or an invariant was violated. */
  readonly wrong: readonly EngineRun[];
}

export function compare(
  runs: readonly EngineRun[],
  outcomes: readonly EngineOutcome[],
  missing: readonly EngineName[],
): Comparison {
  const textsOf = (run: EngineRun): readonly string[] =>
    outcomes.map(({ answers }) => JSON.stringify(answers.get(run.number) ?? null));
  const differing = runs.filter((run) => new Set([...textsOf(run), ...nothing(outcomes, run)]).size > 1);
  const wrong = runs.filter((run) =>
    outcomes.some(({ answers }) => (answers.get(run.number)?.problems.length ?? 0) > 0),
  );
  return { runs, outcomes, missing, differing, wrong };
}

/** A run that no engine answered must not count as equal. */
function nothing(outcomes: readonly EngineOutcome[], run: EngineRun): readonly string[] {
  return outcomes.some(({ answers }) => answers.has(run.number)) ? [] : ["", "no answer"];
}

const TOLD_MAX = 5;

const HINTS: Readonly<Record<EngineName, string>> = {
  node: "it runs this command",
  chromium: "install Chromium, or set CHROMIUM_PATH",
  firefox: "install firefox or firefox-esr, or set FIREFOX_PATH",
  webkit: "install WebKitGTK's MiniBrowser (Debian: libwebkit2gtk-4.1-0) and xvfb, or set WEBKIT_PATH",
};

/** Formats one line per run, one per engine, and the verdict. */
export function renderComparison(comparison: Comparison): string {
  const { runs, outcomes, missing, differing, wrong } = comparison;
  const titles = outcomes.map(({ title }) => title).join(", ");
  const equal = runs.length - differing.length;
  const closing =
    outcomes.length < 2
      ? `${runs.length} runs in one engine only, ${titles}: nothing to compare with`
      : `${equal} of ${runs.length} equal: ${titles}`;
  return [
    "run  scenario                way      seed  virtual s   events  hash",
    ...runs.map((run) => rowOf(run, comparison)),
    "",
    ...outcomes.map(engineLine),
    ...missing.map((name) => `${name} was not found: ${HINTS[name]}`),
    ...wrong.slice(0, TOLD_MAX).flatMap((run) => problemsOf(run, outcomes)),
    ...differing.slice(0, TOLD_MAX).flatMap((run) => differenceOf(run, outcomes)),
    ...(differing.length > TOLD_MAX ? [`and ${differing.length - TOLD_MAX} more`] : []),
    closing,
    "",
  ].join("\n");
}

function rowOf(run: EngineRun, { outcomes, differing }: Comparison): string {
  const answer = outcomes[0]?.answers.get(run.number);
  return [
    String(run.number).padStart(3),
    ` ${run.scenario.padEnd(22)}`,
    ` ${run.way.padEnd(7)}`,
    String(run.seed).padStart(5),
    (run.untilUs / 1e6).toFixed(3).padStart(10),
    String(answer?.events ?? "").padStart(8),
    ` ${differing.includes(run) ? "DIFFERENT" : (answer?.hashes.at(-1) ?? "")}`,
  ].join(" ");
}

function engineLine({ title, answers, wallMs, failure }: EngineOutcome): string {
  const ended = failure === undefined ? "" : `; it ended early: ${failure}`;
  return `${title}: ${answers.size} runs in ${formatSeconds(wallMs / 1e3)}${ended}`;
}

function problemsOf(run: EngineRun, outcomes: readonly EngineOutcome[]): readonly string[] {
  return outcomes.flatMap(({ title, answers }) =>
    (answers.get(run.number)?.problems ?? []).map((text) => `run ${run.number} in ${title}: ${text}`),
  );
}

/** Describes the first moment at which the engines diverge, with the command that reproduces it. */
function differenceOf(run: EngineRun, outcomes: readonly EngineOutcome[]): readonly string[] {
  const all = outcomes.map(({ answers }) => answers.get(run.number));
  const moments = Math.max(...all.map((answer) => answer?.hashes.length ?? 0));
  let parting = 0;
  while (parting < moments - 1 && new Set(all.map((answer) => answer?.hashes[parting])).size === 1) parting++;
  const names = outcomes.map(({ name }) => name).join(",");
  return [
    `run ${run.number} (${run.scenario}, ${run.way}, seed ${run.seed}) differs from checkpoint ${parting + 1} of ${moments} on:`,
    ...outcomes.map(({ title }, i) => {
      const answer = all[i];
      return answer === undefined
        ? `  ${title}: no answer`
        : `  ${title}: hash ${answer.hashes[parting] ?? "none"}, ${answer.events} events at the end`;
    }),
    `  reproduce: mabeam engines --only ${run.number} --engine ${names}`,
  ];
}
