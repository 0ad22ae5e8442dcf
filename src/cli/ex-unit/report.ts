/** The results of `mabeam test`, and their text in the form of ExUnit's. */

import type { LoggedOperation } from "../../elixir/index.ts";

export interface Failure {
  readonly seed: number;
  /** ExUnit's report. */
  readonly message: string;
  /** The last ones, oldest first. */
  readonly operations: readonly LoggedOperation[];
  readonly earlierOperations: number;
  readonly reproduce: string;
  /** Its path. */
  readonly journal: string;
  readonly hash: string;
}

export interface TestResult {
  readonly title: string;
  /** `test` or `doctest`. */
  readonly type: string;
  readonly file: string;
  readonly line: number;
  readonly status: "passed" | "failed" | "skipped" | "excluded";
  /** How many seeds it has run under. */
  readonly runs: number;
  readonly failure?: Failure;
}

const counted = (count: number, word: string): string => `${count} ${word}${count === 1 ? "" : "s"}`;

export function countOf(results: readonly TestResult[], wanted: TestResult["status"]): number {
  return results.filter(({ status }) => status === wanted).length;
}

function operationLines({ operations, earlierOperations }: Failure): string[] {
  if (operations.length === 0) return [];
  const widthOf = (key: "process" | "place"): number => Math.max(...operations.map((one) => one[key].length));
  const [processWidth, placeWidth] = [widthOf("process"), widthOf("place")];
  return [
    "interleaving:",
    ...(earlierOperations > 0 ? [`  … ${counted(earlierOperations, "earlier operation")}`] : []),
    ...operations.map(
      ({ process, place, operation }) =>
        `  ${process.padEnd(processWidth)}  ${place.padEnd(placeWidth)}  ${operation}`,
    ),
    "",
  ];
}

export function failureText(
  { title, file, line, runs }: TestResult,
  failure: Failure,
  number: number,
): string {
  const lines = [
    ...title.split("\n"),
    ...(line > 0 ? [`${file}:${line}`] : []),
    ...failure.message.trimEnd().split("\n"),
    "",
    ...operationLines(failure),
    `seed:      ${failure.seed}${runs > 1 ? ` (the ${counted(runs - 1, "seed")} before it passed)` : ""}`,
    `reproduce: ${failure.reproduce}`,
    `journal:   ${failure.journal}`,
  ];
  const body = lines.map((text, index) => (index === 0 || text === "" ? text : `     ${text}`)).join("\n");
  return `\n\n${`${number})`.padStart(4)} ${body}\n\n`;
}

export function summaryText(results: readonly TestResult[], wallMs: number): string {
  const chosen = results.filter(({ status }) => status !== "excluded");
  const types = [...new Set(chosen.map(({ type }) => type))].sort();
  const [failed, skipped, excluded] = [
    countOf(results, "failed"),
    countOf(results, "skipped"),
    countOf(results, "excluded"),
  ];
  const counts = [
    ...types.map((one) => counted(chosen.filter(({ type }) => type === one).length, one)),
    counted(failed, "failure"),
    ...(skipped > 0 ? [`${skipped} skipped`] : []),
  ];
  const runs = results.reduce((sum, result) => sum + result.runs, 0);
  return [
    "",
    `Finished in ${(wallMs / 1000).toFixed(1)} seconds (${counted(runs, "run")})`,
    counts.join(", ") + (excluded > 0 ? ` (${excluded} excluded)` : ""),
    ...(failed > 0
      ? [
          "To see a journal, run mabeam serve and choose Share → Open a journal file.\nTo replay it: mabeam run --input JOURNAL --allow-code",
        ]
      : []),
    "",
  ].join("\n");
}
