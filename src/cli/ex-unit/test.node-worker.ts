/** A Node worker thread that runs tests. It reads and compiles the project itself, since compiled code cannot be sent. */

import { assert } from "#beam/base/index.ts";
import type { TestSuite } from "#elixir/index.ts";
import { serveCalls } from "../thread.ts";
import { compileTargets } from "./run-tests.ts";
import { searchTest } from "./search.ts";
import { targetsOf } from "./targets.ts";
import type { Selection, TestWorker } from "./threads.ts";

let targets: ReturnType<typeof targetsOf> | undefined;
const suites = new Map<number, Promise<TestSuite>>();

async function compile({ paths, testOptions }: Selection, index: number): Promise<TestSuite> {
  targets ??= targetsOf(paths);
  const compiled = targets.ok
    ? await compileTargets(targets.value.slice(index, index + 1), testOptions)
    : targets;
  if (!compiled.ok) throw new Error(compiled.error);
  assert(compiled.value[0] !== undefined, "the files have changed");
  return compiled.value[0].suite;
}

function suiteOf(selection: Selection, index: number): Promise<TestSuite> {
  const suite = suites.get(index) ?? compile(selection, index);
  suites.set(index, suite);
  return suite;
}

const worker: TestWorker = {
  prepare: async (selection, target) => void (await suiteOf(selection, target)),
  async run(selection, { target, programId, number }, search) {
    const suite = await suiteOf(selection, target);
    assert(suite.project.program.id === programId, "the files have changed");
    return searchTest(suite, number, search);
  },
};

serveCalls(worker);
