/** The scenario in which the first node runs a user's ExUnit tests under the schedule of the run's seed. */

import { recordCluster } from "#analysis/cluster/connection-history.ts";
import type { Node } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import type { EventMessages } from "#beam/world/messages.ts";
import type { ParameterSpec, Parameters, Scenario } from "#beam/world/scenario.ts";
import {
  DEADLOCK,
  describeUnsupported,
  type Elixir,
  failureIn,
  NAME_TABLES,
  NAMED_EVENT,
  OPERATION_EVENT,
  PEERS_MAX,
  TEST_EVENTS,
  TEST_NODE,
  type TestOptions,
  TestSuite,
  testCluster,
  UNSUPPORTED_EVENT,
} from "#elixir/index.ts";
import type { ProjectFile } from "#elixir/project/bundle.ts";
import { TESTS_SCENARIO } from "#worker/user-code.ts";
import { defineScenario } from "../../define-scenario.ts";
import { CodeError } from "../code-error.ts";
import { CONNECTION_MESSAGES } from "./application-views.ts";
import { codeReadOf } from "./code-read.ts";

/** A world cannot grow, so a run that does not say how many nodes its tests start has room for this many. */
const PEERS = 8;

const MESSAGES: EventMessages = {
  ...CONNECTION_MESSAGES,
  [NAMED_EVENT]: { operator: "{node} runs as {name}.", importance: 2 },
  [OPERATION_EVENT]: { operator: "{process}: {operation}[ at {place}]", importance: 2 },
  [TEST_EVENTS.loaded]: "The application has started, and the test helper has run.",
  [TEST_EVENTS.started]: "The tests of {title} begin.",
  [TEST_EVENTS.passed]: { operator: "Passed: {title}.", importance: 3 },
  [TEST_EVENTS.failed]: { operator: "Failed: {title}.", importance: 3 },
  [TEST_EVENTS.finished]: "All tests have run. Another seed gives another schedule.",
};

/** The page shows a violation without line breaks. */
function inOneLine(title: string | undefined, report: string): string {
  const text = `${title ?? ""}\n${report.replace(/^stacktrace:\n/m, "at ")}`.trim();
  return text.replace(/\s*\n\s*/g, "; ").replace(/ +/g, " ");
}

const isIdle = (node: Node): boolean => !node.paused && node.nextTimeUs() === Number.POSITIVE_INFINITY;

/** `uncompiled` says why a module of tests is missing, if one is. */
const testsPass = (uncompiled: string | undefined): Checker => ({
  id: "tests_pass",
  title: "Every ExUnit test passes",
  source: "ExUnit",
  create({ emitted, nodes, distribution }) {
    const seen = new Cell(emitted?.count ?? 0);
    const hasFinished = new Cell(false);
    const hasLoaded = new Cell(false);
    // What loading has reached is told at the end, so that the tests still run.
    const unsupported = new Cell<string | undefined>(undefined);
    return watch({
      memory: [seen, hasFinished, hasLoaded, unsupported],
      whyIdle: () => (hasFinished.value ? undefined : "the tests have not finished"),
      look(node, compared) {
        const events = emitted?.since(seen.value) ?? [];
        seen.value += events.length;
        for (const { name, data } of events) {
          const failure = failureIn(name, data);
          if (failure !== undefined || name === TEST_EVENTS.passed) compared();
          if (failure !== undefined && !hasLoaded.value && unsupported.value) return unsupported.value;
          if (failure !== undefined)
            return inOneLine(name === TEST_EVENTS.failed ? data.title : undefined, failure);
          if (name === UNSUPPORTED_EVENT && hasLoaded.value) return describeUnsupported(data);
          if (name === UNSUPPORTED_EVENT) unsupported.value ??= describeUnsupported(data);
          if (name === TEST_EVENTS.loaded) hasLoaded.value = true;
          if (name === TEST_EVENTS.finished) hasFinished.value = true;
          if (hasFinished.value && (uncompiled ?? unsupported.value)) return uncompiled ?? unsupported.value;
        }
        const isStuck = node.up && nodes[0]?.up && distribution?.isSettled !== false && nodes.every(isIdle);
        return isStuck && !hasFinished.value ? DEADLOCK.trim() : undefined;
      },
    });
  },
});

const OPTION_PARAMETERS: readonly ParameterSpec[] = [
  { name: "include", title: "Included tags", initial: "" },
  { name: "exclude", title: "Excluded tags", initial: "" },
  { name: "start", title: "Start the application", initial: true },
  { name: "erl", title: "Flags of erl", initial: "" },
].map((spec) => ({ ...spec, group: "Options of mix test" }));

/** The parameters with which a journal repeats these options. */
export function parametersOf({
  include,
  exclude,
  startsApplication,
  erlFlags = "",
}: TestOptions): Parameters {
  return { include: include.join(), exclude: exclude.join(), start: startsApplication, erl: erlFlags };
}

function optionsIn({ include, exclude, start, erl = "" }: Parameters): TestOptions {
  const tags = (text: unknown): string[] => (text ? String(text).split(",") : []);
  return {
    include: tags(include),
    exclude: tags(exclude),
    startsApplication: start !== false,
    erlFlags: String(erl),
  };
}

/** Throws a `CompileError`. */
export function compileTests(
  elixir: Elixir,
  files: readonly ProjectFile[],
  options?: TestOptions,
): TestSuite {
  return new TestSuite(elixir.compileProject(files, { environment: "test" }), files, options);
}

export function testScenario(suite: TestSuite, fileName: string): Scenario {
  const [uncompiled] = suite.unsupportedModules.map(({ use }) => describeUnsupported(use));
  if (suite.tests.length === 0)
    throw new CodeError(fileName, undefined, uncompiled ?? "there is no ExUnit test");
  const { notes, warnings } = suite.project;
  const room = suite.mayStartNodes ? PEERS : 0;
  return {
    ...defineScenario({ id: TESTS_SCENARIO, title: fileName, children: [] }),
    ...TEST_NODE,
    ...codeReadOf(suite.project, fileName),
    summary:
      "ExUnit tests under a seeded schedule. Each seed gives another order of sends, table and name operations.",
    parameters: [
      {
        name: "test",
        title: "Number of the test (0 for all)",
        initial: 0,
        min: 0,
        max: suite.tests.length,
        isWhole: true,
      },
      ...OPTION_PARAMETERS,
      {
        name: "peers",
        title: "Nodes that the tests may start",
        initial: room,
        survivesReset: true,
        min: 0,
        max: PEERS_MAX,
        isWhole: true,
      },
    ],
    withParameters: ({ peers = room }) => testCluster(Number(peers)),
    checkers: [testsPass(uncompiled)],
    nameTables: NAME_TABLES,
    ...(room > 0 && { measure: recordCluster }),
    messages: { en: MESSAGES },
    code: () => [...suite.loggingCodeOf().values()],
    boot: (node, { test = 0, ...others }, seed = 0) =>
      node > 0 ? suite.bootPeer() : suite.boot(Number(test), seed, optionsIn(others)),
    warnings: () => [...notes, ...warnings.map(({ file, line, message }) => `${file}:${line}: ${message}`)],
  };
}
