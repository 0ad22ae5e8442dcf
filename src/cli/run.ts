/** `run SCENARIO`: one run at full speed; prints its result, as text or JSON. */

import type { CrashLoop } from "#analysis/incident/crash-loop.ts";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import type { Run } from "#analysis/run/run.ts";
import { isTrainingObjectiveBesideService } from "#analysis/trials/in-play.ts";
import { readObservedSummary } from "#analysis/trials/observed-trials.ts";
import { isTuningUnhelpful } from "#analysis/variants/tuning-verdict.ts";
import { PLAN_USAGE, type RunPlan } from "#api/node/run-options.ts";
import {
  type CommandBody,
  fail,
  note,
  type ParsedOptions,
  parseOptions,
  shellWord,
} from "#api/node/subcommand.ts";
import { tableNotesField } from "#api/node/table-text.ts";
import { reportOf } from "#api/run-report.ts";
import type { RunReport } from "#api/run-scenario.ts";
import { listed, ok, pluralize, type Result } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { describeExits } from "#beam/world/application-exits.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import { tryReading } from "#beam/world/console-errors.ts";
import { isElixirFile } from "#elixir/project/files.ts";
import {
  hasRangesParameter,
  isAboutOwnSystem,
  type PlatformParameters,
  readClientFigures,
} from "#mabeam/platform/index.ts";
import { labIn } from "#worker/labs/lab-files.ts";
import { codeIn, ELIXIR_APPLICATION } from "#worker/user-code.ts";
import {
  compareUntuned,
  comparisonLines,
  type UntunedComparison,
  whyNoBestFixed,
  whyNotComparable,
} from "./compare-untuned.ts";
import { crashLoopLine, watchCrashLoops } from "./crash-loops.ts";
import { printLog } from "./elixir-log.ts";
import { failedGuessOf, failedGuessText } from "./failed-guess.ts";
import {
  hasMissedAction,
  hasUnfinishedTests,
  listLateInputs,
  notesOf,
  openPlan,
  planOf as planOfRun,
  planOptions,
  runPlan,
  UNFINISHED_TESTS,
  withProjectHere,
} from "./run-plan.ts";
import { runName } from "./settings.ts";
import { briefLines, detailLines, incidentLines } from "./summary-brief.ts";
import { summaryLines, tableResultLines } from "./summary-text.ts";

const USAGE = `usage: mabeam run SCENARIO [options]

SCENARIO is the id of a built-in scenario, your own FILE.ts or FILE.py (docs/code.md), or Elixir files or a project folder.
In a folder with a mix.exs it may be left out, and is then that project.
The first line of the output is the verdict. It also counts the actions that were refused, were skipped or came after the end.
Violations follow, then the summary, how the actions ended, and the hash.
Notes, such as a refused action or a journal of another engine version, come last. With --json they go to standard error.

${PLAN_USAGE}
  --no-checks       do not check invariants (for timing)
  --summary         add the scenario's main results, where it has any (platform: health, objectives, variables, votes).
                    With --json, add all of them (docs/reference/formats.md#run-summary)
  --details         as --summary, but print the full text: trials, ballots, a model's report and all counters
  --compare-untuned as --summary, and repeat the run with tuning=off to give each objective's counts, the tuned metric
                    and each constraint in both.
                    With --json, the counts are the field comparison: [{ id, title, tuned, untuned }], each run as { good, bad },
                    and the levels are goals: { tuned, untuned }, each a list of { name, unit, limit, level, breaches }.
                    A team of your own beside a service is also compared with the built-in tuner, as lateOrFailed:
                    { team, builtIn, untuned }, or else by the service's counters: [{ id, title, tuned, untuned }]
  --best-fixed      as --compare-untuned, and also search for the fixed value of the live variable that loses the fewest
                    requests. Of several live variables it takes the service's main one. It stops at one that loses at most 50.
                    With --json it is bestFixed: { variable, value, unit, lost: { tuned, untuned, fixed }, breaksConstraint, tried }
  --verbose         list every invariant, and all output of an Elixir application, of which a summary shows only the start
  --json            print one JSON object (docs/reference/formats.md#run-result)

Exit code 0 when every invariant held, no action of --faults was skipped or came after the end, and the hash equals the journal's
(if this engine made it). It is 1 when not, and 2 for a usage error or ExUnit tests that had not finished at the end.`;

