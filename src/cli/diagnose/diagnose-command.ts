/** `mabeam diagnose`: reports an Elixir project's unsupervised processes, bottlenecks, unused backends, leaks and sleeps. */

import { existsSync, readdirSync, writeFileSync } from "node:fs";
import { relative, sep } from "node:path";
import {
  claimFilesIn,
  isFolder,
  namesFolder,
  outputFolder,
  outputPath,
  readText,
  userPath,
} from "#api/node/files.ts";
import {
  type CommandBody,
  durationOption,
  fail,
  note,
  type ParsedOptions,
  parseOptions,
  wholeNumbers,
} from "#api/node/subcommand.ts";
import { err, ok, percentText, pluralize, type Result } from "#beam/base/index.ts";
import { SEED_MAX } from "#beam/world/journal.ts";
import {
  type Diagnosis,
  FINDING_KINDS,
  type FindingKind,
  type Metrics,
  type Progress,
} from "#elixir/diagnosis/report.ts";
import { shortList } from "#elixir/diagnosis/wording.ts";
import { bundleOf, filesOfBundle, type ProjectFile } from "#elixir/project/bundle.ts";
import { PROJECT_LIMITS } from "#elixir/project/files.ts";
import { alignedLines } from "../columns.ts";
import { type Project, readCheckout } from "../elixir-project.ts";
import { INCLUDE_PRIVATE, mustHideValues, VALUES_LEFT_OUT } from "../private-files.ts";
import { type Baseline, type Comparison, compare, REPORT_VERSION, readBaseline } from "./baseline.ts";
import type { ReportedFinding } from "./journals.ts";
import { sarifOf } from "./sarif.ts";

const USAGE = `usage: mabeam diagnose [PATH…] [options]

Starts an Elixir application, runs its workload and its tests, and reports by file and line: unsupervised processes,
bottlenecks, unused backends, and tests that leak or sleep (docs/elixir-diagnosis.md). PATH defaults to this folder.

  --workload FILE  a script that uses the application once it has started (default: the project's MABEAM.Simulation)
  --until TIME     how long the application runs after its start (default 10s)
  --no-tests       leave out the tests
  --seed N         the seed of all runs (default 1)
  --baseline FILE  the --json output of an earlier diagnosis: show before and after, and fail only on new findings
  --json           print one JSON object
  --sarif FILE     also write the findings as SARIF 2.1.0
  --journals DIR   where the journals of observed findings go (default: a new temporary folder)
  --include-private
                   embed the project's git-ignored files in those journals, and keep the reasons of failures in --sarif
  --spawns         list every spawn and task start, with the reason why it is a finding or none

Exit code 0 without findings, 1 with a finding (with --baseline: a new one) or when the application does not start,
2 when the code does not compile.`;

const OPTIONS = {
  values: ["workload", "until", "seed", "baseline", "sarif", "journals"],
  flags: ["json", "spawns", "no-tests", INCLUDE_PRIVATE],
  takesScenario: true,
  takesSeveral: (word: string) => /[./]/.test(word) || namesFolder(word),
};

interface Request {
  readonly project: Project;
  readonly files: readonly ProjectFile[];
  readonly seed: number;
  readonly untilUs: number;
  readonly baseline: Baseline | undefined;
  readonly sarifPath: string | undefined;
  readonly journalFolder: string | undefined;
  readonly includesPrivate: boolean;
}

/** The files that `--journals` may replace. */
const JOURNAL_NAME = /^\d+-[\w-]+\.json$/;

/** Everything is checked before the work starts. */
function requestOf({ positional, values, flags }: ParsedOptions): Result<Request> {
  const ifGiven = <T>(name: string, read: (value: string) => Result<T>): Result<T | undefined> =>
    values.has(name) ? read(values.get(name) ?? "") : ok(undefined);
  const numbers = wholeNumbers(values, { seed: { initial: 1, min: 0, max: SEED_MAX } });
  if (!numbers.ok) return numbers;
  const until = durationOption(values, "until", "10s");
  if (!until.ok) return until;
  const baseline = ifGiven("baseline", readBaseline);
  if (!baseline.ok) return baseline;
  const sarif = outputPath("sarif", values.get("sarif"));
  if (!sarif.ok) return sarif;
  const journals = ifGiven("journals", (folder) => outputFolder("journals", folder));
  if (!journals.ok) return journals;
  if (journals.value !== undefined && isFolder(journals.value))
    claimFilesIn(
      "journals",
      journals.value,
      readdirSync(journals.value).filter((name) => JOURNAL_NAME.test(name)),
    );
  const missing = positional.find((path) => path === "" || !existsSync(userPath(path)));
  if (missing !== undefined) return err(`${missing}: there is no such file or folder`);
  const project = readCheckout(positional.length > 0 ? positional : ["."]);
  if (!project.ok) return project;
  const files = ifGiven("workload", (path) => withWorkload(project.value.files, path));
  if (!files.ok) return files;
  return ok({
    project: project.value,
    files: files.value ?? project.value.files,
    seed: numbers.value.seed,
    untilUs: until.value,
    baseline: baseline.value,
    sarifPath: sarif.value,
    journalFolder: journals.value,
    includesPrivate: flags.has(INCLUDE_PRIVATE),
  });
}

