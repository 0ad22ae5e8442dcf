/** The results of `mabeam test`, and their text in the form of ExUnit's. */

import { pluralize } from "#beam/base/index.ts";
import type { Leftovers } from "#elixir/diagnosis/report.ts";
import { leftoversText } from "#elixir/diagnosis/wording.ts";
import { type LoggedOperation, mayBeOfDependency, type UnsupportedUse } from "#elixir/index.ts";

export interface Failure {
  readonly seed: number;
  /** ExUnit's report. */
  readonly message: string;
  /** The last ones, oldest first. */
  readonly operations: readonly LoggedOperation[];
  readonly earlierOperations: number;
  readonly reproduce: string;
  /** Its path. The later failures of a large project have none. */
  readonly journal?: string;
  readonly hash?: string;
}

/**
 * `mabeam test --json` prints one object with the count of each status, `notRun`, `missingDependencies` and `tests`. In
 * JUnit XML each file is a suite, and an unsupported or unfinished test is an `error`.
 *
 * The application's start and `test_helper.exs` have an entry of their own, `loading NAME`, if they fail or reach
 * something unsupported. If they go on after such a call, the tests still run, but the exit code is not 0. If the process
 * that made the call has ended, a failing test is taken for a consequence, and is `unsupported` too. A test module whose
 * body reaches such a call counts as one unsupported test.
 *
 * Each of `tests` has these fields.
 *
 * @format Test results
 */
export interface TestResult {
  readonly title: string;
  /** Such as `test`, `doctest` or `property`. */
  readonly type: string;
  readonly file: string;
  readonly line: number;
  readonly status: "passed" | "failed" | "unsupported" | "unfinished" | "skipped" | "excluded";
  /** How many seeds it has run under. */
  readonly runs: number;
  /** It is left out of `--json`, which is the same on every machine. */
  readonly wallMs: number;
  /** Its `seed`, `message`, last `operations`, `reproduce` command, `journal` and `hash`. */
  readonly failure?: Failure;
  /** Each of its `calls` has `what`, `file` and `line`. */
  readonly unsupported?: {
    readonly seed: number;
    readonly calls: readonly UnsupportedUse[];
    readonly reproduce: string;
  };
  /** The run that used up the budget, with the `file` and `line` that ran last. */
  readonly unfinished?: {
    readonly seed: number;
    readonly budget: number;
    /** Of the line that ran last. */
    readonly file?: string;
    readonly line?: number;
  };
  /** It passed under fewer seeds than were asked for, because its runs are long. */
  readonly hasFewerSeeds?: boolean;
  /** The `processes`, `names` and `tables` that outlived it. */
  readonly leaks?: Leftovers;
}

export interface SuiteReport {
  readonly results: readonly TestResult[];
  /** Of the tests' types. */
  readonly plurals: ReadonlyMap<string, string>;
  readonly missingDependencies: readonly string[];
  /** The tests that `--max-failures` has cut off. */
  readonly notRun: number;
}

/** For each unsupported call. */
const TESTS_SHOWN = 5;

export function countOf(results: readonly TestResult[], wanted: TestResult["status"]): number {
  return results.filter(({ status }) => status === wanted).length;
}

function operationLines({ operations, earlierOperations }: Failure): string[] {
  if (operations.length === 0) return [];
  const widthOf = (key: "process" | "place"): number => Math.max(...operations.map((one) => one[key].length));
  const [processWidth, placeWidth] = [widthOf("process"), widthOf("place")];
  return [
    "interleaving:",
    ...(earlierOperations > 0 ? [`  … ${pluralize(earlierOperations, "earlier operation")}`] : []),
    ...operations.map(
      ({ process, place, operation }) =>
        `  ${process.padEnd(processWidth)}  ${place.padEnd(placeWidth)}  ${operation}`,
    ),
    "",
  ];
}

/** Without the title. */
export function failureLines({ file, line, runs }: TestResult, failure: Failure): string[] {
  return [
    ...(line > 0 ? [`${file}:${line}`] : []),
    ...failure.message.trimEnd().split("\n"),
    "",
    ...operationLines(failure),
    `seed:      ${failure.seed}${runs > 1 ? ` (the ${pluralize(runs - 1, "seed")} before it passed)` : ""}`,
    `reproduce: ${failure.reproduce}`,
    ...(failure.journal === undefined ? [] : [`journal:   ${failure.journal}`]),
  ];
}

export function failureText(result: TestResult, failure: Failure, number: number): string {
  const lines = [...result.title.split("\n"), ...failureLines(result, failure)];
  const body = lines.map((text, index) => (index === 0 || text === "" ? text : `     ${text}`)).join("\n");
  return `\n\n${`${number})`.padStart(4)} ${body}\n\n`;
}