const LOG_LINES_MAX = { alone: 1_000, beforeSummary: 20 } as const;

const OPTIONS = planOptions({
  values: [],
  flags: ["json", "summary", "details", "compare-untuned", "best-fixed", "verbose", "no-checks"],
});

export const runCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    if (args.some((argument) => /^--workers(=|$)/.test(argument)))
      return fail("run has no --workers any more: drop it, and the same run is checked");
    const parsed = parseOptions(args, OPTIONS);
    if (!parsed.ok) return fail(parsed.error);
    const plan = await planOf(parsed.value);
    if (!plan.ok) return fail(plan.error);
    const flags = new Set(parsed.value.flags);
    if (flags.has("best-fixed")) flags.add("compare-untuned");
    const { id, summarize } = plan.value.scenario;
    if (asksForSummary(flags) && summarize === undefined)
      return fail(`--summary: the scenario ${id} has no summary`);
    return execute(plan.value, flags);
  },
};

interface Plan extends RunPlan {
  /** How the command has named the scenario. */
  readonly paths: string;
  readonly searchCommand: string;
}

async function planOf(options: ParsedOptions): Promise<Result<Plan>> {
  const named = withProjectHere(options);
  const paths = named.positional.map(shellWord).join(" ") || "FILE";
  const plan = await planOfRun(named);
  if (!plan.ok) return plan;
  return ok({ ...plan.value, paths, searchCommand: writeSearchCommand(named) });
}

function asksForSummary(flags: ReadonlySet<string>): boolean {
  return flags.has("summary") || flags.has("details") || flags.has("compare-untuned");
}

function hasElixirLog({ scenario, parameters }: Plan): boolean {
  if (scenario.id === ELIXIR_APPLICATION) return true;
  const printsWhileRunning = labIn(parameters) !== undefined || scenario.features !== undefined;
  return printsWhileRunning && isElixirFile(fileNameOf(codeIn(parameters) ?? ""));
}

/** A long log would push a summary off the screen. */
function logLinesMax(flags: ReadonlySet<string>): number {
  if (flags.has("verbose")) return Infinity;
  return asksForSummary(flags) && !flags.has("json") ? LOG_LINES_MAX.beforeSummary : LOG_LINES_MAX.alone;
}

function whyRefused(run: Run, plan: Plan, flags: ReadonlySet<string>): string | undefined {
  if (!flags.has("compare-untuned")) return undefined;
  const seeksBest = flags.has("best-fixed");
  const problem = whyNotComparable(run) ?? (seeksBest ? whyNoBestFixed(plan) : undefined);
  return problem && `--${seeksBest ? "best-fixed" : "compare-untuned"}: ${problem}`;
}

