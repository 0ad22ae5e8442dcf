/**
 * A run under observation: a world, its checkers, its domain events and its samples at whole virtual seconds.
 *
 * Everything here only reads the world: the hash is the same with and without a run around it.
 *
 * Invariants
 * - Samples are taken exactly when every event up to a whole second has been handled, so they do not depend on how the
 *   run was sliced.
 * - The state is hashed only on demand; `hashAtUs` says when that was.
 * - After the first violation the run stops at that event until told to go on.
 * - capture() holds all restorable state: restore() and the same events lead to the same run, whatever was done in between.
 */

import { createLanes, SECOND_US } from "#beam/base/index.ts";
import type { Node, TraceRecord, TraceTail } from "#beam/kernel/index.ts";
import { mixNode } from "#beam/kernel/index.ts";
import { AppendLog } from "#beam/world/append-log.ts";
import { whySkipped } from "#beam/world/check-action.ts";
import { type Checks, createChecks } from "#beam/world/checks.ts";
import { CONSOLE_EVENT } from "#beam/world/console.ts";
import { tryReading } from "#beam/world/console-errors.ts";
import { DeadlockLog } from "#beam/world/deadlock.ts";
import { type DomainEvent, DomainLog } from "#beam/world/domain-log.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { World, type WorldOptions } from "#beam/world/world.ts";
import { type MetricReading, mergeMetrics, readMetrics, totalsOf } from "#foundation/telemetry/index.ts";
import { CrashLog } from "../crash/crash-log.ts";
import type { Fault } from "../faults/fault.ts";
import { FaultLog } from "../faults/fault-log.ts";
import { type ActionEffects, withAction, withEffect, withOutcomes, withSuccessor } from "./action-effects.ts";
import { type Election, withElection } from "./elections.ts";
import { InputEffects } from "./input-effects.ts";
import { type InputNote, noteInput, type SkippedInput } from "./input-note.ts";
import { NameRecorder } from "./name-recorder.ts";
import { OwnershipLog } from "./ownership-log.ts";
import { type Report, Reports } from "./reports.ts";
import type { RunCapture } from "./run-capture.ts";
import { processesOf, type Sample, takeSample } from "./samples.ts";
import { Scoreboard } from "./scoreboard.ts";
import { traceTailsOf } from "./trace-tails.ts";

/**
 * Samples, one for each virtual second, that charts keep: the first and the newest. An export has all.
 * @limit Size of a world
 */
const SAMPLES_MAX = 1_200;
/**
 * Processes above which the hash on the page is updated only when the run pauses.
 * @limit Size of a world
 */
const HASH_EACH_SECOND_MAX = 20_000;
/**
 * Processes above which the hash on the page stays that of the start.
 * @limit Size of a world
 */
const HASH_AT_REST_MAX = 250_000;

/** Keeps for an export what a run drops as it goes on; see `RunArchive`. */
export interface Archive {
  /** The key events, oldest first. */
  readonly events: readonly DomainEvent[];
  /** Where the trace begins. */
  readonly fromUs: number;
  addEvent(event: DomainEvent, world: World): void;
  /** Takes the node's trace records that are new since the last call. */
  addRecordsOf(node: Node): void;
  /** In the order of time, node and sequence. */
  readRecords(world: World): readonly TraceRecord[];
  whyTraceIsCut(world: World): string | undefined;
}

export interface RunOptions extends WorldOptions {
  /** With one, the run keeps every sample. Not for a lean run. */
  readonly archive?: Archive;
  /** Inputs of a journal, applied at their own times. */
  readonly inputs?: readonly InputRecord[];
  /** Whether it keeps samples and the effects of actions, which charts and incidents need. On unless `isLean`. */
  readonly isSampled?: boolean;
  /** Whether invariants are checked after every event. On unless speed alone is measured. */
  readonly checks?: boolean;
}

/** Flights that arrived longer ago are not captured: nothing draws them. */
const FLIGHTS_KEPT_US = 500_000;

