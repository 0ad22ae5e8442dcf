// @module-tag slow

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { Node, restoreSnapshot, takeSnapshot } from "#beam/kernel/index.ts";
import {
  failureIn,
  type LoggedOperation,
  loadElixir,
  OPERATION_EVENT,
  TEST_NODE,
  TestSuite,
} from "../index.ts";

const elixir = await loadElixir();

function suiteOf(name: string): TestSuite {
  const files = [{ file: name, text: readFileSync(`src/elixir/ex-unit/fixtures/${name}`, "utf8") }];
  return new TestSuite(elixir.compileProject(files, { environment: "test" }), files);
}

const failingSeed = (suite: TestSuite, number: number, seeds: number): number | undefined =>
  Array.from({ length: seeds }, (_, index) => index + 1).find(
    (seed) => suite.run(number, seed).failure !== undefined,
  );

const suites = ["timeout-tie", "timer-pace", "down-order", "signal-order", "like-mix"].map((name) =>
  suiteOf(`${name}_test.exs`),
);
const tests = suites.flatMap((suite) =>
  suite
    .list({ include: [], exclude: [] }, 1)
    .listed.map(({ title }, index) => [title, suite, index + 1] as const),
);

it.each(tests.filter(([title]) => title.includes("buggy")))(
  "%s fails within 100 seeds, also with a restore at every step",
  (_, suite, number) => {
    const seed = failingSeed(suite, number, 100) as number;
    expect(seed).toBeDefined();
    const node = new Node({ index: 0, seed, code: suite.loggingCodeOf(), ...TEST_NODE });
    let failure: string | undefined;
    const operations: string[] = [];
    node.onEmit = (event, data) => {
      failure ??= failureIn(event, data);
      if (event === OPERATION_EVENT) operations.push((data as LoggedOperation).operation);
    };
    node.boot(suite.boot(number, seed), 0);
    while (failure === undefined && node.step()) restoreSnapshot(node, takeSnapshot(node));
    expect(failure).toBe(suite.run(number, seed).failure);
    const isAboutTimers = suite === suites[0];
    expect(operations.some((text) => /the (DOWN|EXIT) of #PID.* is late/.test(text))).toBe(!isAboutTimers);
  },
);

it.each(tests.filter(([title]) => !title.includes("buggy")))("%s passes", (_, suite, number) => {
  const seed = failingSeed(suite, number, 40);
  expect(seed && suite.run(number, seed).failure).toBeUndefined();
});