async function execute(plan: Plan, flags: ReadonlySet<string>): Promise<number> {
  const isSampled = plan.scenario.features !== undefined && asksForSummary(flags);
  const run = openPlan(plan, { checks: !flags.has("no-checks"), isLean: true, isSampled });
  const problem = whyRefused(run, plan, flags);
  if (problem !== undefined) return fail(problem);
  const stream = flags.has("json") ? process.stderr : process.stdout;
  const write = (line: string): unknown => stream.write(line);
  const endLog = hasElixirLog(plan) ? await printLog(run, write, logLinesMax(flags)) : undefined;
  const listLoops = plan.scenario.id === ELIXIR_APPLICATION ? watchCrashLoops(run) : () => [];
  const startedMs = performance.now();
  runPlan(run, plan);
  endLog?.();
  const wallMs = performance.now() - startedMs;
  const result = reportOf(run, plan);
  const violation = run.checks.firstViolation;
  // After a fault, a start that fails is a finding about the code.
  const failed = run.world.applied === 0 ? failedGuessOf(plan.scenario, violation) : undefined;
  if (failed !== undefined) stream.write(failedGuessText(failed, plan.paths));
  if (failed !== undefined && !flags.has("json")) return 1;
  const hashMatches = plan.expectedHash === undefined ? undefined : plan.expectedHash === result.hash;
  const report = { ...result, ...(hashMatches === undefined ? {} : { hashMatchesJournal: hashMatches }) };
  const { world } = run;
  const hasSummary = asksForSummary(flags) || (plan.scenario.id === ELIXIR_APPLICATION && !flags.has("json"));
  const comparison = flags.has("compare-untuned")
    ? compareUntuned(run, plan, flags.has("best-fixed"))
    : undefined;
  const read = tryReading(world, () => readResults(run, flags, hasSummary, listLoops()));
  const outcomes = outcomesOf(run);
  const scripted = run.world.scenario.script?.length ?? 0;
  const text = {
    report,
    name: runName(isAboutOwnSystem(world.nodes) ? "your service" : plan.scenario.id, plan.parameters),
    wallMs,
    results: comparison ? [...comparedLines(run, comparison, plan), ...(read?.lines ?? [])] : read?.lines,
    isHashWrong: isHashWrong(plan, hashMatches),
    isUnfinished: hasUnfinishedTests(run),
    mistakes: world.scenario.mistakes?.(world.nodes) ?? [],
    isVerbose: flags.has("verbose"),
    statuses: outcomes.filter(({ number }) => number > scripted).map(({ status }) => status),
    lateCount: listLateInputs(plan).length,
    isPlanMissed: hasMissedAction(plan, outcomes),
  };
  const notes = [...notesOf(plan, outcomes, run)];
  // A summary has these notes itself.
  if (!hasSummary) notes.push(...(tryReading(world, () => world.scenario.notes?.(world)) ?? []));
  if (read === undefined)
    notes.push("there is no summary: a console entry has left a state that it cannot read");
  print(
    flags.has("json")
      ? {
          ...report,
          ...tableNotesField(plan.parameters),
          summary: read?.summary,
          ...(comparison && comparisonFields(comparison)),
        }
      : runText(text),
    notes,
  );
  if (violation !== undefined || text.isHashWrong) return 1;
  return reportUnfinished(text, flags.has("json")) || Number(text.isPlanMissed);
}

/** The summary as data for JSON, or else as lines. Without a summary, a run on a user's table still has its score. */
function readResults(
  run: Run,
  flags: ReadonlySet<string>,
  hasSummary: boolean,
  crashLoops: readonly CrashLoop[],
): { readonly summary?: unknown; readonly lines?: readonly string[] } {
  const { scenario, parameters } = run.world;
  const hasScore =
    !flags.has("json") &&
    scenario.trainedModel !== undefined &&
    Boolean(parameters["data" satisfies keyof PlatformParameters]);
  const summary = hasSummary || hasScore ? readObservedSummary(run) : undefined;
  if (summary === undefined) return {};
  if (flags.has("json")) return { summary: crashLoops.length > 0 ? { crashLoops, ...summary } : summary };
  const lines = hasSummary ? summaryText(run, summary, flags) : tableResultLines(summary);
  return { lines: [...crashLoops.map(crashLoopLine), ...lines] };
}

/** The exit code of a run without a violation. JSON has no verdict, so the reasons then go to standard error. */
function reportUnfinished({ mistakes = [], isUnfinished }: RunText, isJson: boolean): number {
  const reasons = [...mistakes, ...(isUnfinished ? [UNFINISHED_TESTS] : [])];
  if (isJson) for (const reason of reasons) note(reason);
  return reasons.length > 0 ? 2 : 0;
}

function comparisonFields({ costs, goals, lateOrFailed, counters, bestFixed }: UntunedComparison): object {
  return {
    comparison: costs,
    goals,
    lateOrFailed,
    counters: counters.length > 0 ? counters : undefined,
    bestFixed,
  };
}

function comparedLines(run: Run, comparison: UntunedComparison, { searchCommand }: Plan): string[] {
  return [...comparisonLines(run, comparison), ...offerSearch(run, comparison, searchCommand)];
}

/** The summary as lines. Only the platform's is long enough to need a short form. */
function summaryText(run: Run, summary: unknown, flags: ReadonlySet<string>): string[] {
  if (run.world.scenario.features === undefined) return summaryLines(summary);
  return flags.has("details")
    ? [...incidentLines(run, Infinity), ...detailLines(run, summary)]
    : [...incidentLines(run), ...briefLines(run, summary, !flags.has("compare-untuned"))];
}