/** With fewer tests, the whole report follows at once. */
const LONG_SUITE_TESTS = 50;

function showProgress({ phase, done, total, beforeTests }: Progress): void {
  if (beforeTests !== undefined && total >= LONG_SUITE_TESTS) {
    const lines = beforeTests.findings.map(
      ({ file, line, kind, subject }) => `  ${file}:${line}  ${kind}  ${subject}`,
    );
    showProgress({ phase: "", done, total });
    note([`${pluralize(lines.length, "finding")} before the ${total} tests`, ...lines].join("\n"));
  }
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${phase && `${phase}: ${done} of ${total}`}`);
}

async function diagnosisOf(request: Request, skipsTests: boolean): Promise<Result<Diagnosis>> {
  const { CompileError, diagnose, loadElixir } = await import("#elixir/index.ts");
  const { prepareDiagnosis } = await import("#api/user-code/elixir/diagnose.ts");
  const { withJournals } = await import("./journals.ts");
  const { project, seed, untilUs, journalFolder: folder, includesPrivate } = request;
  const fileName = `${project.name.replace(/\.exs?$/, "")}.exs`;
  // A journal carries the bundle, so the diagnosis reads it too.
  const files = filesOfBundle(fileName, bundleOf(request.files));
  const elixir = await loadElixir();
  try {
    const options = { fileName, seed, untilUs, skipsTests, onProgress: showProgress };
    const prepared = prepareDiagnosis(elixir, files, options);
    const diagnosis = diagnose(prepared);
    return ok({
      ...diagnosis,
      findings: withJournals(diagnosis.findings, prepared, { fileName, folder, includesPrivate }),
    });
  } catch (error) {
    if (error instanceof CompileError) return err(error.message);
    throw error;
  } finally {
    showProgress({ phase: "", done: 0, total: 0 });
  }
}

function jsonOf({ findings, ...rest }: Diagnosis, comparison: Comparison | undefined): object {
  if (comparison === undefined) return { version: REPORT_VERSION, findings, ...rest };
  const { added, fixed, before } = comparison;
  return {
    version: REPORT_VERSION,
    findings: findings.map((finding) => ({ ...finding, isNew: added.has(finding.fingerprint) })),
    ...rest,
    baseline: { metrics: before.metrics, added: added.size, fixed },
  };
}

/** Code scanning wants paths from the root of the repository, where the command is usually run. */
function prefixOf({ folder }: Project): string {
  const path = relative(userPath("."), folder).split(sep).join("/");
  return path === "" || path.startsWith("..") ? "" : `${path}/`;
}

async function runDiagnosis(args: readonly string[]): Promise<number> {
  const options = parseOptions(args, OPTIONS);
  if (!options.ok) return fail(`diagnose: ${options.error}`);
  const request = requestOf(options.value);
  if (!request.ok) return fail(`diagnose: ${request.error}`);
  const { flags } = options.value;
  const { project, files, baseline, sarifPath, includesPrivate } = request.value;
  const result = await diagnosisOf(request.value, flags.has("no-tests"));
  if (!result.ok) return fail(result.error);
  const diagnosis = result.value;
  const comparison = baseline && compare(baseline, diagnosis.findings);
  for (const text of diagnosis.notes) note(text);
  if (sarifPath !== undefined) {
    const hidesValues = mustHideValues(files, includesPrivate);
    const failures = diagnosis.failures.map((text) =>
      hidesValues ? `A run failed. ${VALUES_LEFT_OUT}` : text,
    );
    const sarif = sarifOf({ ...diagnosis, failures }, files, prefixOf(project), comparison);
    writeFileSync(sarifPath, `${JSON.stringify(sarif, null, 2)}\n`);
  }
  process.stdout.write(
    flags.has("json")
      ? `${JSON.stringify(jsonOf(diagnosis, comparison), null, 2)}\n`
      : reportText(project.name, diagnosis, { comparison, showsSpawns: flags.has("spawns") }),
  );
  return (comparison?.added.size ?? diagnosis.findings.length) + diagnosis.failures.length > 0 ? 1 : 0;
}

export const diagnoseCommand: CommandBody = {
  usage: USAGE,
  run: runDiagnosis,
};

// `--workload`: a script as the project's simulation module.

const SIMULATION = /^\s*use MABEAM\.Simulation\b/m;
const MODULES = /^defmodule [^\n]* do *\n[\s\S]*?^end\b/gm;

/** The script's statements keep their lines, and its modules follow them. */
function asSimulation(script: string, hasApplication: boolean): string {
  const statements = script.replace(MODULES, (module) => module.replace(/.+/g, ""));
  // Without children of its own, a simulation would start every server of a library.
  const children = hasApplication ? "" : "def children, do: []";
  const module = `defmodule MABEAM.Workload do def workload do ${statements}\nend\nuse MABEAM.Simulation\n${children}\nend\n`;
  return [module, ...(script.match(MODULES) ?? [])].join("\n");
}

/** It replaces a simulation script of the project. */
function withWorkload(files: readonly ProjectFile[], path: string): Result<ProjectFile[]> {
  const read = readText(path, PROJECT_LIMITS.bytes);
  if (!read.ok) return err(`--workload ${path}: ${read.error.replace(/ \(--no-limits.*/, "")}`);
  const script = read.value.replace(/\r\n?/g, "\n");
  if (script.trim() === "") return err(`--workload ${path}: the file is empty`);
  const others = files.filter(({ file, text }) => !(file.endsWith(".exs") && SIMULATION.test(text)));
  const hasApplication = others.some(
    ({ file, text }) => !file.startsWith("deps/") && /^\s*use Application\b/m.test(text),
  );
  const text = SIMULATION.test(script) ? script : asSimulation(script, hasApplication);
  return ok([...others, { file: "mabeam/workload.exs", text }]);
}

// A diagnosis as text: the metrics, the findings by kind, the servers, and what has changed since a baseline.

const SERVERS_SHOWN = 10;

const TITLES: Readonly<Record<FindingKind, string>> = {
  bottleneck: "Bottlenecks",
  unsupervised: "Unsupervised processes",
  "unused-backend": "Unused backends",
  leak: "Leaks in tests",
  sleep: "Sleeps in tests",
};

type Figures = Partial<Record<keyof Metrics, number | null>>;

const shareText = (share: number | null | undefined, detail: string): string =>
  share === null || share === undefined ? "none" : `${percentText(share)} (${detail})`;

const METRICS: readonly (readonly [title: string, text: (figures: Figures) => string])[] = [
  [
    "Supervision coverage",
    ({ supervisionCoverage, supervisedProcesses: inside, unsupervisedProcesses: outside }) =>
      shareText(
        supervisionCoverage,
        `${inside} of ${pluralize((inside ?? 0) + (outside ?? 0), "process", "processes")}`,
      ),
  ],
  ["Calls : casts, handled", ({ calls, casts }) => `${calls ?? "?"} : ${casts ?? "?"}`],
  ["Calls : casts, in the source", ({ callSites, castSites }) => `${callSites ?? "?"} : ${castSites ?? "?"}`],
  ["Leaks in tests", ({ leaks }) => `${leaks ?? "?"}`],
  ["Sleeps in tests", ({ sleeps }) => `${sleeps ?? "?"}`],
  [
    "Code that ran",
    ({ codeCoverage, linesRun, lines }) =>
      shareText(codeCoverage, `${linesRun} of ${pluralize(lines ?? 0, "line")}`),
  ],
  [
    "Tests that passed",
    ({ testsRun, testsNotPassed }) => `${(testsRun ?? 0) - (testsNotPassed ?? 0)} of ${testsRun ?? 0}`,
  ],
];

function head({ metrics, findings }: Diagnosis, comparison: Comparison | undefined): string[] {
  const sides = [...(comparison ? [comparison.before] : []), { metrics, findings }];
  return alignedLines([
    ...(comparison ? [["", "before", "after"]] : []),
    ...METRICS.map(([title, text]) => [title, ...sides.map((side) => text(side.metrics))]),
    ["Findings", ...sides.map((side) => String(side.findings.length))],
  ]);
}

function findingLines(finding: ReportedFinding, comparison: Comparison | undefined): string[] {
  const { file, line, kind, observed, message, remedy, journal, fingerprint } = finding;
  const age = comparison && (comparison.added.has(fingerprint) ? ", NEW" : ", in the baseline");
  return [
    `  ${file}:${line}  ${kind} (${observed ? "observed" : "read from the source"}${age ?? ""})`,
    `    ${message}`,
    `    remedy:  ${remedy}`,
    ...(journal === undefined ? [] : [`    journal: ${journal}`]),
  ];
}

function serverLines({ servers }: Diagnosis): string[] {
  const rows = servers.slice(0, SERVERS_SHOWN).map((one) => {
    const { calls, casts, callers, queueMax, waitMeanMs, waitTotalMs, blockingCalls, reads } = one;
    const figures = [calls, casts, callers, queueMax, waitMeanMs, waitTotalMs, blockingCalls, reads];
    const total = `${one.moduleTotal.calls} : ${one.moduleTotal.casts}`;
    return [one.name, ...figures.map(String), total, `${one.file}:${one.line}`];
  });
  const titles = [
    "calls",
    "casts",
    "callers",
    "max queue",
    "mean wait ms",
    "total wait ms",
    "blocking",
    "reads",
  ];
  return [
    ...alignedLines([["server", ...titles, "in all", "place"], ...rows]),
    `  A row is a module's worst or busiest process in one run. "in all" is the module's calls : casts in all runs.`,
    `  "blocking" counts the calls whose handler waited for 1 ms or more, and "reads" those that changed nothing.`,
  ];
}

function handlerLines({ handlers }: Diagnosis): string[] {
  const rows = handlers
    .filter(({ waits, reads }) => waits.length + reads.length > 0)
    .slice(0, SERVERS_SHOWN)
    .flatMap(({ server, file, clauses, waits, reads }) => {
      const places = waits.map((wait) => `${wait.call} at ${wait.file}:${wait.line}`);
      const lines = shortList(reads.map(String));
      return [
        `  ${server}: ${pluralize(clauses, "clause")} of handle_call/3`,
        waits.length > 0 && `    blocks in ${shortList(places)}`,
        reads.length > 0 && `    only reads its state, and could use a table, at ${file}:${lines}`,
      ];
    });
  return rows.filter((row) => row !== false);
}

function spawnLines({ spawns }: Diagnosis): string[] {
  return alignedLines(
    spawns.map(({ file, line, call, observed, isFinding, reason }) => [
      `${file}:${line}`,
      call,
      observed ? "observed" : "source",
      `${isFinding ? "finding" : "no finding"}: ${reason}`,
    ]),
  );
}

function outcome({ findings, failures }: Diagnosis, comparison: Comparison | undefined): string {
  const count = findings.length === 0 ? "No findings" : pluralize(findings.length, "finding");
  const change = comparison && `: ${comparison.added.size} new, ${comparison.fixed.length} fixed`;
  return `${count}${change ?? ""}.${failures.length > 0 ? " The diagnosis is incomplete, because a run failed." : ""}`;
}

function reportText(
  name: string,
  diagnosis: Diagnosis & { readonly findings: readonly ReportedFinding[] },
  { comparison, showsSpawns }: { readonly comparison: Comparison | undefined; readonly showsSpawns: boolean },
): string {
  const { findings, servers, failures } = diagnosis;
  const ofKind = (kind: FindingKind): string[] =>
    findings.filter((one) => one.kind === kind).flatMap((one) => findingLines(one, comparison));
  const sections: readonly (readonly [title: string, lines: readonly string[]])[] = [
    [`Diagnosis of ${name}`, head(diagnosis, comparison)],
    ["Failures", failures.map((text) => text.replace(/^/gm, "  "))],
    ...FINDING_KINDS.map((kind) => [TITLES[kind], ofKind(kind)] as const),
    ["Servers, by their callers' waiting time", servers.length === 0 ? [] : serverLines(diagnosis)],
    ["Call handlers, read from the source", handlerLines(diagnosis)],
    ["Spawns and task starts", showsSpawns ? spawnLines(diagnosis) : []],
    [
      "Fixed since the baseline",
      comparison?.fixed.map(({ file, line, kind, message }) => `  ${file}:${line}  ${kind}: ${message}`) ??
        [],
    ],
  ];
  const shown = sections.flatMap(([title, lines]) => (lines.length === 0 ? [] : [title, ...lines, ""]));
  return `${[...shown, outcome(diagnosis, comparison)].join("\n")}\n`;
}
