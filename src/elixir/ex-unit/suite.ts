/**
 * The ExUnit tests of a compiled project. Each run has a world of its own, so a test and a seed are enough to repeat it.
 *
 * Invariant: loading (the application's start and test_helper.exs) depends only on the seed. A run from the snapshot after it
 * therefore has the same schedule as one that boots, which is what a journal does.
 */

/**
 * Under `mabeam test`, the application starts once for each seed, and each test runs alone on a copy of that node. The
 * node has {@value TEST_NODE.schedulers} schedulers, and the dashboard calls it n1. A test that makes no shared operation,
 * draws no random number and does not read ExUnit's seed runs only once.
 *
 * @difference ExUnit
 */

import type { Code, Mfa, Node, Term } from "#beam/kernel/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { World } from "#beam/world/world.ts";
import type { WorldSnapshot } from "#beam/world/world-snapshot.ts";
import { LOOPBACK, Localhost } from "../distribution/localhost.ts";
import { nodeAt } from "../distribution/stream.ts";
import { type ListedTest, SEED_STREAM, TEST_EVENTS, type TestConfiguration } from "../natives/ex-unit.ts";
import type { CompiledProject } from "../project/compile-project.ts";
import { isTestFile } from "../project/files.ts";
import { externalFun } from "../runtime/closures.ts";
import { NODE_STORE } from "../runtime/dictionary.ts";
import { atCompileTime, callNow } from "../runtime/execution.ts";
import { activate } from "../runtime/modules.ts";
import { spawnable } from "../runtime/processes.ts";
import type { UnsupportedUse } from "../runtime/unsupported.ts";
import { createOperationLog } from "../scheduling/operation-log.ts";
import { operationsOn } from "../scheduling/policies.ts";
import { createScheduledCode } from "../scheduling/scheduled-code.ts";
import type { SourceFile } from "../syntax/read-source.ts";
import { stringOf } from "../terms/binaries.ts";
import { moduleText, type Tuple } from "../terms/kinds.ts";
import { itemsOf, listOf } from "../terms/lists.ts";
import { drive, type Phase, TEST_BUDGET, type TestObserver } from "./drive.ts";

/** A scenario with these runs the same schedules as `TestSuite.run`. */
export const TEST_NODE = { schedulers: 8, handlerCostUs: 0 } as const;

/**
 * Nodes with different names that a test and its helper may start.
 *
 * @limit Elixir
 */
export const PEERS_MAX = 64;

/** The part of a scenario that lets its tests start so many nodes. */
export function testCluster(peers: number): Pick<Scenario, "nodes" | "link" | "distribution"> {
  return { nodes: 1 + peers, link: LOOPBACK, distribution: (world) => new Localhost(world) };
}

const peersIn = ({ distribution }: World): number => (distribution as Localhost).peers;

/** The setting from which `:elixir_suite` reads its task after loading. */
const TASK = "ex_unit_task";
/** Further seeds load again for each run. */
const SNAPSHOTS_MAX = 256;

/** Each is `tag` or `tag:value`, as for `mix test`. */
interface Filters {
  readonly include: readonly string[];
  readonly exclude: readonly string[];
}

/** The options of `mix test` that the helper and the tests can notice. */
export interface TestOptions extends Filters {
  readonly startsApplication: boolean;
  /** Flags of `erl` for every node. */
  readonly erlFlags?: string;
}

const NO_OPTIONS: TestOptions = { include: [], exclude: [], startsApplication: true };

export interface RunOptions {
  /** In steps, for loading and for the test, each. */
  readonly budget?: number;
  /** Gets the test's node as it is after loading. It is called again if the run starts over in a larger world. */
  readonly observe?: (node: Node, world: World) => TestObserver;
}

/** If loading did not end well, the fields of `Phase` are those of `loading`. */
export interface TestRun extends Phase {
  readonly loading: Phase;
  /** Whether another seed can give another run: the test has made a shared operation, drawn a random number or read the seed. */
  readonly dependsOnSeed: boolean;
  /** How many nodes the helper and the test have started. */
  readonly peers: number;
}

export type Listing = TestRun & TestConfiguration & { readonly listed: readonly ListedTest[] };