const placed = (file: string, line: number, text: string): string =>
  line > 0 ? `${file}:${line}: ${text}` : text;

const callText = ({ what, file, line }: UnsupportedUse): string => placed(file, line, what);

const nameOf = ({ file, line, title }: TestResult): string =>
  placed(file, line, title.replace(/\s*\n\s*/g, " "));

/** Why a test is unsupported or unfinished. */
export function reasonOf({ unsupported, unfinished }: TestResult): string {
  if (unsupported !== undefined)
    return `not supported in the simulator: ${unsupported.calls.map(callText).join("; ")}`;
  const place = unfinished?.file === undefined ? "" : `, last at ${unfinished.file}:${unfinished.line}`;
  return `more than ${unfinished?.budget} steps under seed ${unfinished?.seed}${place}`;
}

const section = (heading: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : ["", heading, ...lines.map((line) => `  ${line}`)];

/** The call that stops most tests comes first. */
function unsupportedLines(results: readonly TestResult[]): string[] {
  const byCall = new Map<string, TestResult[]>();
  for (const result of results)
    for (const call of (result.unsupported?.calls ?? []).map(callText))
      byCall.set(call, [...(byCall.get(call) ?? []), result]);
  return [...byCall]
    .sort(([, a], [, b]) => b.length - a.length)
    .flatMap(([call, tests]) => [
      call,
      ...tests.slice(0, TESTS_SHOWN).map((test) => `  ${nameOf(test)}`),
      ...(tests.length > TESTS_SHOWN ? [`  … and ${tests.length - TESTS_SHOWN} more`] : []),
    ]);
}

function countsLine({ results, plurals }: SuiteReport): string {
  const chosen = results.filter(({ status }) => status !== "excluded");
  const types = [...new Set(chosen.map(({ type }) => type))].sort();
  const others = (["unsupported", "unfinished", "skipped"] as const).filter(
    (one) => countOf(results, one) > 0,
  );
  const excluded = countOf(results, "excluded");
  const counts = [
    ...types.map((one) => pluralize(chosen.filter(({ type }) => type === one).length, one, plurals.get(one))),
    pluralize(countOf(results, "failed"), "failure"),
    ...others.map((status) => `${countOf(results, status)} ${status}`),
  ];
  return counts.join(", ") + (excluded > 0 ? ` (${excluded} excluded)` : "");
}

export function summaryText(report: SuiteReport, wallMs: number): string {
  const { results, notRun, missingDependencies } = report;
  const runs = results.reduce((sum, result) => sum + result.runs, 0);
  const failures = results.flatMap(({ failure }) => failure ?? []);
  const calls = results.flatMap(({ unsupported }) => unsupported?.calls ?? []);
  const sections = [
    ...section(
      "Leaks, which later tests would meet under mix test (mabeam diagnose has the details):",
      results.flatMap((test) => (test.leaks ? `${nameOf(test)}: leaks ${leftoversText(test.leaks)}` : [])),
    ),
    ...section("Not supported in the simulator, with the tests that reached it:", unsupportedLines(results)),
    ...section(
      "Missing dependencies, which may be the cause (mix deps.get fetches them):",
      calls.some(({ what }) => mayBeOfDependency(what)) ? missingDependencies : [],
    ),
    ...section(
      "Stopped at the budget, in an endless loop or a long computation (--budget STEPS raises it):",
      results.filter(({ unfinished }) => unfinished).map((test) => `${nameOf(test)}: ${reasonOf(test)}`),
    ),
    ...section(
      "Passed under fewer seeds, because each run is long (--budget STEPS allows more):",
      results.flatMap((test) =>
        test.hasFewerSeeds ? `${nameOf(test)}: ${pluralize(test.runs, "seed")}` : [],
      ),
    ),
  ];
  return [
    "",
    ...(sections.length > 0 ? [...sections, ""] : []),
    `Finished in ${(wallMs / 1000).toFixed(1)} seconds (${pluralize(runs, "run")})`,
    countsLine(report),
    ...(notRun > 0 ? [`--max-failures was reached, so ${pluralize(notRun, "test")} did not run.`] : []),
    ...(failures.some(({ journal }) => journal !== undefined)
      ? [
          "To see a journal, run mabeam serve and choose Share → Open a journal file.\nTo replay it: mabeam run --input JOURNAL --allow-code",
        ]
      : []),
    ...(failures.length > 1 && failures.at(-1)?.journal === undefined
      ? ["Where a failure has no interleaving and no journal, its reproduce command gives them."]
      : []),
    "",
  ].join("\n");
}
