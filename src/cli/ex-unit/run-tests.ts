/** Compiles each target once, and runs each of its tests under one seed after another until one fails. */

import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import {
  CompileError,
  type Filters,
  type ListedTest,
  loadElixir,
  type TestSuite,
} from "../../elixir/index.ts";
import { bundleOf, filesOfBundle } from "../../elixir/project/bundle.ts";
import { err, ok, type Result } from "../../engine/base/index.ts";
import { userPath } from "../../host/node/files.ts";
import { note } from "../../host/node/subcommand.ts";
import type { UserCode } from "../../host/user-code.ts";
import { compileTests } from "../../user-code/elixir/test-scenario.ts";
import { failingRun } from "./failing-run.ts";
import type { Failure, TestResult } from "./report.ts";
import { statusOf, type Target } from "./targets.ts";

const OPERATIONS_SHOWN = 30;

export interface Search {
  readonly firstSeed: number;
  readonly seeds: number;
  readonly filters: Filters;
  /** Where the journal of the first failure goes. */
  readonly savePath: string | undefined;
  /** `output` is what the test printed under its failing seed, or else under its first. */
  readonly onResult: (result: TestResult, output: string) => void;
  readonly onOutput: (output: string) => void;
}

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
export async function compileTargets(targets: readonly Target[]): Promise<Result<Compiled[]>> {
  const elixir = await loadElixir();
  try {
    return ok(
      targets.map((target) => {
        const code = codeOf(target);
        // The page reads the bundle, so the command does too.
        return { target, code, suite: compileTests(elixir, filesOfBundle(code.fileName, code.text)) };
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
  const word = `${near.startsWith("..") ? path : near.replace(/^-/, "./-")}${suffix}`;
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

export class TestSearch {
  private readonly search: Search;
  private journals = 0;
  private journalFolder: string | undefined = undefined;

  constructor(search: Search) {
    this.search = search;
  }

  run(compiled: Compiled): void {
    const { suite, target } = compiled;
    const { firstSeed, filters, onResult, onOutput } = this.search;
    if (suite.tests.length === 0) return;
    for (const text of suite.project.notes) note(text);
    for (const { file, line, message } of suite.project.warnings)
      process.stderr.write(`warning: ${message}\n  ${file}:${line}\n`);
    const { listed, failure, output } = suite.list(filters, firstSeed);
    onOutput(output);
    if (failure !== undefined) {
      const paths = target.choices.map(({ path }) => typed(path));
      const details = this.failureOf(compiled, { number: 0, seed: firstSeed, message: failure, paths });
      const place = { type: "test", file: target.name, line: 0 };
      onResult(
        { title: `loading ${target.name}`, ...place, status: "failed", runs: 1, failure: details },
        "",
      );
    }
    for (const [index, test] of listed.entries()) {
      const status = statusOf(test, listed, target);
      const { title, type, file, line } = test;
      if (status === "included") this.runTest(compiled, test, index + 1);
      else onResult({ title, type, file, line, status, runs: 0 }, "");
    }
  }

  private runTest(compiled: Compiled, { title, type, file, line }: ListedTest, number: number): void {
    const { suite, target } = compiled;
    const { firstSeed, seeds, onResult } = this.search;
    const first = suite.run(number, firstSeed);
    let [last, runs] = [first, 1];
    while (last.failure === undefined && first.dependsOnSeed && runs < seeds)
      last = suite.run(number, firstSeed + runs++);
    if (last.failure === undefined) {
      onResult({ title, type, file, line, status: "passed", runs }, first.output);
      return;
    }
    const paths = [
      typed(join(target.folder, file), `:${line}`),
      ...target.companions.map((path) => typed(path)),
    ];
    const failure = this.failureOf(compiled, {
      number,
      seed: firstSeed + runs - 1,
      message: last.failure,
      paths,
    });
    onResult({ title, type, file, line, status: "failed", runs, failure }, last.output);
  }

  private failureOf(
    { suite, code }: Compiled,
    {
      number,
      seed,
      message,
      paths,
    }: { number: number; seed: number; message: string; paths: readonly string[] },
  ): Failure {
    const { journal, operations } = failingRun(suite, code, number, seed);
    const path = this.nextJournalPath(seed);
    writeFileSync(path, `${JSON.stringify(journal, null, 2)}\n`);
    if (journal.attachments === undefined)
      note(`the project is too large for a journal, so ${path} lacks its code`);
    return {
      seed,
      message,
      operations: operations.slice(-OPERATIONS_SHOWN),
      earlierOperations: Math.max(0, operations.length - OPERATIONS_SHOWN),
      reproduce: `mabeam test ${paths.join(" ")} --seed ${seed}`,
      journal: path,
      hash: journal.hash,
    };
  }

  private nextJournalPath(seed: number): string {
    const { savePath } = this.search;
    if (++this.journals === 1 && savePath !== undefined) return savePath;
    this.journalFolder ??= mkdtempSync(join(tmpdir(), "mabeam-test-"));
    return join(this.journalFolder, `failure-${this.journals}-seed-${seed}.json`);
  }
}
