/** `mabeam lab`: its options, and the choice between list, show, check and grade. */

import { randomInt } from "node:crypto";
import { existsSync, lstatSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { PRINTS_MAX } from "#analysis/labs/prints.ts";
import type { LabInfo, LabLanguage, StageResult } from "#analysis/labs/results.ts";
import { isFolder, outputPath, userPath } from "#api/node/files.ts";
import { startLine } from "#api/node/progress.ts";
import {
  type CommandBody,
  fail,
  note,
  type ParsedOptions,
  parseOptions,
  wholeNumbers,
} from "#api/node/subcommand.ts";
import { importCandidates } from "#api/user-code/source-files.ts";
import { err, ok, pluralize, type Result } from "#beam/base/index.ts";
import { SEED_MAX } from "#beam/world/journal.ts";
import { LABS } from "#catalog/labs.ts";
import { isElixirFile } from "#elixir/project/files.ts";
import type { UserCode } from "#worker/user-code.ts";
import { INCLUDE_PRIVATE } from "../private-files.ts";
import { isPrivateFile } from "../private-paths.ts";
import { type Checking, checkConfined, findPrivateFile, journalText } from "./check-confined.ts";
import { entryAt } from "./entry.ts";
import { grade } from "./grade.ts";
import { findSolution } from "./hand-ins.ts";
import { listedLab, openLab, starterPaths } from "./open-lab.ts";
import { printable } from "./printable.ts";
import { EXIT_GRADER_ERROR, FULL_MARKS, hasPassed, type Report, reportAsJson } from "./report.ts";
import { joinSolution, relativeImportsIn } from "./solution-files.ts";
import { isSolutionName, readSource, SOLUTION_EXTENSIONS, withoutAddedTxt } from "./source-file.ts";

const TIMEOUT_S = 300;
const STALL_MIN_S = 30;
const MEMORY_MB = 512;
const PRINTS = 10;
const SEEDS_MAX = 10_000;
const FRESH_SEED_MAX = 1_000_000_000;

const USAGE = `usage: mabeam lab list [--json]
       mabeam lab show ID [--hint N | --starter typescript|elixir]
       mabeam lab check ID FILE [--stage ID] [--prints N] [--save JOURNAL] [options]
       mabeam lab grade ID FOLDER [--out PATH] [--jobs N] [options]

ID is an id or number of "mabeam lab list", or the path of your own lab file (.ts).

  list    the labs; with --json, also the paths of their starters
  show    the task, one hint or a starter
  check   scores one solution: a TypeScript or Elixir file, a folder or a .zip file;
          exits with 1 below ${FULL_MARKS} points
  grade   scores each student on the same seeds, and writes a CSV file and a journal
          for each failure. FOLDER is a folder or a .zip file, as Moodle, Canvas or
          GitHub Classroom export it, or with a file or folder for each student

grade exits with 0 once the CSV file is written, whatever the scores. A wrong command exits with 2.
If the grader fails, cannot read a hand-in, or gets too little of a busy machine, that
hand-in gets no score, and the exit code is ${EXIT_GRADER_ERROR}.

  --seed N          the first seed of each stage (default: fresh, and printed)
  --seeds N         seeds for each stage (default: the lab's)
  --timeout S       seconds of processor time for one solution (default ${TIMEOUT_S}); a
                    single run gets a tenth of that, but at least ${STALL_MIN_S}
  --memory MB       memory for one solution (default ${MEMORY_MB})
  --json            print the result as JSON
  --stage ID        check: run only this stage, and exit with 0 if it passes
  --prints N        check: show the last N lines that the solution printed in each stage's
                    failing run, or else on its last seed (default ${PRINTS}, at most ${PRINTS_MAX})
  --save JOURNAL    check: write the first failure, shrunk, as a journal
  --include-private allow journals to embed the hidden and git-ignored files of a lab or solution
  --out PATH        grade: a new folder or .csv file (default: ID-grades). The journals of
                    NAME.csv go into NAME-journals. Nothing is overwritten
  --jobs N          grade: solutions checked at once (default: one for each core)

Each solution runs in a process of its own, with those limits, an empty environment
and no access to your files, other programs or the network.
Not confined: the process has your user id, so a bug in Node could let code out.
Only Linux with user namespaces also blocks the network in the kernel. Your own lab
file is loaded with your rights. See docs/grading.md.`;

const CHECKING = ["seed", "seeds", "timeout", "memory"];

const VERBS = new Map([
  ["list", { words: [], values: [], flags: ["json"] }],
  ["show", { words: ["ID"], values: ["hint", "starter"], flags: [] }],
  [
    "check",
    {
      words: ["ID", "FILE"],
      values: [...CHECKING, "save", "stage", "prints"],
      flags: ["json", INCLUDE_PRIVATE],
    },
  ],
  [
    "grade",
    { words: ["ID", "FOLDER"], values: [...CHECKING, "out", "jobs"], flags: ["json", INCLUDE_PRIVATE] },
  ],
]);

export const labCommand: CommandBody = {
  usage: USAGE,
  async run([verb = "", ...args]) {
    const spec = VERBS.get(verb);
    if (spec === undefined) {
      const problem = verb.startsWith("-")
        ? `there is no option ${verb} here`
        : `unexpected argument "${verb}"`;
      return fail(verb === "" ? USAGE : `${problem}; begin with list, show, check or grade`);
    }
    const options = parseOptions(args, { ...spec, takesScenario: true, takesSeveral: () => true });
    if (!options.ok) return fail(options.error);
    const { positional } = options.value;
    const form = `usage: mabeam lab ${[verb, ...spec.words].join(" ")}`;
    if (positional.length > spec.words.length)
      return fail(`unexpected argument "${positional[spec.words.length]}"; ${form}`);
    if (positional.length < spec.words.length) {
      const isLab = positional.some((word) => listedLab(word) !== undefined);
      const missing = isLab ? spec.words[1] : positional.length === 0 ? "ID" : spec.words.join(" or ");
      return fail(`${missing} is missing; ${form}`);
    }
    if (verb === "list") return list(options.value);

    const [id = "", path = ""] = positional;
    const settings = settingsOf(options.value, verb);
    if (!settings.ok) return fail(settings.error);
    const lab = await openLab(id);
    if (!lab.ok) return fail(lab.error);
    if (verb === "show") return show(lab.value.info, options.value);
    const stage = options.value.values.get("stage");
    const known = lab.value.info.stages.map((one) => one.id);
    if (stage !== undefined && !known.includes(stage))
      return fail(`--stage must be one of ${known.join(", ")}`);
    const seeds = { ...settings.value.seeds, ...(stage === undefined ? {} : { stages: [stage] }) };
    return (verb === "check" ? check : grade)(
      { ...settings.value, lab: lab.value, seeds },
      path,
      options.value,
    );
  },
};

function settingsOf({ values, flags }: ParsedOptions, verb: string): Result<Omit<Checking, "lab">> {
  const numbers = wholeNumbers(values, {
    seed: { initial: randomInt(FRESH_SEED_MAX), min: 0, max: SEED_MAX },
    seeds: { initial: 1, min: 1, max: SEEDS_MAX },
    timeout: { initial: TIMEOUT_S, min: 1, max: 86_400 },
    prints: { initial: verb === "check" ? PRINTS : 0, min: 0, max: PRINTS_MAX },
    memory: { initial: MEMORY_MB, min: 256, max: 65_536 },
  });
  if (!numbers.ok) return numbers;
  const { seed, seeds, timeout, memory, prints } = numbers.value;
  return ok({
    seeds: values.has("seeds") ? { seed, seeds } : { seed },
    prints,
    includesPrivate: flags.has(INCLUDE_PRIVATE),
    limits: { timeoutS: timeout, stallS: Math.max(STALL_MIN_S, Math.ceil(timeout / 10)), memoryMb: memory },
  });
}

// `mabeam lab list` and `mabeam lab show`.

const LANGUAGES: readonly LabLanguage[] = ["typescript", "elixir"];
const BY_EXTENSION: Readonly<Record<string, LabLanguage>> = { ts: "typescript", ex: "elixir" };

function print(text: string): number {
  process.stdout.write(`${text.trimEnd()}\n`);
  return 0;
}

function list({ flags }: ParsedOptions): number {
  const labs = LABS.map(({ id, title, summary, folder }) => ({
    id,
    title,
    summary,
    starters: starterPaths(folder),
  }));
  if (flags.has("json")) return print(JSON.stringify({ labs }));
  const width = Math.max(...labs.map(({ id }) => id.length)) + 2;
  const lines = labs.map(
    ({ id, title }, index) => `${String(index + 1).padStart(2)}  ${id.padEnd(width)}${title}`,
  );
  return print(`${lines.join("\n")}\n\n"mabeam lab show ID" prints a task.`);
}

function show(lab: LabInfo, { values }: ParsedOptions): number {
  if (values.has("starter") && values.has("hint")) return fail("give either --starter or --hint");
  const starter = values.get("starter");
  if (starter !== undefined) {
    const offered = LANGUAGES.filter((language) => lab.starters[language] !== undefined);
    const wanted = BY_EXTENSION[starter] ?? starter;
    const text = Object.entries(lab.starters).find(([language]) => language === wanted)?.[1];
    if (text !== undefined) return print(text);
    return fail(`--starter: this lab has ${offered.join(" and ") || "no starter"}; got "${starter}"`);
  }
  if (!values.has("hint")) return print(taskOf(lab));
  if (lab.hints.length === 0) return fail("--hint: this lab has no hints");
  const numbers = wholeNumbers(values, { hint: { initial: 1, min: 1, max: lab.hints.length } });
  if (!numbers.ok) return fail(numbers.error);
  const { hint } = numbers.value;
  return print(`Hint ${hint} of ${lab.hints.length}: ${lab.hints[hint - 1]}`);
}

function taskOf({ title, task, stages, checks, hints, starters }: LabInfo): string {
  const next = LANGUAGES.filter((language) => starters[language] !== undefined).map(
    (language) => `- \`--starter ${language}\` prints a file to start from.`,
  );
  if (hints.length > 0) next.push(`- \`--hint 1\` prints the first hint of ${hints.length}.`);
  return [
    `# ${title}`,
    task.trim(),
    "## Stages",
    stages.map((stage) => `- ${stage.title}: ${pluralize(stage.points, "point")}`).join("\n"),
    "## Checks",
    checks.map((check) => `- ${check.id} (${check.kind}): ${check.title}`).join("\n"),
    ...(next.length === 0 ? [] : ["## Next", next.join("\n")]),
  ].join("\n\n");
}

// `mabeam lab check`: checks one solution, and prints its score.

interface Solution {
  readonly code: UserCode;
  /** One of its files that is hidden or git-ignored, and that a journal would embed. */
  readonly privateFile: string | undefined;
}

/** A folder or a zip archive is searched as `lab grade` searches a student's. */
async function readSolution(path: string, lab: LabInfo): Promise<Result<Solution>> {
  const isArchive = /\.zip$/i.test(path);
  if (!isArchive && !isFolder(userPath(path)))
    return isSolutionName(path)
      ? readWithImports(path)
      : err(`a solution is a ${SOLUTION_EXTENSIONS} file, a folder or a .zip file`);
  if (!existsSync(userPath(path))) return err("cannot read the file: it does not exist");
  const found = await findSolution([{ entry: entryAt(userPath(path)), ownName: "" }], lab);
  if (found?.solution.ok === false && found.solution.error.kind === "unreadable")
    return err(found.solution.error.message);
  if (found?.solution.ok !== true)
    return err(
      `this is not one solution (for a class, use "mabeam lab grade"): ${found?.solution.error.message ?? "it has none"}`,
    );
  for (const file of found.unchecked ?? []) note(`${file} is not checked`);
  return ok({ code: found.solution.value, privateFile: found.privateFile });
}

/** Imports are followed only within the file's own folder, so that it cannot name the teacher's files. */
function readWithImports(path: string): Result<Solution> {
  const main = readSource(path);
  if (!main.ok) return main;
  let privateFile = isPrivateFile(path) ? path : undefined;
  if (isElixirFile(withoutAddedTxt(path))) return ok({ code: main.value, privateFile });
  const files = [{ file: basename(withoutAddedTxt(path)), text: main.value.text }];
  const onDisk = (file: string): string => join(dirname(userPath(path)), file);
  const isFile = (file: string): boolean => existsSync(onDisk(file)) && lstatSync(onDisk(file)).isFile();
  for (const { file: from, text } of files)
    for (const specifier of relativeImportsIn(text)) {
      const file = importCandidates(from, specifier).find(isFile);
      if (file === undefined || files.some((known) => known.file === file)) continue;
      if (file.startsWith("../")) return err(`${from} imports ${specifier}; name the folder that holds both`);
      const helper = readSource(onDisk(file));
      if (!helper.ok) return err(`${file}: ${helper.error}`);
      files.push({ file, text: helper.value.text });
      if (isPrivateFile(onDisk(file))) privateFile ??= file;
    }
  return ok({ code: joinSolution(files[0] as (typeof files)[0], files).code, privateFile });
}

async function check(checking: Checking, file: string, options: ParsedOptions): Promise<number> {
  const { lab, seeds } = checking;
  const shown = printable(file);
  const solution = await readSolution(file, lab.info);
  if (!solution.ok) return fail(`${shown}: ${printable(solution.error)}`);
  const save = outputPath("save", options.values.get("save"));
  if (!save.ok) return fail(save.error);
  const { code } = solution.value;
  const privateFile = findPrivateFile(checking, solution.value);
  if (save.value !== undefined && privateFile !== undefined)
    return fail(
      `--save would embed ${printable(privateFile)}, which is hidden or git-ignored; add --${INCLUDE_PRIVATE}`,
    );

  process.stderr.write(`checking ${shown} with seed ${seeds.seed}\n`);
  const line = startLine();
  const report = await checkConfined(checking, code, ({ done, total, stage, phase }) =>
    line.draw(() => `${stage}: ${phase}, ${done} of ${pluralize(total, "run")}`),
  ).finally(line.clear);

  const failure = report.stages.find((stage) => stage.failure !== null)?.failure ?? undefined;
  const journal = failure === undefined ? undefined : save.value;
  if (failure !== undefined && journal !== undefined)
    writeFileSync(journal, journalText(failure, lab, code, checking.includesPrivate));
  else if (save.value !== undefined) note("there is no failing run, so --save wrote nothing");
  const json = { lab: lab.info.id, seed: seeds.seed, ...reportAsJson(report), journal: journal ?? null };
  process.stdout.write(
    `${options.flags.has("json") ? JSON.stringify(json) : textOf(checking, report, journal)}\n`,
  );
  if (report.score === null) return EXIT_GRADER_ERROR;
  return hasPassed(report) ? 0 : 1;
}

function textOf({ lab, seeds, prints }: Checking, report: Report, journal: string | undefined): string {
  const possible = seeds.stages === undefined ? FULL_MARKS : (report.stages[0]?.points ?? 0);
  const marks =
    report.score === null
      ? "no score, because the grader failed"
      : `${report.score} of ${pluralize(possible, "point")}`;
  const verdict = `${lab.info.id}, seed ${seeds.seed}: ${marks}`;
  if (report.error !== null) return `${verdict}\n  ${report.error.message}`;
  const lines = [
    verdict,
    ...report.stages.flatMap((stage) => [...stageLines(stage), ...printedLines(stage, prints)]),
  ];
  if (hasPassed(report)) return lines.join("\n");
  const repeat = `--seed ${seeds.seed}${seeds.seeds === undefined ? "" : ` --seeds ${seeds.seeds}`}`;
  const next =
    journal === undefined
      ? `Add ${repeat} --save failure.json to repeat this and save the first failure for the page.`
      : `Saved the first failure to ${journal}. Drop it on the page to step through it.`;
  return [...lines, next].join("\n");
}

function stageLines({ title, points, earned, seeds, budget, failure }: StageResult): readonly string[] {
  const marks = `${earned}/${points}`.padStart(7);
  const usage = budget === null ? "" : `, ${budget.used} of ${pluralize(budget.allowed, "message")}`;
  if (failure === null) return [`  passed ${marks}  ${title} (${pluralize(seeds, "seed")}${usage})`];
  const { check: id, kind, seed, atUs, cause, faults } = failure;
  const details = [
    cause,
    `check "${id}" (${kind}), seed ${seed}, at ${Math.round(atUs / 1_000)} ms`,
    ...faults,
  ];
  return [`  FAILED ${marks}  ${title}`, ...details.map((detail) => `      ${detail}`)];
}

function printedLines({ passed, prints = [] }: StageResult, wanted: number | undefined): readonly string[] {
  if (prints.length === 0) return [];
  const part = prints.length === wanted ? ` (the last ${pluralize(wanted, "line")}; see --prints)` : "";
  return [
    `      printed ${passed ? "on the last seed" : "in this run"}${part}:`,
    ...prints.map(
      ({ atUs, node, text }) => `${String(Math.round(atUs / 1_000)).padStart(12)} ms  ${node}  ${text}`,
    ),
  ];
}
