/** Runs a project's application and tests under observation, and makes a diagnosis of what was seen and read. */

/**
 * A diagnosis has these limits:
 *
 * - Computation takes almost no virtual time, so servers are ranked by waiting and queueing, not by processor load.
 * - Source is read without expanding macros. A spawn that a macro generates is found only if it runs.
 * - A backend that is named only in a string seems unused.
 * - Each journal holds the project's source, so a large project's journals take much disk space.
 * - A very long run is [cut short](docs/reference/limits.md#elixir), and a note says so.
 *
 * The dashboard shows the application's findings while the tests run, and the command lists them on standard error if there
 * are {@value ../../cli/diagnose/diagnose-command.ts#LONG_SUITE_TESTS} tests or more. A test may still clear a finding that was only read from the source.
 *
 * @format Diagnosis
 */

import { pluralize } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { failureIn } from "../ex-unit/drive.ts";
import { type ListedTest, TEST_EVENTS } from "../natives/ex-unit.ts";
import { failureOn, hasStartedOn } from "../project/node-facts.ts";
import { describeWait } from "../project/stuck-start.ts";
import { describeUnsupported, UNSUPPORTED_EVENT, type UnsupportedUse } from "../runtime/unsupported.ts";
import { backendFindings } from "./backends.ts";
import { byPlace, type Draft, findingsOf, firstAtEachPlace } from "./findings.ts";
import { blockingFindings, callHandlersIn } from "./handlers.ts";
import { GRACE_US, LeakWatcher } from "./leaks.ts";
import { keyOf, type Line, type Lines, placeOf } from "./lines.ts";
import { ObservedRun, type RunPlan, type RunSnapshot } from "./observed-run.ts";
import type { CallHandlers, Diagnosis, Finding, Leak, Metrics, Progress, TreeProcess } from "./report.ts";
import { type RankedServer, rankServers, type ServerContext, ServerWatcher } from "./servers.ts";
import { type SleepSeen, SleepWatcher, sleepFindings, sleepSeen } from "./sleeps.ts";
import type { SourceFacts } from "./source-facts.ts";
import { SupervisionWatcher, treeOf, type Verdict } from "./supervision.ts";
import { startAccounts } from "./unsupervised.ts";
import { inMs, leftoversText, shortList } from "./wording.ts";

/**
 * Events, roughly, after which a diagnosis ends the application's run.
 *
 * @limit Elixir
 */
const APPLICATION_WORK_MAX = 400_000;
/**
 * Events, roughly, after which a diagnosis ends a test.
 *
 * @limit Elixir
 */
const TEST_WORK_MAX = 100_000;
const WORK_PER_SLICE = 10_000;
/** An application may take this long to start, even if it is observed for less. */
const START_MAX_US = 60_000_000;

interface PlannedTest {
  readonly test: ListedTest;
  readonly plan: RunPlan;
  /** Chooses this test on a node that has just loaded. */
  readonly assign: (node: Node) => void;
}

export interface Examination {
  readonly facts: SourceFacts;
  readonly lines: Lines;
  readonly application: RunPlan | undefined;
  /** How long the application runs after its start. */
  readonly durationUs: number;
  readonly tests: readonly PlannedTest[];
  readonly notes: readonly string[];
  readonly failures: readonly string[];
  readonly onProgress: (progress: Progress) => void;
}

function addTo<T>(lists: Map<string, T[]>, key: string, item: T): void {
  const list = lists.get(key) ?? [];
  lists.set(key, list);
  list.push(item);
}

/** What the runs have shown so far. */
class Evidence {
  readonly verdicts = new Map<string, Verdict[]>();
  readonly sleeps = new Map<string, SleepSeen[]>();
  readonly servers: RankedServer[] = [];
  readonly leaks: Omit<Leak, "clashesWith">[] = [];
  /** The tests that register each name. */
  readonly nameUsers = new Map<string, string[]>();
  readonly notPassed: string[] = [];
  readonly cutOff: string[] = [];
  readonly notes: string[] = [];
  readonly failures: string[] = [];
  tree: readonly TreeProcess[] = [];
  census = { supervised: 0, unsupervised: 0 };
  readonly applicationModules = new Set<string>();
  readonly applicationLines = new Set<Line>();
  /** The first test's run after loading, which is the same for all tests. The others begin there. */
  private loaded: RunSnapshot | undefined = undefined;
  private readonly serverContext: ServerContext;
  private readonly examination: Examination;
  private readonly sleepLines: ReadonlySet<Line | undefined>;

