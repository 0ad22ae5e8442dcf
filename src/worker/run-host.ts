/**
 * The host inside the simulation worker: opens runs, drives them, and posts the frames of the mounted views.
 *
 * Message sequence: hello → connect(port) → open with views → mount … ; then a frame on the port whenever a mounted view has
 * changed and the page has acknowledged the frame before.
 *
 * Invariants
 * - At most one frame is under way: a slow page gets fewer frames, never a queue. Only the answer to a session's console
 *   entry does not wait for the frame before it.
 * - A programmer error inside the run stops that run and is reported with seed, time and last events; the host lives.
 */

import type { InputInContext } from "#analysis/console/input-context.ts";
import { roleOf } from "#analysis/run/action-role.ts";
import type { Run } from "#analysis/run/run.ts";
import { whyMissed } from "#analysis/run/successor.ts";
import { describeError } from "#beam/base/index.ts";
import { consoleSessionOf, needsConsole } from "#beam/world/console.ts";
import { parseAction } from "#beam/world/input.ts";
import { journalOf } from "#beam/world/journal.ts";
import { retiredParametersNote } from "#beam/world/migration.ts";
import { withoutPress } from "#beam/world/press.ts";
import type { ViewName } from "./assigns/views.ts";
import type { PlannedInput } from "./check-plan.ts";
import type { ResumeCache, Resumption } from "./checkpoint-cache/resume-cache.ts";
import { Driver } from "./driver.ts";
import { FramePacer } from "./frame-pacing.ts";
import { createFrames, type Frames } from "./frames.ts";
import { inputFacts } from "./input-facts.ts";
import type { Driving } from "./live-view.ts";
import { loadCode, NOT_LOADED, prefetchCode } from "./load-code.ts";
import { prepareInputs } from "./load-console.ts";
import { openSpec } from "./open-spec.ts";
import {
  type Action,
  type CarriedParameters,
  type Completions,
  type ExportFile,
  type FeatureChange,
  type HaltMessage,
  type Hello,
  type InputRecord,
  type Journal,
  type MountRequest,
  type Opened,
  type OpenRequest,
  PROTOCOL_VERSION,
  type RepeatedInput,
  type Reply,
  type Transport,
  type WorkerApi,
} from "./protocol.ts";
import { createTicker, type HostOptions, type NextSlice, type Ticker } from "./ticker.ts";
import { codeIn } from "./user-code.ts";
import { loadView } from "./views/index.ts";

/** About the longest that a request waits for a view's background work. */
const BACKGROUND_SLICE_MS = 10;

const DONE: Reply = { ok: true, value: null };
const refuse = (error: string): { readonly ok: false; readonly error: string } => ({ ok: false, error });

/** Resolves to whether all their code has arrived. Undefined if there is nothing to fetch. */
function loadViews(requests: readonly MountRequest[]): Promise<boolean> | undefined {
  const loading = requests.flatMap((one) => loadView(one.view) ?? []);
  if (loading.length === 0) return undefined;
  return Promise.allSettled(loading).then((all) => all.every(({ status }) => status === "fulfilled"));
}

export class RunHost implements WorkerApi {
  readonly #options: HostOptions;
  readonly #frames: Frames = createFrames();
  #pacer: FramePacer;
  readonly #ticker: Ticker;
  readonly #backgroundTicker: Ticker;
  #driver: Driver | undefined;
  #resumeCache: Promise<ResumeCache | undefined> | undefined;
  /** Counts the requests to open a run. `shown` is that of the driver's run. */
  readonly #opens = { asked: 0, shown: 0 };
  /** When the first action of the newest press took effect. Undefined while none of its actions has been accepted. */
  #pressUs: number | undefined;
  #port: MessagePort | undefined;
  #halted = false;
  /** Whether the views have been rendered since the last tick that could move the run. */
  #isRendered = false;

