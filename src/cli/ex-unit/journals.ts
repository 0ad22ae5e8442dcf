/** Writes the journals of failures, each from a second run that logs its operations. */

import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Run } from "#analysis/run/run.ts";
import { attachText, readResources } from "#api/node/resources.ts";
import { messageOf, note } from "#api/node/subcommand.ts";
import { parametersOf, testScenario } from "#api/user-code/elixir/test-scenario.ts";
import { installScenario } from "#api/user-code/install.ts";
import { assert } from "#beam/base/index.ts";
import { type Journal, journalOf } from "#beam/world/journal.ts";
import { type LoggedOperation, OPERATION_EVENT, TEST_EVENTS, type TestSuite } from "#elixir/index.ts";
import { CODE_PARAMETER, type UserCode } from "#worker/user-code.ts";
import type { Failure } from "./report.ts";
import type { Outcome } from "./search.ts";

/**
 * Operations in a failure's interleaving, which are the last ones. Its journal shows more, on the Events page.
 *
 * @limit Elixir
 */
const OPERATIONS_SHOWN = 30;
/**
 * Size of all journals of one `mabeam test`, each of which holds the project. Further failures have no journal or
 * interleaving; their `reproduce` command gives both.
 *
 * @limit Elixir
 */
const BYTES_MAX = 10_000_000;

export type Evidence = Pick<Failure, "operations" | "earlierOperations" | "journal" | "hash">;

export const NO_EVIDENCE: Evidence = { operations: [], earlierOperations: 0 };

export class Journals {
  /** Where the first one goes. */
  private readonly savePath: string | undefined;
  private readonly includesPrivate: boolean;
  private count = 0;
  private bytes = 0;
  private folder: string | undefined = undefined;

  constructor(savePath: string | undefined, includesPrivate: boolean) {
    this.includesPrivate = includesPrivate;
    this.savePath = savePath;
  }

  /** A problem here is only a note, so that the failure itself is still reported. */
  write(suite: TestSuite, code: UserCode, number: number, outcome: Outcome): Evidence {
    if (this.bytes > BYTES_MAX) return NO_EVIDENCE;
    try {
      const { includesPrivate } = this;
      const { journal, operations } = failingRun(suite, code, number, { ...outcome, includesPrivate });
      const [path, text] = [this.nextPath(outcome.seed), `${JSON.stringify(journal, null, 2)}\n`];
      writeFileSync(path, text);
      this.bytes += text.length;
      if (journal.attachments === undefined) {
        note(`the project is too large for a journal, so ${path} lacks its code`);
        this.bytes += code.text.length;
      }
      return {
        operations: operations.slice(-OPERATIONS_SHOWN),
        earlierOperations: Math.max(0, operations.length - OPERATIONS_SHOWN),
        journal: path,
        hash: journal.hash,
      };
    } catch (error) {
      if (process.env["MABEAM_DEBUG"] !== undefined) throw error;
      note(`the next failure has no journal: ${messageOf(error)}`);
      return NO_EVIDENCE;
    }
  }

  private nextPath(seed: number): string {
    if (++this.count === 1 && this.savePath !== undefined) return this.savePath;
    this.folder ??= mkdtempSync(join(tmpdir(), "mabeam-test-"));
    return join(this.folder, `failure-${this.count}-seed-${seed}.json`);
  }
}

interface FailingRun {
  readonly journal: Journal;
  /** Of the test and its setup, oldest first. A very long test has only its first ones. */
  readonly operations: readonly LoggedOperation[];
}

/** Runs a failing seed again as a scenario, for its journal and the list of its shared operations. */
function failingRun(
  suite: TestSuite,
  code: UserCode,
  test: number,
  {
    seed,
    peers = 0,
    includesPrivate,
  }: Pick<Outcome, "seed" | "peers"> & { readonly includesPrivate: boolean },
): FailingRun {
  const reference = attachText(code.fileName, code.text);
  const scenario = installScenario(testScenario(suite, code.fileName), reference);
  const parameters = {
    test,
    peers,
    ...parametersOf(suite.options),
    [CODE_PARAMETER]: reference,
  };
  const run = new Run({
    scenario,
    seed,
    parameters,
    resources: readResources(scenario, parameters),
    isLean: true,
  });
  const operations: LoggedOperation[] = [];
  let hasEnded = false;
  run.onDomainEvent = ({ name, data }) => {
    if (name === TEST_EVENTS.started) operations.length = 0;
    if (name === OPERATION_EVENT) operations.push(data);
    hasEnded ||= name === TEST_EVENTS.finished;
  };
  while (!run.stopped && !hasEnded && run.world.step());
  assert(run.stopped, `seed ${seed} did not fail again when its operations were logged`);
  return { journal: journalOf(run.world, includesPrivate), operations };
}