  constructor(examination: Examination, handlers: readonly CallHandlers[]) {
    const { facts, lines } = examination;
    this.examination = examination;
    const waitLines = new Set(handlers.flatMap(({ waits }) => waits.map(keyOf)));
    this.serverContext = { facts, waitLines, applicationModules: this.applicationModules };
    this.sleepLines = new Set(facts.sleeps.map((site) => lines.all.get(keyOf(site))));
  }

  runApplication(plan: RunPlan): void {
    const { run, supervision, finish } = this.observe(plan);
    const { node, world } = run;
    const unsupported = new Set<string>();
    run.watchers.push({ onLine: (_record, line) => this.applicationLines.add(line) });
    node.onEmit = (event, data) => {
      if (event === UNSUPPORTED_EVENT) unsupported.add(describeUnsupported(data as UnsupportedUse));
    };
    let [untilUs, hasStarted, sliceEnd] = [START_MAX_US, false, 0];
    while (run.work < APPLICATION_WORK_MAX && failureOn(node) === undefined && run.step(untilUs)) {
      if (!hasStarted && hasStartedOn(node))
        [untilUs, hasStarted] = [world.nowUs + this.examination.durationUs, true];
      if (run.work < sliceEnd) continue;
      sliceEnd = run.work + WORK_PER_SLICE;
      this.examination.onProgress({ phase: "running the application", done: 0, total: 1 });
    }
    const failure =
      failureOn(node) ??
      (hasStarted ? undefined : `the application did not finish starting: ${describeWait(node)}`);
    if (failure !== undefined) this.failures.push(failure);
    else if (run.work >= APPLICATION_WORK_MAX)
      this.notes.push(`the application is busy, so it was observed for only ${inMs(world.nowUs)} ms`);
    this.notes.push(...unsupported);
    this.tree = treeOf(node);
    this.census = supervision.census();
    for (const { module } of this.applicationLines) this.applicationModules.add(module);
    finish();
  }

  runTest({ test: { title, file, line }, plan, assign }: PlannedTest): void {
    const { loaded } = this;
    const { run, finish } = this.observe(loaded ? { ...plan, start: { ...loaded, resume: assign } } : plan);
    const sleeps = new SleepWatcher(run, this.sleepLines);
    const leaks = new LeakWatcher(run.node, run.log);
    run.watchers.push(sleeps, leaks);
    let [hasLoaded, hasBegun, isOver, hasFailed] = [false, false, false, false];
    run.node.onEmit = (event, data) => {
      if (event === TEST_EVENTS.started) leaks.begin();
      hasLoaded ||= event === TEST_EVENTS.loaded;
      hasBegun ||= event === TEST_EVENTS.started;
      hasFailed ||= (hasBegun && event === UNSUPPORTED_EVENT) || failureIn(event, data) !== undefined;
      isOver ||= hasFailed || event === TEST_EVENTS.finished;
    };
    while (!isOver && run.work < TEST_WORK_MAX && run.step()) if (hasLoaded) this.loaded ??= run.snapshot();
    for (const name of leaks.namesUsed) addTo(this.nameUsers, name, title);
    // A test that ends early has skipped its own cleaning up, and what follows its sleeps.
    if (!isOver || hasFailed) {
      (!isOver && run.work >= TEST_WORK_MAX ? this.cutOff : this.notPassed).push(`${file}:${line}`);
      for (const key of sleeps.sleeps.map((sleep) => keyOf(sleep.line)))
        this.sleeps.set(key, this.sleeps.get(key) ?? []);
    } else {
      const moment = run.moment();
      const workMax = run.work + WORK_PER_SLICE;
      while (run.work < workMax && run.step(moment.atUs + GRACE_US));
      for (const { line: start, ...leftovers } of leaks.leaks())
        this.leaks.push({ ...placeOf(start ?? { file, line }), test: title, ...leftovers, moment });
      for (const sleep of sleeps.sleeps) addTo(this.sleeps, keyOf(sleep.line), sleepSeen(sleep));
    }
    finish();
  }

  private observe(plan: RunPlan): { run: ObservedRun; supervision: SupervisionWatcher; finish: () => void } {
    const run = new ObservedRun(plan);
    const supervision = new SupervisionWatcher(run, this.examination.facts);
    const servers = new ServerWatcher(run, this.serverContext);
    run.watchers.push(supervision, servers);
    const finish = (): void => {
      for (const verdict of supervision.verdicts()) addTo(this.verdicts, keyOf(verdict.line), verdict);
      for (const server of servers.results()) this.servers.push(server);
    };
    return { run, supervision, finish };
  }
}

function leaksOf({ leaks, nameUsers }: Evidence, facts: SourceFacts): Leak[] {
  return firstAtEachPlace(leaks)
    .sort(byPlace)
    .map((leak) => {
      const users = leak.names.flatMap((name) => (facts.isWrittenOut(name) && nameUsers.get(name)) || []);
      return { ...leak, clashesWith: users.find((test) => test !== leak.test) ?? null };
    });
}