/** Hashes are comparable only within one engine version. */
function isHashWrong({ otherEngine }: Plan, hashMatches: boolean | undefined): boolean {
  return hashMatches === false && otherEngine === undefined;
}

/** Notes are part of a text report; beside JSON they go to standard error. */
function print(report: string | object, notes: readonly string[]): void {
  if (typeof report === "string") {
    process.stdout.write(report + notes.map((text) => `note: ${text}\n`).join(""));
    return;
  }
  process.stdout.write(`${JSON.stringify(report)}\n`);
  for (const text of notes) note(text);
}

// Offers `measure --search` after a comparison in which tuning did harm or did not help.

/** The search of the run that these options describe. */
function writeSearchCommand({ positional, values, flags }: ParsedOptions): string {
  const shared = planOptions({ values: [], flags: [] });
  const options = [...values].filter(([name]) => [...shared.values, ...(shared.lists ?? [])].includes(name));
  const words = [
    ...positional,
    ...options.flatMap(([name, value]) => [`--${name}`, value]),
    ...shared.flags.filter((name) => flags.has(name)).map((name) => `--${name}`),
  ];
  return ["mabeam measure", ...words.map(shellWord), "--search"].join(" ");
}

/** The offer and an empty line, or nothing. */
function offerSearch({ world }: Run, comparison: UntunedComparison, command: string): string[] {
  const { costs, goals, lost } = comparison;
  const own = costs.filter(({ id }) => !isTrainingObjectiveBesideService(world.nodes, id));
  const sideOf = (side: "tuned" | "untuned") => ({
    bad: readClientFigures(world.nodes) ? lost[side] : sumBy(own, (cost) => cost[side].bad),
    goals: goals[side],
  });
  return hasRangesParameter(world.scenario.features ?? []) &&
    isTuningUnhelpful(sideOf("tuned"), sideOf("untuned"), "ranges" in world.parameters)
    ? ["Find good values before the run:", `  ${command}`, ""]
    : [];
}

// The text that `run` prints: the verdict, the scenario's results, then actions, invariants and the hash.

type Invariant = RunReport["invariants"][number];

export interface RunText {
  readonly report: RunReport & { readonly hashMatchesJournal?: boolean };
  /** The scenario's id with the features that were added to it. */
  readonly name: string;
  readonly wallMs: number;
  /** The journal is of this engine version and has another hash. */
  readonly isHashWrong: boolean;
  /** The run has ExUnit tests, and ended before they did. */
  readonly isUnfinished?: boolean;
  /** What the run has shown to be wrong with the user's options. */
  readonly mistakes?: readonly string[];
  /** The scenario's own results. */
  readonly results?: readonly string[] | undefined;
  /** Lists the invariants that hold or do not apply. */
  readonly isVerbose?: boolean;
  /** How each of the user's inputs ended. */
  readonly statuses?: readonly string[];
  /** How many of the user's inputs lay after the end of the run. */
  readonly lateCount?: number;
  /** An action of a written plan was skipped, or came after the end. */
  readonly isPlanMissed?: boolean;
}

export function runText(text: RunText): string {
  const { report, results, statuses = [] } = text;
  const { seed, invariants, events, virtualUs, hash } = report;
  const lines = [
    `${text.name}, seed ${seed}: ${withMissedActions(withExits(verdictOf(text), report), text)}`,
    ...(text.mistakes ?? []).map((mistake) => `  ${mistake}`),
    ...invariants.filter(isFinding).map(invariantLine),
    ...invariants.flatMap(({ id, notChecked }) => (notChecked ? `  not checked  ${id}: ${notChecked}` : [])),
    ...invariants.flatMap(({ warning }) => warning?.details ?? []).map((detail) => `  warning  ${detail}`),
    ...(results === undefined ? [] : ["", ...results, ""]),
    ...(statuses.length === 0
      ? []
      : [`actions: ${counted(statuses, ["done", "refused", "skipped", "pending"])}`]),
    ...invariantLines(invariants, text.isVerbose === true),
    `${pluralize(events, "event")} in ${virtualUs / 1e6} virtual s (${Math.round(text.wallMs)} ms of wall time)`,
    `hash ${hash}`,
    ...(report.hashMatchesJournal === true ? ["equal to the journal's hash"] : []),
    ...(text.isHashWrong ? ["DIFFERENT from the journal's hash"] : []),
  ];
  return `${lines.join("\n")}\n`;
}

