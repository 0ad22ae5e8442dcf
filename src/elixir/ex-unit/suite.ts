/** The ExUnit tests of a compiled project. Each run has a node of its own, so a test and a seed are enough to repeat it. */

import { type Code, type Mfa, Node, type Term } from "../../engine/kernel/index.ts";
import { type ListedTest, TEST_EVENTS, type TestNews } from "../natives/ex-unit.ts";
import { HALT_EVENT } from "../natives/processes.ts";
import type { CompiledProject } from "../project/compile-project.ts";
import { externalFun } from "../runtime/closures.ts";
import { atCompileTime, callNow } from "../runtime/execution.ts";
import { activate } from "../runtime/modules.ts";
import { OUTPUT_EVENT } from "../runtime/output.ts";
import { spawnable } from "../runtime/processes.ts";
import { createOperationLog } from "../scheduling/operation-log.ts";
import { operationsOn } from "../scheduling/policies.ts";
import { createScheduledCode } from "../scheduling/scheduled-code.ts";
import type { SourceFile } from "../syntax/read-source.ts";
import { stringOf, textOf } from "../terms/binaries.ts";
import type { Binary, Tuple } from "../terms/kinds.ts";
import { itemsOf, listOf } from "../terms/lists.ts";

/** A scenario with these runs the same schedules as `TestSuite.run`. */
export const TEST_NODE = { schedulers: 8, handlerCostUs: 0 } as const;

export const DEADLOCK = "** (deadlock) the test waits for a message that no process will send\n";

/** Each is `tag` or `tag:value`, as for `mix test`. */
export interface Filters {
  readonly include: readonly string[];
  readonly exclude: readonly string[];
}

export interface TestRun {
  /** ExUnit's report, unless the run has passed. */
  readonly failure: string | undefined;
  /** Whether another seed can give another run: the test has made a shared operation or drawn a random number. */
  readonly dependsOnSeed: boolean;
  /** What was printed after loading, or when listing, while loading. */
  readonly output: string;
  readonly listed: readonly ListedTest[];
}

/** The report of a failure, if the event is one. */
export function failureIn(event: string, data: Term): string | undefined {
  if (event === HALT_EVENT && data !== 0) return `** (halt) System.halt(${String(data)}) was called\n`;
  return event === TEST_EVENTS.failed ? (data as TestNews).report : undefined;
}

function filterOf(text: string): Term {
  const colon = text.indexOf(":");
  return colon < 0 ? text : [text.slice(0, colon), stringOf(text.slice(colon + 1))];
}

function testsOf({ program }: CompiledProject): readonly Term[] {
  const before = activate(program);
  try {
    return itemsOf(atCompileTime(() => callNow(externalFun("elixir_test", "tests", 0), []))) ?? [];
  } finally {
    activate(before);
  }
}

export class TestSuite {
  readonly project: CompiledProject;
  /** Its runs also tell their shared operations, which takes longer. */
  readonly loggingCode: Code;
  /** As the runner takes them. */
  readonly tests: readonly Term[];
  private readonly code: Code;
  private readonly sources: readonly SourceFile[];

  constructor(project: CompiledProject, sources: readonly SourceFile[]) {
    this.project = project;
    this.sources = sources;
    this.tests = testsOf(project);
    this.code = createScheduledCode(project.program);
    this.loggingCode = createScheduledCode(project.program, createOperationLog(sources));
  }

  loggingCodeOf(edition: number): Code {
    return createScheduledCode(this.project.program, createOperationLog(this.sources), edition);
  }

  /** `number` counts from 1, in the order of `list`. With 0 the node runs all tests in turn. */
  boot(number: number): Mfa {
    return this.main(number === 0 ? ["all", listOf(this.tests)] : ["one", this.tests[number - 1]]);
  }

  /** It starts the application and runs test_helper.exs, which may exclude tests. */
  list({ include, exclude }: Filters, seed: number): TestRun {
    const filters = Object.entries({ include, exclude }).map(([key, all]) => [
      key,
      listOf(all.map(filterOf)),
    ]);
    return this.runNode(this.main(["list", listOf(this.tests), listOf(filters)]), seed);
  }

  run(number: number, seed: number): TestRun {
    return this.runNode(this.boot(number), seed);
  }

  private main(choice: Tuple): Mfa {
    const { main, applications } = this.project;
    return spawnable(externalFun("elixir_test", "main", 3), [main, listOf(applications), choice]);
  }

  private runNode(main: Mfa, seed: number): TestRun {
    const node = new Node({ index: 0, seed, code: this.code, traceCapacity: 128, ...TEST_NODE });
    node.trace.recording = false;
    const listed: ListedTest[] = [];
    let failure: string | undefined;
    let [output, isOver, operationsBefore] = ["", false, 0];
    node.onEmit = (event, data) => {
      failure ??= failureIn(event, data);
      isOver ||= failure !== undefined || event === TEST_EVENTS.finished;
      if (event === TEST_EVENTS.started) [output, operationsBefore] = ["", operationsOn(node)];
      if (event === TEST_EVENTS.listed) listed.push(data as ListedTest);
      if (event === OUTPUT_EVENT) output += textOf((data as Tuple)[1] as Binary);
    };
    node.boot(main, 0);
    while (!isOver && node.step());
    const hasDrawn = node.streams.snapshot().some(([name]) => name.endsWith("/elixir"));
    const dependsOnSeed = hasDrawn || operationsOn(node) > operationsBefore;
    return { failure: isOver ? failure : DEADLOCK, dependsOnSeed, output, listed };
  }
}