/** What the callbacks of `ExUnit.after_suite/1` get. */
export type Totals = Readonly<Record<"total" | "failures" | "excluded" | "skipped", number>>;

/** A module of a test file that has no tests here, because its body has reached something unsupported. */
export interface UnsupportedModule {
  readonly name: string;
  readonly file: string;
  readonly line: number;
  readonly use: UnsupportedUse;
}

function filterOf(text: string): Term {
  const colon = text.indexOf(":");
  return colon < 0 ? text : [text.slice(0, colon), stringOf(text.slice(colon + 1))];
}

const filtersTerm = ({ include, exclude }: Filters): Term =>
  listOf(Object.entries({ include, exclude }).map(([key, all]) => [key, listOf(all.map(filterOf))]));

function testsOf({ program }: CompiledProject): readonly Term[] {
  const before = activate(program);
  try {
    return itemsOf(atCompileTime(() => callNow(externalFun("elixir_test", "tests", 0), []))) ?? [];
  } finally {
    activate(before);
  }
}

function unsupportedIn({ program }: CompiledProject, sources: readonly SourceFile[]): UnsupportedModule[] {
  return [...program.modules.values()].flatMap(({ name, file = "", line = 0, unsupported }) => {
    if (unsupported === undefined || !sources.some((one) => one.file === file && isTestFile(one))) return [];
    const use = { what: unsupported.message, file: unsupported.file, line: unsupported.line };
    return [{ name: moduleText(name), file, line, use }];
  });
}

const streamOf = (node: Node, purpose: string): string | undefined =>
  node.streams
    .snapshot()
    .find(([name]) => name.endsWith(`/${purpose}`))?.[1]
    .join();

const hasLoaded = ({ failure, isOverBudget }: Phase): boolean => failure === undefined && !isOverBudget;

function setTask(node: Node, task: Tuple): void {
  node.tables.get(NODE_STORE)?.put(TASK, [TASK, task]);
}

function performTask(world: World, loading: Phase, budget: number, observer?: TestObserver): TestRun {
  const node = nodeAt(world, 0);
  const seedReads = streamOf(node, SEED_STREAM);
  let operationsBefore = operationsOn(node);
  const onEmit = (event: string, data: Term): void => {
    if (event === TEST_EVENTS.started) operationsBefore = operationsOn(node);
    observer?.onEmit?.(event, data);
  };
  const phase = drive(world, "task", budget, { onEmit, afterStep: () => observer?.afterStep?.() });
  const hasDrawn = streamOf(node, "elixir") !== undefined || streamOf(node, SEED_STREAM) !== seedReads;
  return {
    ...phase,
    loading,
    peers: peersIn(world),
    dependsOnSeed: hasDrawn || operationsOn(node) > operationsBefore,
  };
}

export class TestSuite {
  readonly project: CompiledProject;
  /** As the runner takes them. */
  readonly tests: readonly Term[];
  readonly unsupportedModules: readonly UnsupportedModule[];
  readonly code: Code;
  readonly options: TestOptions;
  private readonly sources: readonly SourceFile[];
  /** By seed, budget and size of the world. */
  private readonly starts = new Map<string, readonly [Phase, WorldSnapshot]>();
  /** Room for peers that was enough for loading, and for each test that needs more. It only saves time. */
  private loadingRoom = 0;
  private readonly rooms = new Map<Term, number>();

  constructor(project: CompiledProject, sources: readonly SourceFile[], options = NO_OPTIONS) {
    this.options = options;
    this.project = project;
    this.sources = sources;
    this.tests = testsOf(project);
    this.unsupportedModules = unsupportedIn(project, sources);
    this.code = createScheduledCode(project.program);
  }

  /** A guess from the text, for a world that needs its size before any test has run. */
  get mayStartNodes(): boolean {
    const { ownFiles, program } = this.project;
    // A journal lacks the files that were not compiled.
    const compiled = new Set([...ownFiles, ...[...program.modules.values()].map(({ file }) => file)]);
    return this.sources.some(
      ({ file, text }) => compiled.has(file) && /:(peer|slave)(\.|, :)start/.test(text),
    );
  }

