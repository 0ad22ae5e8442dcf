/** What `mabeam test` prints while it runs: the tests' output, failures and progress. */

import { startLine } from "#api/node/progress.ts";
import { pluralize } from "#beam/base/index.ts";
import { failureText, type TestResult } from "./report.ts";

const MARKS = { passed: ".", skipped: "*", excluded: "", failed: "", unsupported: "?", unfinished: "?" };
/** In a pipe, the count of the tests is printed after each so many. */
const TESTS_PER_LINE = 100;

const FILES_WORTH_A_NOTE = 20;

export class Printer {
  /** The number of tests that are to run. */
  total = 0;
  private done = 0;
  private failures = 0;
  private readonly isJson: boolean;
  /** A live line takes the place of the dots. */
  private readonly isLive: boolean;
  private readonly line = startLine();

  constructor(isJson: boolean) {
    this.isJson = isJson;
    this.isLive = process.stderr.isTTY === true && (isJson || process.stdout.isTTY === true);
  }

  compiling(files: number): void {
    if (this.isLive && files >= FILES_WORTH_A_NOTE) process.stderr.write(`Compiling ${files} files\n`);
  }

  /** Left out under `--json`. */
  text(text: string): void {
    if (!this.isJson) this.output(text);
  }

  /** What the user's code has printed. */
  output(text: string): void {
    if (text === "") return;
    this.clear();
    // The live line would erase a line that has not ended.
    const end = this.isLive && !text.endsWith("\n") ? "\n" : "";
    (this.isJson ? process.stderr : process.stdout).write(text + end);
  }

  result(result: TestResult): void {
    if (result.failure !== undefined) this.text(failureText(result, result.failure, ++this.failures));
    if (!this.isLive) this.text(MARKS[result.status]);
  }

  /** After each of the `total`. */
  advance(): void {
    this.done++;
    if (!this.isLive && this.done % TESTS_PER_LINE === 0) this.output(` ${this.count()}\n`);
    this.redraw();
  }

  redraw(): void {
    if (this.isLive) this.line.draw(() => `${this.count()}, ${this.failures} failed`);
  }

  clear(): void {
    this.line.clear();
  }

  private count(): string {
    return `${this.done} of ${pluralize(this.total, "test")}`;
  }
}