export class Run {
  readonly world: World;
  /** What it was opened with. */
  readonly options: RunOptions;
  readonly archive: Archive | undefined;
  readonly domain = new DomainLog();
  /** Called for every domain event, including those that the log soon evicts. */
  onDomainEvent: ((event: DomainEvent) => void) | undefined = undefined;
  /** Called whenever a console takes or answers an entry. */
  onConsoleEvent: (() => void) | undefined = undefined;
  readonly #inputEffects = new InputEffects();
  /** Oldest first; empty unless the run is on the platform. */
  actionEffects: readonly ActionEffects[] = [];
  readonly scoreboard = new Scoreboard();
  /** What processes have reported about users' requests; `outcomesOf` gives the outcome of every input. */
  readonly reports = new Reports();
  /** Empty in a lean run. */
  readonly crashes: CrashLog;
  /** Empty unless the scenario is in Elixir or a console is in use. */
  readonly deadlocks: DeadlockLog;
  readonly checks: Checks;
  /** Who has held each name. A lean run leaves it empty. */
  readonly owners: OwnershipLog;
  readonly #names: NameRecorder | undefined;
  readonly #faults: FaultLog | undefined;
  elections: readonly Election[] = [];
  hash: string;
  hashAtUs = 0;
  /** Whether `hash` is refreshed with each sample. That walks the whole state, so set it only while somebody reads it. */
  hashesSeconds = false;
  /** Finds the sample of a second that is being replayed. */
  knownSample: ((atUs: number) => Sample | undefined) | undefined = undefined;
  #samples: readonly Sample[];
  readonly #notes = new AppendLog<InputNote>();
  readonly #skipped = new AppendLog<SkippedInput>();
  /** The next whole second that has not been sampled. */
  #sampleDueUs = SECOND_US;
  #stopAtViolation = true;
  readonly #isSampled: boolean;

