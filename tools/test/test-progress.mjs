// A reporter for both vitest and Playwright. It writes how far a stage has come to the file that the runner watches
// (tools/test/test-runner.mjs).
import { writeFileSync } from "node:fs";

// biome-ignore lint/style/noDefaultExport: vitest and Playwright load a reporter's default export.
export default class ProgressReporter {
  #done = 0;
  #failed = 0;
  #total = "";

  /** @param {readonly unknown[]} files */
  onTestRunStart(files) {
    this.#total = `${files.length} files`;
  }

  /** @param {import("vitest/node").TestModule} file */
  onTestModuleEnd(file) {
    this.#count(file.ok());
  }

  /** @type {NonNullable<import("playwright/types/testReporter").Reporter["onBegin"]>} */
  onBegin = (_config, suite) => {
    this.#total = `${suite.allTests().length} tests`;
  };

  /** @param {import("playwright/types/testReporter").TestCase} test */
  onTestEnd(test) {
    const willBeRetried = !test.ok() && test.results.length <= test.retries;
    if (!willBeRetried) this.#count(test.ok());
  }

  /** @param {boolean} hasPassed */
  #count(hasPassed) {
    this.#done++;
    if (!hasPassed) this.#failed++;
    const file = process.env["TEST_PROGRESS_FILE"];
    const failures = this.#failed > 0 ? `, ${this.#failed} failed` : "";
    if (file !== undefined) writeFileSync(file, `${this.#done} of ${this.#total}${failures}`);
  }
}