  constructor(options: HostOptions) {
    this.#options = options;
    this.#pacer = new FramePacer(options.clock);
    this.#ticker = createTicker(options, () => this.#slice());
    // The run keeps `yieldTo`, which takes one callback at a time.
    const { clock, defer } = options;
    this.#backgroundTicker = createTicker(
      { clock, defer },
      () => this.#guarded(() => this.#backgroundSlice()) ?? "on_wake",
    );
  }

  async hello(version: number): Promise<Reply<Hello>> {
    return greet(version);
  }

  async connect(port: MessagePort): Promise<Reply> {
    this.#port = port;
    port.onmessage = (event: MessageEvent<{ readonly ack: number }>) => {
      this.#frames.acknowledged(event.data.ack);
      this.#ticker.wake();
    };
    return DONE;
  }

  async open(request: OpenRequest, views: readonly MountRequest[] = []): Promise<Reply<Opened>> {
    const turn = ++this.#opens.asked;
    const { branches, replayMaxUs = Number.POSITIVE_INFINITY } = request;
    const inputs = branches?.plans[0]?.inputs ?? request.inputs;
    // Fetched beside the scenario; after a failure, mounting tries again.
    const areViewsLoaded = loadViews(views);
    const run = await openSpec({ ...request, inputs }, this.#options.loadResource);
    if (!run.ok) return run;
    const prepared = await prepareInputs(branches?.plans.flatMap((plan) => plan.inputs) ?? []);
    if (!prepared.ok) return prepared;
    // Only a later run's page mounts its view itself, and so learns of a failure.
    const isFirst = this.#driver === undefined && codeIn(request.parameters) === undefined;
    if (isFirst && (await areViewsLoaded) === false) return refuse(NOT_LOADED);
    const cache = this.#options.openResumeCache?.(run.value);
    const untilUs = branches?.plans[0]?.frontierUs ?? request.seekUs;
    const found = cache !== undefined && untilUs > 0 ? await (await cache)?.find(untilUs) : undefined;
    const isOvertaken = turn < this.#opens.shown;
    void (isOvertaken ? cache : this.#resumeCache)?.then((left) => left?.close(false));
    if (isOvertaken) return refuse("Another run was opened meanwhile.");
    this.#opens.shown = turn;
    this.#resumeCache = cache;
    const fromUs = found?.nowUs ?? 0;
    const isEarlier = request.seekUs - fromUs >= replayMaxUs;
    this.#driver = this.#drive(run.value, isEarlier ? { ...request, seekUs: fromUs } : request, found);
    this.#options.cacheCheckpoints?.(this.#driver.timeline);
    this.#frames.reset();
    this.#pacer = new FramePacer(this.#options.clock);
    for (const view of views) void this.mount(view);
    // A user's code may throw in the first slice, which would leave the previous run on the screen.
    if (codeIn(request.parameters) !== undefined) this.#guarded(() => this.#post());
    this.#answer();
    const { parameters: specs, namedInCode } = run.value.world.scenario;
    const note = retiredParametersNote(specs, { ...namedInCode, ...request.parameters });
    return { ok: true, value: { specs, note, ...(isEarlier && { isEarlier }) } };
  }

  #drive(run: Run, request: OpenRequest, found: Resumption | undefined): Driver {
    const { playing, seekUs, showsOnlyProgress, untilUs, speed, branches, id } = request;
    this.#halted = false;
    const { clock, budgetBytes } = this.#options;
    const { defaultSpeed } = run.world.scenario;
    run.world.flights.recording = true;
    const start = { speed: speed ?? defaultSpeed, playing, seekUs, showsOnlyProgress, untilUs };
    return new Driver({ run, clock, budgetBytes, branches, id, resume: found?.resume, ...start });
  }

  async transport(command: Transport): Promise<Reply> {
    return this.#withDriver((driver) => {
      const problem = driver.command(command);
      return problem === undefined ? DONE : refuse(problem);
    });
  }

  async act(action: Action, forUs?: number): Promise<Reply<InputRecord>> {
    const given = await this.#withInputs([{ action }], (driver) => {
      if (action.sincePressUs === undefined) this.#pressUs = undefined;
      const parsed = parseAction(action, driver.run.world.actions);
      if (!parsed.ok) return parsed;
      const missed = whyMissed(driver.run, action);
      if (missed !== undefined) return refuse(missed);
      const sincePressUs = driver.run.world.nowUs + 1 - (this.#pressUs ?? Infinity);
      const reply = driver.act(
        sincePressUs < 0 ? withoutPress(parsed.value) : { ...parsed.value, sincePressUs },
        forUs,
      );
      if (reply.ok) this.#pressUs ??= reply.value.atUs;
      if (reply.ok && roleOf(driver.run.world, parsed.value) !== "order")
        this.#pacer.holdAt(reply.value.atUs);
      return reply;
    });
    if (given.ok && action.kind === "console") await this.#showAnswer(action.target);
    return given;
  }

  /** In a session, one request gives an entry and one frame shows it with its answer. */
  async #showAnswer(nodeName: string): Promise<void> {
    const driver = this.#driver;
    const node = driver?.run.world.nodes.find(({ name }) => name === nodeName);
    if (driver === undefined || node === undefined || consoleSessionOf(node) === undefined) return;
    const requests = await prefetchCode(() => import("./console/requests.ts"));
    if (driver !== this.#driver) return;
    this.#guarded(() => {
      requests?.stepToPromptAnswer(driver, node);
      this.#frames.stopAwaiting();
      this.#answer();
      this.#post();
    });
  }

  async plan(coming: readonly PlannedInput[]): Promise<Reply> {
    const { acceptPlan } = await loadCode(() => import("./check-plan.ts"));
    return this.#withInputs(coming, (driver) => {
      const accepted = acceptPlan(driver.run.world, coming);
      return accepted.ok ? driver.plan(accepted.value) : refuse(accepted.error);
    });
  }

  async mount(request: MountRequest): Promise<Reply> {
    this.#frames.mount(request);
    this.#answer();
    const loading = loadViews([request]);
    if (loading === undefined) return DONE;
    const isLoaded = await loading;
    this.#answer();
    return isLoaded ? DONE : refuse(NOT_LOADED);
  }

  async unmount(view: ViewName): Promise<Reply> {
    this.#frames.unmount(view);
    return DONE;
  }

  /** For use within the page, so it has the private files too. `exportRun` writes the journal that is saved. */
  async journal(): Promise<Reply<Journal>> {
    return this.#withDriver((driver) => ({ ok: true, value: journalOf(driver.run.world, true) }));
  }

  /** The export is of the run as it is now, even if it has to be replayed. The exporter is loaded on first use. */
  async exportRun(format: string, includesPrivate = false): Promise<Reply<ExportFile>> {
    const write = await (await loadCode(() => import("./run-export.ts"))).loadExporter(
      format,
      includesPrivate,
    );
    const started = this.#withDriver((driver) => ({ ok: true, value: write(driver.run) }));
    return started.ok ? started.value : started;
  }

  async changeFeatures(change: FeatureChange): Promise<Reply<CarriedParameters>> {
    return (await loadCode(() => import("./change-features.ts"))).changeFeatures(change);
  }

  async completeEntry(node: string, text: string): Promise<Reply<Completions>> {
    return this.#withDriver(
      await (await loadCode(() => import("./console/requests.ts"))).loadCompletion(node, text),
    );
  }

  async stepToAnswer(node: string): Promise<Reply<boolean>> {
    const { stepToAnswer } = await loadCode(() => import("./console/requests.ts"));
    return this.#withDriver((driver) => stepToAnswer(driver, node));
  }

  async repeatInputs(
    inputs: readonly InputInContext[],
    delayUs: number,
  ): Promise<Reply<readonly RepeatedInput[]>> {
    const { repeatInputs } = await loadCode(() => import("./console/repeat.ts"));
    return this.#withInputs(inputs, (driver) => repeatInputs(driver, inputs, delayUs));
  }

  async ping(): Promise<Reply<number>> {
    return { ok: true, value: this.#driver?.run.world.nowUs ?? 0 };
  }

  /** Only a console entry waits, so that other requests keep their order. */
  async #withInputs<T>(
    inputs: readonly Pick<InputRecord, "action">[],
    work: (driver: Driver) => Reply<T>,
  ): Promise<Reply<T>> {
    const prepared = needsConsole(inputs) ? await prepareInputs(inputs) : DONE;
    return prepared.ok ? this.#withDriver(work) : prepared;
  }

  #withDriver<T>(work: (driver: Driver) => Reply<T>): Reply<T> {
    const driver = this.#driver;
    if (driver === undefined) return refuse("no run is open; open one first");
    if (this.#halted) return refuse("the run has stopped; reopen it");
    const reply = this.#guarded(() => work(driver)) ?? refuse("the run has stopped; see its report");
    this.#answer();
    return reply;
  }

  /** The effect of a request shows in a frame of its own, without the usual interval. */
  #answer(): void {
    this.#pacer.hurry();
    this.#ticker.wake();
  }

  #slice(): NextSlice {
    const wasHashing = this.#driver?.isHashDue === true && this.#isRendered;
    const goesOn = !this.#halted && this.#guarded(() => this.#tick()) === true;
    // Nothing that a view shows changes between the slices of a hash.
    if (!(wasHashing && this.#driver?.isHashDue)) this.#guarded(() => this.#post());
    const timeline = this.#halted ? undefined : this.#driver?.timeline;
    void this.#resumeCache?.then((cache) => timeline && cache?.offer(timeline, !goesOn));
    if (!goesOn) return "on_wake";
    return this.#driver?.isOverBudget === true ? "now" : "next_frame";
  }

  #backgroundSlice(): NextSlice {
    const background = this.#frames.background();
    if (background === undefined || this.#halted) return "on_wake";
    const { clock } = this.#options;
    const endMs = clock() + BACKGROUND_SLICE_MS;
    do {
      if (background.step()) this.#answer();
    } while (background.isBusy && clock() < endMs);
    return "now";
  }

  #tick(): boolean {
    const driver = this.#driver;
    if (driver === undefined) return false;
    // The frame of a seek's arrival goes before its hash. The page's acknowledgement wakes the ticker.
    if (driver.isHashDue && !this.#isRendered) return !this.#frames.isAwaited();
    if (!driver.isHashDue) this.#isRendered = false;
    return driver.tick(
      this.#pacer.limitUs(driver.driving(), driver.run.world.nowUs, this.#frames.isAwaited()),
    );
  }

  #post(): void {
    const driver = this.#driver;
    if (driver === undefined || this.#port === undefined || this.#halted) return;
    const { run, timeline } = driver;
    const { nowUs, events } = run.world;
    if (this.#frames.isAwaited() || !this.#pacer.isDue(driver.driving(), nowUs)) return;
    const driving = (): Driving => ({ ...driver.driving(), ...inputFacts(run) });
    // The first event is what a visitor waits for.
    const isSmooth = events === 0 || (this.#frames.isSmooth() && !driver.isBehind);
    const cadence = isSmooth ? "smooth" : driver.isBehind ? "behind" : "usual";
    const frame = this.#pacer.measure(nowUs, cadence, () => this.#frames.take({ run, timeline, driving }));
    this.#isRendered = true;
    if (frame !== undefined) this.#port.postMessage(frame.message, frame.transfer);
    if (this.#frames.background() !== undefined) this.#backgroundTicker.wake();
  }

  /** Runs `work`; a programmer error in it halts the run and is reported, and the answer is undefined. */
  #guarded<T>(work: () => T): T | undefined {
    try {
      return work();
    } catch (error) {
      void this.#halt(error);
      return undefined;
    }
  }

  async #halt(error: unknown): Promise<void> {
    this.#halted = true;
    void this.#resumeCache?.then((cache) => cache?.close(true));
    const world = this.#driver?.run.world;
    // Without a network the report goes without the last events.
    const describer = await prefetchCode(() => import("./last-events.ts"));
    if (world !== this.#driver?.run.world) return;
    const message: HaltMessage = {
      kind: "halt",
      message: error instanceof Error ? `${error.name}: ${describeError(error)}` : describeError(error),
      seed: world?.seed ?? 0,
      atUs: world?.nowUs ?? 0,
      lastEvents: (world && describer?.lastEventLines(world)) ?? [],
    };
    this.#port?.postMessage(message);
  }
}

/** The worker's handshake, which refuses a page with another protocol version. */
function greet(version: number): Reply<Hello> {
  if (version !== PROTOCOL_VERSION) {
    const error = `this worker uses protocol version ${PROTOCOL_VERSION}, not ${version}; reload the page`;
    return { ok: false, error };
  }
  const value = { protocolVersion: PROTOCOL_VERSION };
  return { ok: true, value };
}
