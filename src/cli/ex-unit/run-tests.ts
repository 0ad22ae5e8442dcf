/** Compiles each target once, and runs its tests, and reports their results in order. */

import { join, relative } from "node:path";
import { userPath } from "#api/node/files.ts";
import { note } from "#api/node/subcommand.ts";
import { compileTests } from "#api/user-code/elixir/test-scenario.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import { warningText } from "#beam/world/console.ts";
import {
  CompileError,
  type ListedTest,
  loadElixir,
  TEST_BUDGET,
  type TestOptions,
  type TestSuite,
} from "#elixir/index.ts";
import { bundleOf, filesOfBundle } from "#elixir/project/bundle.ts";
import type { UserCode } from "#worker/user-code.ts";
import { type Evidence, Journals, NO_EVIDENCE } from "./journals.ts";
import type { Printer } from "./printer.ts";
import { countOf, type SuiteReport, type TestResult } from "./report.ts";
import { type Outcome, type Search, searchTest, type Verdict, verdictOf } from "./search.ts";
import { statusOf, type Target } from "./targets.ts";
import { runOnThreads, type TestJob, type ThreadOptions } from "./threads.ts";

export interface SuiteOptions
  extends Pick<ThreadOptions, "paths" | "testOptions" | "search" | "threads" | "compileMs"> {
  readonly maxFailures: number;
  /** Where the journal of the first failure goes. */
  readonly savePath: string | undefined;
  readonly includesPrivate: boolean;
  readonly printer: Printer;
}

const CAUSE_MAX = 200;

interface PendingTest {
  readonly job: TestJob;
  readonly report: (outcome: Outcome) => void;
}

type Place = Pick<TestResult, "title" | "type" | "file" | "line">;

interface Compiled {
  readonly target: Target;
  readonly code: UserCode;
  readonly suite: TestSuite;
}

/** A single file travels as it is, so that the editor shows its own line numbers, unless an attachment cannot have its name. */
function codeOf({ name, files }: Target): UserCode {
  const [only] = files;
  if (files.length === 1 && only !== undefined && /^\w[\w.-]{0,60}$/.test(only.file))
    return { fileName: only.file, text: only.text };
  return { fileName: `${name.replace(/\.exs?$/, "")}.exs`, text: bundleOf(files) };
}

/** All targets are compiled before any test runs, so that an error comes first. */
export async function compileTargets(
  targets: readonly Target[],
  options: TestOptions,
): Promise<Result<Compiled[]>> {
  const elixir = await loadElixir();
  try {
    return ok(
      targets.map((target) => {
        const code = codeOf(target);
        // The page reads the bundle, so the command does too.
        return {
          target,
          code,
          suite: compileTests(elixir, filesOfBundle(code.fileName, code.text), options),
        };
      }),
    );
  } catch (error) {
    if (error instanceof CompileError) return err(error.message);
    throw error;
  }
}

/** As the user would type it into a shell. */
function typed(path: string, suffix = ""): string {
  const near = relative(userPath("."), path) || ".";
  return shellWord(`${near.startsWith("..") ? path : near.replace(/^-/, "./-")}${suffix}`);
}

/** The helper can read the options, so a run repeats only with them. */
function optionWords({ include, exclude, startsApplication, erlFlags }: TestOptions): string[] {
  return [
    ...include.map((tag) => `--include ${shellWord(tag)}`),
    ...exclude.map((tag) => `--exclude ${shellWord(tag)}`),
    ...(startsApplication ? [] : ["--no-start"]),
    ...(erlFlags ? [`--erl ${shellWord(erlFlags)}`] : []),
  ];
}

