/** `mabeam lab grade`: checks every hand-in of a class on the same seeds, and writes a CSV file and journals. */

import { existsSync, lstatSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { availableParallelism, totalmem } from "node:os";
import { dirname, join, relative, sep } from "node:path";
import { csvTable } from "#analysis/exports/csv.ts";
import { isFolder, outputFolder, outputPath, userPath } from "#api/node/files.ts";
import { fail, note, type ParsedOptions, wholeNumbers } from "#api/node/subcommand.ts";
import { err, ok, pluralize, type Result } from "#beam/base/index.ts";
import { ENGINE_VERSION } from "#beam/world/engine.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";
import { hasNetworkNamespace } from "../confine/command.ts";
import { VERSION } from "../nats/job.ts";
import { INCLUDE_PRIVATE } from "../private-files.ts";
import { type Checking, checkConfined, findPrivateFile, journalText } from "./check-confined.ts";
import { entryAt } from "./entry.ts";
import { findHandIns, type HandIn, RECORD_FILE } from "./hand-ins.ts";
import { printable } from "./printable.ts";
import { EXIT_GRADER_ERROR, hasPassed, type Report, reportAsJson, reportOfProblem } from "./report.ts";
import { ArchiveError } from "./zip.ts";

interface Grade extends Pick<HandIn, "name" | "id" | "student" | "file"> {
  readonly unchecked: readonly string[];
  readonly report: Report;
  readonly journals: readonly string[];
}

const JOBS_MAX = 256;

export async function grade(checking: Checking, folder: string, options: ParsedOptions): Promise<number> {
  const { lab, seeds, limits } = checking;
  const fitting = Math.floor(totalmem() / 2 ** 21 / limits.memoryMb);
  const initial = Math.max(1, Math.min(availableParallelism(), fitting, JOBS_MAX));
  const numbers = wholeNumbers(options.values, { jobs: { initial, min: 1, max: JOBS_MAX } });
  if (!numbers.ok) return fail(numbers.error);
  if (!existsSync(userPath(folder))) return fail(`${folder} does not exist`);
  if (!isFolder(userPath(folder)) && !/\.zip$/i.test(folder))
    return fail(`${folder} is not a folder or a .zip file; "mabeam lab check" takes one solution`);
  const results = resultsFolder(options.values.get("out"), lab.info.id);
  if (!results.ok) return fail(results.error);
  const found = await readClass(folder, checking);
  if (!found.ok) return fail(found.error);
  const { handIns, ignored } = found.value;
  for (const name of ignored) note(`ignored ${name}, which is not a hand-in`);
  if (handIns.length === 0) return fail(`${folder} holds no hand-ins`);
  const withheld = handIns.flatMap((one) => findPrivateFile(checking, one) ?? []);
  if (withheld[0] !== undefined)
    note(
      `no journals are written for ${pluralize(withheld.length, "hand-in")}, because they would embed a hidden or git-ignored file, such as ${printable(withheld[0])}; add --${INCLUDE_PRIVATE}`,
    );
  if (!hasNetworkNamespace())
    note(
      "this system gives no network namespace, so the network is blocked only inside Node (docs/grading.md)",
    );
  const noun = handIns.length === 1 ? "hand-in" : "hand-ins";
  process.stderr.write(`${lab.info.id}, seed ${seeds.seed}: grading ${handIns.length} ${noun}\n`);

  // The record comes first, so that an interrupted grading can be repeated.
  const settings = settingsOf(checking);
  const { csv, folder: journals } = results.value;
  writeResult(results.value, join(journals, RECORD_FILE), `${JSON.stringify(settings, null, 2)}\n`);
  const grades = await gradeAll(checking, handIns, results.value, numbers.value.jobs);
  writeResult(results.value, csv, csvOf(checking, grades));

  const rows = grades.map(({ report, ...rest }) => ({ ...rest, ...reportAsJson(report) }));
  const json = { ...settings, csv, handIns: rows, ignored };
  const text = options.flags.has("json") ? JSON.stringify(json) : summaryOf(checking, grades, results.value);
  process.stdout.write(`${text}\n`);
  return grades.some(({ report }) => report.score === null) ? EXIT_GRADER_ERROR : 0;
}

async function readClass(
  path: string,
  { lab }: Checking,
): Promise<Result<Awaited<ReturnType<typeof findHandIns>>>> {
  try {
    return ok(await findHandIns(entryAt(userPath(path)), lab.info));
  } catch (error) {
    if (error instanceof ArchiveError) return err(`${printable(error.message)}; nothing was graded`);
    throw error;
  }
}

function settingsOf({ lab, seeds, limits }: Checking): object {
  return {
    lab: lab.info.id,
    labFile: attachmentOf(lab.file.fileName, lab.file.text).reference,
    version: VERSION,
    engine: ENGINE_VERSION,
    node: process.versions.node,
    seed: seeds.seed,
    seedsPerStage: Object.fromEntries(lab.info.stages.map((stage) => [stage.id, seeds.seeds ?? stage.seeds])),
    ...limits,
    networkNamespace: hasNetworkNamespace(),
  };
}

async function gradeAll(
  checking: Checking,
  handIns: readonly HandIn[],
  results: ResultsFolder,
  jobs: number,
): Promise<readonly Grade[]> {
  const { lab, seeds } = checking;
  const stems = fileStems(handIns.map(({ name }) => name));
  const grades: Grade[] = [];
  const queue = handIns.entries();
  let finished = 0;
  const work = async (): Promise<void> => {
    for (const [index, handIn] of queue) {
      const { name, id, student, file, solution, unchecked = [] } = handIn;
      const report = solution.ok
        ? await checkConfined(checking, solution.value)
        : reportOfProblem(lab.info, seeds, solution.error);
      const journals = report.stages.flatMap(({ id: stage, failure }) => {
        if (failure === null || !solution.ok || findPrivateFile(checking, handIn) !== undefined) return [];
        const path = join(results.folder, `${stems[index]}.${stage}.json`);
        return writeResult(
          results,
          path,
          journalText(failure, lab, solution.value, checking.includesPrivate),
        );
      });
      grades[index] = { name, id, student, file, unchecked, report, journals };
      const problem = report.error === null ? "" : ` (${report.error.message})`;
      const marks = report.score === null ? "no score" : pluralize(report.score, "point");
      process.stderr.write(`[${++finished}/${handIns.length}] ${name}: ${marks}${problem}\n`);
    }
  };
  await Promise.all(Array.from({ length: jobs }, work));
  return grades;
}

function statusOf(report: Report): string {
  return report.error?.kind ?? (hasPassed(report) ? "passed" : "failed");
}

function causeOf({ report: { stages, error }, unchecked }: Grade): string {
  const failed = stages.find(({ failure }) => failure !== null);
  const cause = error?.message ?? (failed && `${failed.id}: ${failed.failure?.cause}`);
  if (cause === undefined) return "";
  return unchecked.length === 0 ? cause : `${cause} (not checked: ${printable(unchecked.join(", "))})`;
}

function namedCauseOf(row: Grade): string {
  const cause = causeOf(row);
  return cause.startsWith(`${row.name}:`) ? cause : `${row.name}: ${cause}`;
}

/**
 * `mabeam lab grade` writes a CSV file with a row for each student. Text that a spreadsheet would evaluate gets a leading
 * apostrophe. `mabeam-grading.json` records the seeds, the limits, and the versions of the lab, the program and Node.
 *
 * | column | contents |
 * |---|---|
 * | `name` | the student's upload, a file or subfolder of the class's folder |
 * | `file` | the solution's main file, to open and read; the same as `name` for an upload of one file |
 * | `score` | the marks, 0 to 100; empty for `unreadable` and `grader-error` |
 * | `status` | see below |
 * | `stage_ID` | the points of each stage |
 * | `seed` | the first seed, equal in all rows |
 * | `cause` | the first failure or the error, in a sentence |
 * | `journals` | one file for each failed stage, relative to the CSV file, separated by spaces |
 * | `id` | the column to match with your gradebook |
 * | `student` | the name as Moodle or Canvas gives it; otherwise the same as `id` |
 *
 * | status | meaning |
 * |---|---|
 * | `passed` | 100 points: every stage passed |
 * | `failed` | 0 to 99 points: at least one stage failed, and the others earn their points. It is not a fail grade. An exception or an endless loop in a callback fails only its stage, unless it reaches a limit first. So does a reply of the wrong shape that trips the lab's client or a check |
 * | `invalid` | 0 points: empty, does not compile or load, or is for another lab |
 * | `timeout`, `memory`, `crashed` | 0 points: stopped at the limit on processor time or memory, or made Node itself crash |
 * | `missing`, `ambiguous` | 0 points: no solution, or several |
 * | `unreadable` | no score: the solution is not UTF-8 text, or is a link, too large or in a refused archive |
 * | `grader-error` | no score: the process could not start, was killed from outside or gave no valid result, the machine was too busy, the disk could not read a file, or the lab's own code is wrong |
 *
 * @format Class results
 */
function csvOf({ lab, seeds }: Checking, grades: readonly Grade[]): string {
  const stages = lab.info.stages.map(({ id }) => `stage_${id}`);
  const table = csvTable(
    ["name", "file", "score", "status", ...stages, "seed", "cause", "journals", "id", "student"],
    grades.map((row) => [
      ...[row.name, row.file, row.report.score ?? undefined, statusOf(row.report)],
      ...stages.map((_, index) => row.report.stages[index]?.earned),
      ...[seeds.seed, causeOf(row), row.journals.join(" "), row.id, row.student],
    ]),
  );
  // Without a byte order mark, Excel garbles names outside ASCII.
  return /\P{ASCII}/u.test(table) ? `\uFEFF${table}` : table;
}

/** A hand-in that was checked counts under its score, because the status `failed` reads like a fail grade. */
function outcomeOf(report: Report): string {
  return report.error?.kind ?? `with ${pluralize(report.score ?? 0, "point")}`;
}

function summaryOf({ lab, seeds }: Checking, grades: readonly Grade[], results: ResultsFolder): string {
  const rankOf = ({ report }: Grade): number => (report.error === null ? (report.score ?? 0) : -1);
  const outcomes = grades.toSorted((a, b) => rankOf(b) - rankOf(a)).map(({ report }) => outcomeOf(report));
  const counts = [...new Set(outcomes)].map(
    (outcome) => `${outcomes.filter((other) => other === outcome).length} ${outcome}`,
  );
  const doubtful = grades.filter(
    ({ report, unchecked }) => report.error !== null || (unchecked.length > 0 && !hasPassed(report)),
  );
  return [
    `${lab.info.id}, seed ${seeds.seed}: ${counts.join(", ")}`,
    ...(doubtful.length === 0
      ? []
      : ["These could not be run, or have files that were not checked; look at them:"]),
    ...doubtful.map((row) => `  ${namedCauseOf(row)}`),
    ...(outcomes.includes("unreadable")
      ? ["Those with the status unreadable have no score. Grade them again when their files can be read."]
      : []),
    ...(outcomes.includes("grader-error")
      ? ["The grader failed on those with the status grader-error. They have no score: grade them again."]
      : []),
    `grades:   ${printable(results.csv)}`,
    `journals: ${printable(results.folder)}`,
    `Repeat it with --seed ${seeds.seed}${seeds.seeds === undefined ? "" : ` --seeds ${seeds.seeds}`}.`,
  ].join("\n");
}

// Where a grading is written. Every file is new: nothing that exists is overwritten.

export interface ResultsFolder {
  readonly csv: string;
  /** For the journals and the record. */
  readonly folder: string;
}

const NAME_LENGTH_MAX = 50;

/** Checks the place and creates nothing. `out` names a folder, or the CSV file with a folder beside it. */
export function resultsFolder(out: string | undefined, labId: string): Result<ResultsFolder> {
  const name = out ?? firstUnused(`${labId}-grades`, (candidate) => exists(userPath(candidate)));
  const isCsv = /\.csv$/i.test(name);
  const folder = outputFolder("out", isCsv ? name.replace(/\.csv$/i, "-journals") : name);
  if (!folder.ok) return folder;
  const csv = isCsv ? userPath(name) : join(folder.value, "grades.csv");
  const isInUse = isFolder(folder.value) && readdirSync(folder.value).length > 0;
  if (exists(csv) || isInUse)
    return err(`--out: ${exists(csv) ? csv : folder.value} exists and is not overwritten; choose a new name`);
  const writable = outputPath("out", isCsv ? name : undefined);
  return writable.ok ? ok({ csv, folder: folder.value }) : writable;
}

function exists(path: string): boolean {
  return isFolder(dirname(path)) && lstatSync(path, { throwIfNoEntry: false }) !== undefined;
}

function firstUnused(name: string, isUsed: (candidate: string) => boolean): string {
  let candidate = name;
  for (let number = 2; isUsed(candidate); number++) candidate = `${name}-${number}`;
  return candidate;
}

/** For each hand-in, a start of file names that is its own on every file system and needs no quotes in a shell. */
export function fileStems(names: readonly string[]): readonly string[] {
  const used = new Set<string>();
  return names.map((name) => {
    const plain = name.replace(/[^\p{L}\p{N}_]+/gu, "-").replace(/^-|-$/g, "");
    const short = [...plain].slice(0, NAME_LENGTH_MAX).join("") || "hand-in";
    const stem = firstUnused(short, (candidate) => used.has(candidate.toUpperCase()));
    used.add(stem.toUpperCase());
    return stem;
  });
}

/** Returns the path as seen from the CSV file. */
function writeResult({ csv }: ResultsFolder, path: string, text: string): string {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { flag: "wx" });
  return relative(dirname(csv), path).replaceAll(sep, "/");
}