function leakFinding(leak: Leak, facts: SourceFacts): Draft {
  const { test, clashesWith, moment } = leak;
  const clash =
    clashesWith === null ? "" : ` "${clashesWith}" needs the same name, and finds it taken if it runs later.`;
  return {
    kind: "leak",
    ...placeOf(leak),
    message: `"${test}" leaves behind ${leftoversText(leak)}.${clash}`,
    remedy: "Start processes with start_supervised!/1, or stop them and delete their tables in on_exit/1.",
    subject: facts.blockAt(leak)?.subject ?? test,
    moment,
  };
}

function metricsOf(examination: Examination, evidence: Evidence, findings: readonly Finding[]): Metrics {
  const { supervised, unsupervised } = evidence.census;
  const lines = [...examination.lines.all.values()].filter(({ role }) => role === "lib");
  const linesRun = lines.filter(({ hasRun }) => hasRun).length;
  const share = (part: number, whole: number): number | null => (whole === 0 ? null : part / whole);
  return {
    supervisionCoverage: share(supervised, supervised + unsupervised),
    supervisedProcesses: supervised,
    unsupervisedProcesses: unsupervised,
    calls: evidence.servers.reduce((sum, { load }) => sum + load.calls, 0),
    casts: evidence.servers.reduce((sum, { load }) => sum + load.casts, 0),
    callSites: examination.facts.callSites,
    castSites: examination.facts.castSites,
    leaks: findings.filter(({ kind }) => kind === "leak").length,
    sleeps: findings.filter(({ kind }) => kind === "sleep").length,
    codeCoverage: share(linesRun, lines.length),
    lines: lines.length,
    linesRun,
    testsRun: examination.tests.length,
    testsNotPassed: evidence.notPassed.length + evidence.cutOff.length,
  };
}

function notesOnTests({ notPassed, cutOff }: Evidence): string[] {
  const noteOn = (places: readonly string[], why: string): string[] =>
    places.length === 0
      ? []
      : [
          `no leaks or sleeps were observed in ${pluralize(places.length, "test")} ${why}: ${shortList([...new Set(places)])}`,
        ];
  return [
    ...noteOn(notPassed, "that did not pass (see mabeam test)"),
    ...noteOn(cutOff, "that did more work than a diagnosis allows"),
  ];
}

export function diagnose(examination: Examination): Diagnosis {
  const { facts, application, tests, onProgress } = examination;
  const handlers = callHandlersIn(facts);
  const evidence = new Evidence(examination, handlers);
  if (application !== undefined) evidence.runApplication(application);
  for (const [done, test] of tests.entries()) {
    const beforeTests =
      done === 0 && application && diagnosisFrom({ ...examination, tests: [] }, evidence, handlers);
    onProgress({
      phase: "running the tests",
      done,
      total: tests.length,
      ...(beforeTests && { beforeTests }),
    });
    evidence.runTest(test);
  }
  return diagnosisFrom(examination, evidence, handlers);
}

function diagnosisFrom(
  examination: Examination,
  evidence: Evidence,
  handlers: readonly CallHandlers[],
): Diagnosis {
  const { facts, lines, tests, onProgress } = examination;
  const sleeps = tests.length === 0 ? [] : sleepFindings(facts, lines, evidence.sleeps);
  const starts = startAccounts(facts, evidence.verdicts, onProgress);
  const servers = rankServers(evidence.servers);
  const leaks = leaksOf(evidence, facts);
  const isMeasured = ({ subject }: Draft): boolean =>
    servers.some(({ finding }) => finding?.subject === subject);
  const blocking = blockingFindings(handlers, facts, new Set([...evidence.applicationLines].map(keyOf)));
  const drafts = [
    ...[...servers, ...starts].flatMap(({ finding }) => finding ?? []),
    ...blocking.filter((finding) => !isMeasured(finding)),
    ...backendFindings(facts, lines, evidence.applicationModules),
    ...leaks.map((leak) => leakFinding(leak, facts)),
    ...sleeps,
  ];
  const findings = findingsOf(drafts, lines);
  return {
    findings,
    metrics: metricsOf(examination, evidence, findings),
    tree: evidence.tree,
    unsupervised: starts.flatMap(({ process }) => process ?? []),
    servers: servers.map(({ load }) => load),
    handlers,
    leaks,
    spawns: starts.flatMap(({ account }) => account ?? []),
    notes: [...examination.notes, ...evidence.notes, ...notesOnTests(evidence)],
    failures: [...evidence.failures, ...examination.failures],
  };
}