function shellWord(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

const placeOf = ({ title, type, file, line }: Place): Place => ({ title, type, file, line });

/** A run that is no test's, such as loading. */
const soleOutcome = (verdict: Verdict, { firstSeed }: Search): Outcome => ({
  ...verdict,
  runs: 1,
  seed: firstSeed,
  wallMs: 0,
});

export class SuiteRun {
  private readonly options: SuiteOptions;
  private readonly journals: Journals;
  private readonly results: TestResult[] = [];
  private readonly plurals = new Map<string, string>();
  private readonly missingDependencies = new Set<string>();
  private readonly noted = new Set<string>();
  /** The report in its order. */
  private readonly entries: (PendingTest | (() => void))[] = [];
  private reported = 0;

  constructor(options: SuiteOptions) {
    this.options = options;
    this.journals = new Journals(options.savePath, options.includesPrivate);
  }

  async run(targets: readonly Compiled[]): Promise<SuiteReport> {
    const { options, entries, results, plurals } = this;
    const { search, printer } = options;
    for (const [index, compiled] of targets.entries()) this.plan(compiled, index);
    const jobs = entries.flatMap((entry) => (typeof entry === "function" ? [] : entry.job));
    printer.total = jobs.length;
    const runHere = ({ target, number }: TestJob): Outcome =>
      searchTest((targets[target] as Compiled).suite, number, search, () => printer.redraw());
    try {
      if (this.reportUpToNextJob())
        await runOnThreads(jobs, {
          ...options,
          runHere,
          onOutcome: (outcome) => {
            (entries[this.reported++] as PendingTest).report(outcome);
            printer.advance();
            return this.reportUpToNextJob();
          },
        });
    } finally {
      printer.clear();
    }
    return {
      results,
      plurals,
      missingDependencies: [...this.missingDependencies],
      notRun: entries.slice(this.reported).filter((entry) => "job" in entry).length,
    };
  }

  /** False once there are too many failures. */
  private reportUpToNextJob(): boolean {
    const { entries, results, options } = this;
    const mayGoOn = (): boolean => countOf(results, "failed") < options.maxFailures;
    for (let next = entries[this.reported]; typeof next === "function" && mayGoOn();) {
      next();
      next = entries[++this.reported];
    }
    return mayGoOn();
  }

  private plan(compiled: Compiled, index: number): void {
    const { suite, target } = compiled;
    const { testOptions, search, printer } = this.options;
    const later = (report: () => void): unknown => this.entries.push(report);
    if (suite.tests.length + suite.unsupportedModules.length === 0) return;
    const { notes, lints, warnings, missingDependencies } = suite.project;
    this.note(notes);
    for (const one of [...lints, ...warnings]) process.stderr.write(warningText(one));
    for (const name of missingDependencies) this.missingDependencies.add(name);
    const listing = suite.list(testOptions, search.firstSeed, search.budget);
    const { listed, loading } = listing;
    this.note(listing.notes);
    for (const [type, plural] of listing.plurals) this.plurals.set(type, plural);
    let first = 0;
    later(() => {
      first = this.results.length;
      const verdict = verdictOf({ ...listing, unsupported: loading.unsupported, output: loading.output });
      // What only follows from something unsupported has no entry, but it explains why no test ran.
      const isCut = verdict.status === "unsupported" && listing.failure !== undefined;
      const cause = isCut
        ? `No test of ${target.name} ran: ${listing.failure?.split("\n")[0]?.slice(0, CAUSE_MAX)}\n`
        : "";
      this.addOwn(compiled, `loading ${target.name}`, verdict, 0);
      printer.output(cause);
    });
    for (const { name, file, line, use } of suite.unsupportedModules) {
      const place = { title: `the tests of ${name}`, type: "test", file, line };
      const asTest: ListedTest = { ...place, status: "included", describeLine: 0 };
      const outcome = soleOutcome({ status: "unsupported", unsupported: [use], output: "" }, search);
      if (statusOf(asTest, [...listed, asTest], target) === "included")
        later(() => this.add(place, { ...outcome, runs: 0 }, [typed(join(target.folder, file))]));
    }
    for (const [position, test] of listed.entries()) {
      const status = statusOf(test, listed, target);
      const job = { target: index, programId: suite.project.program.id, number: position + 1 };
      if (status === "included")
        this.entries.push({ job, report: (outcome) => this.addTest(compiled, test, job.number, outcome) });
      else later(() => this.push({ ...placeOf(test), status, runs: 0, wallMs: 0 }));
    }
    if (listed.length > 0) later(() => this.afterSuite(compiled, this.results.slice(first)));
  }

  /** Each once, since the applications of an umbrella share most. */
  private note(texts: readonly string[]): void {
    for (const text of texts) if (this.noted.size < this.noted.add(text).size) note(text);
  }

  private afterSuite(compiled: Compiled, results: readonly TestResult[]): void {
    const { firstSeed, budget } = this.options.search;
    const [skipped, excluded] = [countOf(results, "skipped"), countOf(results, "excluded")];
    const failures = results.length - countOf(results, "passed") - skipped - excluded;
    const totals = { total: results.length, failures, skipped, excluded };
    this.addOwn(
      compiled,
      "ExUnit.after_suite",
      verdictOf(compiled.suite.afterSuite(totals, firstSeed, budget)),
    );
  }

  /** A run that is no test's gets an entry only if it did not pass. Its journal is that of the test `number`, if any. */
  private addOwn({ suite, code, target }: Compiled, title: string, verdict: Verdict, number?: number): void {
    const outcome = soleOutcome(verdict, this.options.search);
    this.options.printer.output(outcome.output);
    if (outcome.status === "passed") return;
    const hasJournal = outcome.status === "failed" && number !== undefined;
    const evidence = hasJournal ? this.journals.write(suite, code, number, outcome) : NO_EVIDENCE;
    const paths = target.choices.map(({ path }) => typed(path));
    this.add({ title, type: "test", file: target.name, line: 0 }, outcome, paths, evidence);
  }

  private addTest({ suite, code, target }: Compiled, test: Place, number: number, outcome: Outcome): void {
    const { status, isCrash, output } = outcome;
    this.options.printer.output(output);
    const paths = [
      typed(join(target.folder, test.file), `:${test.line}`),
      ...target.companions.map((path) => typed(path)),
    ];
    const hasJournal = status === "failed" && isCrash !== true;
    this.add(
      test,
      outcome,
      paths,
      hasJournal ? this.journals.write(suite, code, number, outcome) : NO_EVIDENCE,
    );
  }

  private add(
    test: Place,
    outcome: Outcome,
    paths: readonly string[],
    evidence: Evidence = NO_EVIDENCE,
  ): void {
    const { status, runs, seed, message, unsupported, stoppedAt, hasFewerSeeds, leaks, wallMs } = outcome;
    const { budget } = this.options.search;
    const raised = budget > TEST_BUDGET ? ` --budget ${budget}` : "";
    const reproduce = `mabeam test ${[...paths, ...optionWords(this.options.testOptions)].join(" ")} --seed ${seed}${raised}`;
    this.push({
      ...placeOf(test),
      status,
      runs,
      wallMs,
      ...(message !== undefined && { failure: { seed, message, ...evidence, reproduce } }),
      ...(unsupported !== undefined && { unsupported: { seed, calls: unsupported, reproduce } }),
      ...(status === "unfinished" && { unfinished: { seed, budget, ...stoppedAt } }),
      ...(hasFewerSeeds === true && { hasFewerSeeds }),
      ...(leaks !== undefined && { leaks }),
    });
  }

  private push(result: TestResult): void {
    this.results.push(result);
    this.options.printer.result(result);
  }
}