function verdictOf({
  report: { invariants, virtualUs },
  isHashWrong,
  isUnfinished,
  isPlanMissed,
  mistakes = [],
}: RunText): string {
  const broken = invariants.filter(({ violation }) => violation !== null).map(({ id }) => id);
  if (broken.length > 0) return `FAILED, ${broken.join(", ")} violated at ${virtualUs / 1e6} s`;
  if (isHashWrong) return "FAILED, the run differs from the journal's";
  if (mistakes.length > 0) return `FAILED, ${pluralize(mistakes.length, "mistake")} in the simulation module`;
  if (isUnfinished) return `UNFINISHED, ${UNFINISHED_TESTS}`;
  if (isPlanMissed) return "FAILED, the plan was not carried out";
  const waiting = invariants.filter(({ notChecked }) => notChecked).map(({ id }) => id);
  if (waiting.length > 0) return `finished without checking ${waiting.join(", ")}`;
  const warnings = invariants.flatMap(({ warning }) => warning?.summary ?? []);
  if (warnings.length > 0) return `passed, with ${warnings.join(" and ")}`;
  return invariants.some((one) => stateOf(one) === "hold") ? "passed" : "finished, no invariants checked";
}

/** A run in which the application exited has not passed, even if a fault excuses the exit. */
function withExits(verdict: string, { applicationExits = [] }: RunReport): string {
  if (applicationExits.length === 0) return verdict;
  const exits = describeExits(applicationExits).join(": ");
  return /^(passed|finished, no)/.test(verdict) ? exits : `${verdict}; ${exits}`;
}

/** A run whose fault never happened must not read as a run that has withstood it. */
function withMissedActions(verdict: string, { statuses = [], lateCount = 0 }: RunText): string {
  const count = (status: string): number => statuses.filter((one) => one === status).length;
  const was = (number: number): string => (number === 1 ? "was" : "were");
  const [refused, skipped] = [count("refused"), count("skipped")];
  const missed = (
    [
      [refused, `${was(refused)} refused`],
      [skipped, `${was(skipped)} skipped`],
      [lateCount, "came after the end"],
    ] as const
  ).flatMap(([number, what]) => (number === 0 ? [] : `${pluralize(number, "action")} ${what}`));
  if (missed.length === 0) return verdict;
  return `${verdict}${verdict.startsWith("passed") ? ", but" : ";"} ${listed(missed)}`;
}

function invariantLines(invariants: readonly Invariant[], isVerbose: boolean): string[] {
  if (invariants.length === 0) return [];
  const counts = counted(invariants.map(stateOf), ["hold", "not applicable", "failed as expected", "broken"]);
  if (!isVerbose) return [`invariants: ${counts} (--verbose lists them)`];
  return [`invariants: ${counts}`, ...invariants.filter((one) => !isFinding(one)).map(invariantLine)];
}

function stateOf({ violation, expectedFailure, applicable }: Invariant): string {
  if (violation !== null) return "broken";
  if (expectedFailure !== undefined) return "failed as expected";
  return applicable === false ? "not applicable" : "hold";
}

function isFinding({ violation, expectedFailure }: Invariant): boolean {
  return violation !== null || expectedFailure !== undefined;
}

function invariantLine({ id, checked, violation, expectedFailure, applicable }: Invariant): string {
  const name = `${id} (${pluralize(checked, "check")})`;
  if (violation !== null) return `  BROKEN  ${name}: ${violation}`;
  if (expectedFailure !== undefined) return `  expected failure  ${name}: ${expectedFailure}`;
  return applicable === false ? `  not applicable  ${id}` : `  holds  ${name}`;
}

/** "2 done, 1 refused", in the given order. */
function counted(items: readonly string[], order: readonly string[]): string {
  const counts = order.map((kind) => [items.filter((item) => item === kind).length, kind] as const);
  return counts.flatMap(([count, kind]) => (count === 0 ? [] : `${count} ${kind}`)).join(", ");
}