  constructor(options: RunOptions) {
    this.#isSampled = options.isSampled ?? options.isLean !== true;
    this.options = options;
    this.archive = options.archive;
    this.world = new World(options);
    const { world } = this;
    this.crashes = new CrashLog(world);
    this.deadlocks = new DeadlockLog(world.nodes);
    const runsElixir = [...world.code.keys()].includes("elixir");
    const checkers = options.checks === false ? [] : options.scenario.checkers;
    this.checks = createChecks(checkers, world, world.scenario.whyExpected, this.domain);
    this.owners = new OwnershipLog(world);
    this.#names = options.isLean ? undefined : new NameRecorder(world, this.owners);
    this.#faults = this.#isSampled || !options.isLean ? new FaultLog(world) : undefined;
    const isChecked = options.checks !== false;
    if (isChecked || !options.isLean)
      world.observer = (node) => {
        this.#names?.afterEvent();
        this.archive?.addRecordsOf(node);
        node.signalObserver?.eventEnded();
        if (runsElixir || node.hasConsole) this.deadlocks.afterEvent(node);
        if (isChecked) this.checks.afterEvent(node);
      };
    for (const node of world.nodes) {
      node.onEmit = (name, data, seq) =>
        this.#hear({ atUs: world.nowUs, node: node.index, seq, name, data } as DomainEvent);
      if (this.#faults !== undefined || this.checks.onExit !== undefined)
        node.onExit = (process, reason) =>
          tryReading(world, () => {
            this.checks.onExit?.(node, process, reason);
            this.#faults?.addExit(node, process);
            if (options.isLean !== true) this.crashes.recordExit(node, process, reason);
          });
      node.onOutcome = (number, refusal, isSuperseded) =>
        this.#noteReport({ number, atUs: world.nowUs, refusal, ...(isSuperseded && { isSuperseded }) });
    }
    world.onInput = (record, number) => this.#noteInput(record, number);
    world.onApplied = (number) => this.#faults?.review(number);
    for (const input of inOrderOfTime(options.inputs ?? [])) world.schedule(input);
    this.hash = world.hash();
    this.#samples = [takeSample(world, undefined)];
  }

  /** One at every whole second, but without an archive only the first and the newest. */
  get samples(): readonly Sample[] {
    return this.#samples;
  }

  /** The state recorded when each input took effect. */
  get notes(): readonly InputNote[] {
    return this.#notes.items;
  }

  /** The record of the faults so far, oldest first. Empty in a lean run without samples. */
  get faults(): readonly Fault[] {
    return this.#faults?.all ?? [];
  }

  /** The inputs so far that had no effect. They have no note, so nothing narrates them. */
  get skipped(): readonly SkippedInput[] {
    return this.#skipped.items;
  }

  /** The events after the newest input that its outcome text uses, oldest first. */
  get inputEffects(): readonly DomainEvent[] {
    return this.#inputEffects.events;
  }

  /** Runs up to `goalUs` or for `maxEvents` events, whichever comes first; the number of events handled. */
  advance(goalUs: number, maxEvents: number): number {
    const { world } = this;
    let count = 0;
    while (count < maxEvents && world.nowUs < goalUs && !this.stopped) {
      const untilUs = Math.min(goalUs, this.#sampleDueUs);
      const handled = this.#runUntil(untilUs, maxEvents - count);
      count += handled;
      if (world.nowUs === untilUs && world.nextTimeUs() > untilUs) this.#sampleUpTo(untilUs);
      else if (handled === 0 && world.nowUs < untilUs) break;
    }
    return count;
  }

  /** Handles one event or control, and first takes the samples that are due before it; false when nothing is left. */
  step(): boolean {
    const { world } = this;
    const nextUs = world.nextTimeUs();
    while (Number.isFinite(nextUs) && nextUs > this.#sampleDueUs) {
      world.runUntil(this.#sampleDueUs, 1);
      this.#sampleUpTo(this.#sampleDueUs);
    }
    const hasStepped = world.step();
    // The last event of a whole second completes that second, as it does in `advance`.
    if (world.nowUs === this.#sampleDueUs && world.nextTimeUs() > world.nowUs) this.#sampleUpTo(world.nowUs);
    return hasStepped;
  }

  /** Handles events until one adds a trace record, which is what a user sees as one step. */
  stepEvent(): boolean {
    const before = this.marks();
    while (this.marks() === before) if (!this.step()) return false;
    return true;
  }

  /** Total number of trace records and applied inputs, which `stepEvent` watches. */
  marks(): number {
    let marks = this.world.applied;
    for (const node of this.world.nodes) marks += node.trace.seq;
    return marks;
  }

  /** Replays to a saved position: `events` handled by `untilUs`. Controls do not count as events, so `hash` settles those. */
  advanceTo(untilUs: number, events: number, hash?: string): void {
    this.advance(untilUs - 1, Number.POSITIVE_INFINITY);
    const { world } = this;
    const isDue = (): boolean =>
      world.events < events ||
      world.controls.isRetryAt(untilUs) ||
      (hash !== undefined && world.controls.nextUs === untilUs && world.hash() !== hash);
    while (isDue() && world.nextTimeUs() <= untilUs && !this.stopped && this.step());
    if (world.nextTimeUs() <= untilUs) return;
    world.runUntil(untilUs, 1);
    this.finishInstant();
  }

  /** Handles what is left of the present instant, so that the hash and the samples are those of its time. */
  finishInstant(): void {
    if (this.stopped) return;
    const { world } = this;
    world.runUntil(world.nowUs, Number.POSITIVE_INFINITY);
    if (world.nowUs === this.#sampleDueUs) this.#sampleUpTo(world.nowUs);
  }

  /** True while the run is stopped at a violation. */
  get stopped(): boolean {
    return this.#stopAtViolation && this.checks.firstViolation !== undefined;
  }

  /** Lets a run continue past a violation. */
  goOn(): void {
    this.#stopAtViolation = false;
  }

  /** The metrics of all nodes that are up, merged, one reading per metric and label set. */
  metrics(): readonly MetricReading[] {
    const readings = mergeMetrics(this.world.nodes.map(readMetrics));
    return [...totalsOf(readings), ...readings.filter(({ kind }) => kind === "gauge")];
  }

  /** Hashes the current state. Skipped if the world is too large. */
  refreshHash(processesMax = HASH_AT_REST_MAX): void {
    if (processesOf(this.world) > processesMax) return;
    this.hash = this.world.hash();
    this.hashAtUs = this.world.nowUs;
  }

  /** Does one node's share of `refreshHash` in advance: the digests of its states are memoised. False if there is no such share. */
  prepareHash(nodeIndex: number): boolean {
    const node = this.world.nodes[nodeIndex];
    if (node === undefined || processesOf(this.world) > HASH_AT_REST_MAX) return false;
    mixNode(createLanes(), node);
    return true;
  }

  #runUntil(untilUs: number, maxEvents: number): number {
    if (!this.#stopAtViolation) return this.world.runUntil(untilUs, maxEvents);
    const { world } = this;
    let count = 0;
    while (count < maxEvents && world.nextTimeUs() <= untilUs && !this.stopped && world.step()) count++;
    if (!this.stopped && world.nextTimeUs() > untilUs) world.runUntil(untilUs, 1);
    return count;
  }

  capture(): RunCapture {
    const { world } = this;
    return {
      world: world.snapshot(),
      domain: this.domain.capture(),
      inputEffects: this.#inputEffects.capture(),
      actionEffects: this.actionEffects,
      faults: this.faults,
      scoreboard: this.scoreboard.capture(),
      crashes: this.crashes.capture(),
      deadlocks: this.deadlocks.capture(),
      checks: this.checks.capture(),
      flights: world.flights.capture(world.nowUs - FLIGHTS_KEPT_US),
      traces: traceTailsOf(world),
      samples: this.#samples,
      owners: this.owners.capture(),
      elections: this.elections,
      notes: this.#notes.capture(),
      skipped: this.#skipped.capture(),
      reports: this.reports.capture(),
      hash: this.hash,
      hashAtUs: this.hashAtUs,
      sampleDueUs: this.#sampleDueUs,
    };
  }

  /** `knownSeqs` as in `World.restore`: needed only between moments of different branches. */
  restore(capture: RunCapture, knownSeqs?: readonly number[]): void {
    this.world.restore(capture.world, knownSeqs);
    for (const [i, node] of this.world.nodes.entries()) node.trace.putBack(capture.traces[i] as TraceTail);
    this.domain.restore(capture.domain);
    this.#inputEffects.restore(capture.inputEffects);
    this.actionEffects = capture.actionEffects;
    this.#faults?.restore(capture.faults);
    this.scoreboard.restore(capture.scoreboard);
    this.crashes.restore(capture.crashes);
    this.deadlocks.restore(capture.deadlocks);
    this.checks.restore(capture.checks);
    this.world.flights.restore(capture.flights);
    this.#samples = capture.samples;
    this.owners.restore(capture.owners);
    this.elections = capture.elections;
    this.#notes.restore(capture.notes);
    this.#skipped.restore(capture.skipped);
    this.reports.restore(capture.reports);
    this.hash = capture.hash;
    this.hashAtUs = capture.hashAtUs;
    this.#sampleDueUs = capture.sampleDueUs;
  }

  #noteInput(record: InputRecord, number: number): void {
    if (this.world.actions.find(record.action.kind)?.isAnnotation) return;
    const reason = whySkipped(this.world, record.action);
    if (reason !== undefined) {
      this.#skipped.add({ ...record, number, reason });
      return;
    }
    this.actionEffects = withOutcomes(this.actionEffects, this.world, (one) =>
      one.note.number === this.notes.at(-1)?.number ? this.inputEffects : undefined,
    );
    this.#inputEffects.begin();
    const note = noteInput(this.world, record, number, this.domain.count);
    this.#notes.add(note);
    if (!this.#isRequest(note)) this.#faults?.addInput(note);
    if (this.#isSampled)
      this.actionEffects = withAction(this.actionEffects, note, this.world, this.scoreboard);
  }

  #noteReport(report: Report): void {
    const isDone = report.refusal === undefined && this.reports.about(report.number) === undefined;
    this.reports.add(report);
    const note = isDone ? this.notes.findLast(({ number }) => number === report.number) : undefined;
    if (note !== undefined && this.#isRequest(note)) this.#faults?.addInput(note);
  }

  #isRequest({ record }: InputNote): boolean {
    return this.world.actions.find(record.action.kind)?.reportsOutcome === true;
  }

  #hear(event: DomainEvent): void {
    this.domain.add(event);
    this.archive?.addEvent(event, this.world);
    this.#names?.addEvent(event);
    this.elections = withElection(this.elections, event, this.world);
    this.#inputEffects.add(event);
    this.scoreboard.add(event, this.world.nodes[event.node]?.consoleActor);
    this.actionEffects = withEffect(this.actionEffects, event, this.scoreboard);
    if (event.name === "otp.child_started")
      this.actionEffects = withSuccessor(this.actionEffects, event, this.world);
    this.crashes.recordEvent(event);
    if (event.name === CONSOLE_EVENT) this.onConsoleEvent?.();
    this.onDomainEvent?.(event);
  }

  /** Takes the sample of a whole second once everything up to it has been handled. */
  #sampleUpTo(untilUs: number): void {
    if (untilUs < this.#sampleDueUs) return;
    this.#sampleDueUs = untilUs + SECOND_US;
    // A program can end a fault too, as `:sys.resume` does.
    this.#faults?.review();
    if (!this.#isSampled) return;
    this.actionEffects = withOutcomes(this.actionEffects, this.world, ({ note, outcome }) =>
      outcome?.pending ? this.domain.since(note.domainFrom) : undefined,
    );
    const sample =
      this.knownSample?.(untilUs) ??
      tryReading(this.world, () => takeSample(this.world, this.scoreboard.accuracy()));
    const isFull = this.archive === undefined && this.#samples.length >= SAMPLES_MAX;
    if (sample !== undefined)
      this.#samples = (isFull ? this.#samples.toSpliced(1, 1) : this.#samples).concat(sample);
    if (this.hashesSeconds) this.refreshHash(HASH_EACH_SECOND_MAX);
  }
}

/** Sorts inputs in the order in which they take effect, which is how the journal numbers them. */
function inOrderOfTime(inputs: readonly InputRecord[]): readonly InputRecord[] {
  return inputs.slice().sort((a, b) => a.atUs - b.atUs);
}