  /** Its runs also tell their shared operations, which takes longer. */
  loggingCodeOf(showsTerms = true): Code {
    return createScheduledCode(this.project.program, createOperationLog(this.sources, showsTerms));
  }

  /** `number` counts from 1, in the order of `list`. With 0 the node runs all tests in turn. */
  boot(number: number, seed: number, options = this.options): Mfa {
    return this.main(this.taskOf(number), seed, options);
  }

  /** The first process of a node that a test starts. */
  bootPeer(): Mfa {
    return spawnable(externalFun("elixir_peer", "boot", 1), [this.project.specifications]);
  }

  /** It starts the application and runs test_helper.exs, which may exclude tests. */
  list(filters: Filters, seed: number, budget = TEST_BUDGET): Listing {
    const listed: ListedTest[] = [];
    let configuration: TestConfiguration = { notes: [], plurals: [] };
    const onEmit = (event: string, data: Term): void => {
      if (event === TEST_EVENTS.listed) listed.push(data as ListedTest);
      if (event === TEST_EVENTS.configured) configuration = data as TestConfiguration;
    };
    const task = ["list", listOf(this.tests), filtersTerm(filters)];
    const run = this.perform(task, seed, { budget, observe: () => ({ onEmit }) });
    return { ...run, ...configuration, listed };
  }

  run(number: number, seed: number, options: RunOptions = {}): TestRun {
    return this.perform(this.taskOf(number), seed, options);
  }

  /** On a node that has run no test. */
  afterSuite(totals: Totals, seed: number, budget: number): TestRun {
    return this.perform(["after_suite", totals], seed, { budget });
  }

  /** Chooses the test of a node that has just loaded. */
  assign(node: Node, number: number): void {
    setTask(node, this.taskOf(number));
  }

  private taskOf(number: number): Tuple {
    return number === 0 ? ["all", listOf(this.tests)] : ["one", this.tests[number - 1]];
  }

  private main(task: Term, seed: number, options = this.options): Mfa {
    const { main, applications, startsForTests, bodyEnvironment } = this.project;
    const args = [main, listOf(startsForTests && options.startsApplication ? applications : []), seed, task];
    const extras = [filtersTerm(options), listOf(bodyEnvironment), stringOf(options.erlFlags ?? "")];
    return spawnable(externalFun("elixir_suite", "main", 5), [...args, extras]);
  }

  private createWorld(seed: number, room: number): World {
    const scenario: Scenario = {
      ...{ id: "", title: "", summary: "", defaultSpeed: 1, parameters: [], resources: [], checkers: [] },
      ...TEST_NODE,
      ...testCluster(room),
      code: () => [...this.code.values()],
      boot: (node) => (node === 0 ? this.main(null, seed) : this.bootPeer()),
    };
    return new World({ scenario, seed, parameters: {}, resources: {}, isLean: true });
  }

  /** Every run begins at a snapshot, also the first, so that its count of steps is always the same. */
  private load(world: World, budget: number): Phase {
    const key = `${world.seed} ${budget} ${world.nodes.length}`;
    const start = this.starts.get(key) ?? ([drive(world, "loading", budget), world.snapshot()] as const);
    if (this.starts.size < SNAPSHOTS_MAX) this.starts.set(key, start);
    world.restore(start[1]);
    return start[0];
  }

  private perform(task: Tuple, seed: number, options: RunOptions): TestRun {
    const { budget = TEST_BUDGET, observe } = options;
    const room = Math.max(this.loadingRoom, this.rooms.get(task[1]) ?? 0);
    const larger = Math.min(PEERS_MAX, Math.max(4, 4 * room));
    const world = this.createWorld(seed, room);
    const isTooSmall = (): boolean => peersIn(world) > room && room < larger;
    const loading = this.load(world, Math.max(budget, TEST_BUDGET));
    if (isTooSmall()) this.loadingRoom = larger;
    else {
      if (!hasLoaded(loading)) return { ...loading, loading, peers: peersIn(world), dependsOnSeed: true };
      const node = nodeAt(world, 0);
      setTask(node, task);
      const run = performTask(world, loading, budget, observe?.(node, world));
      if (!isTooSmall()) return run;
      this.rooms.set(task[1], larger);
    }
    return this.perform(task, seed, options);
  }
}
