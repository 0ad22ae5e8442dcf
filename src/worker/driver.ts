/**
 * The driver: moves the run along its timeline in slices so that the worker can always answer.
 *
 * Each `tick` has a time budget and an event budget. A tick either goes to a given moment (as fast as it can) or
 * plays at the chosen speed.
 *
 * Invariants
 * - Budgets, speed and checkpoints decide how far a tick goes, never what happens.
 * - A run that reaches its `untilUs`, violates an invariant, or has nothing left to do pauses by itself.
 * - A run that has come to rest is hashed: at once, or after a seek into the past by the next ticks, so that a further seek
 *   need not wait for it.
 */

import type { Run } from "#analysis/run/run.ts";
import type { Target } from "#analysis/timeline/target.ts";
import { Timeline } from "#analysis/timeline/timeline.ts";
import { type EventPattern, matches } from "#beam/world/domain-log.ts";
import { compilePlan } from "#beam/world/faults/plan.ts";
import type { Action, InputRecord } from "#beam/world/input.ts";
import { limitsOfPlay } from "./holds.ts";
import type { Driving } from "./live-view.ts";
import { createMeter, createRate, type Meter, type Rate } from "./meter.ts";
import { createPacer, EVENTS_PER_SLICE, FRAME_BUDGET_MS, type Pacer } from "./pacing.ts";
import type { BranchesRequest, Reply, Transport } from "./protocol.ts";
import { type Going, percentOf, regrowth, type Seek, seekOf } from "./seek-commands.ts";

/** Most seeks arrive within their first tick, so their last frame does not wait while the page draws a moment on the way. */
const SEEK_BUDGET_MS = { first: 400, later: 100 };
/** So many events may pass after the one at which slow motion is to begin. */
const EVENTS_PER_LOOK = 16;
/** A run that has had no command or action for this long keeps fewer checkpoints. */
const UNATTENDED_AFTER_MS = 5 * 60_000;
/** Work between two checkpoints. With rendering, a seek then takes half the delay that still feels instant. */
const CHECKPOINT_EVERY_MS = 40;

export interface DriverOptions {
  readonly run: Run;
  /** Wall clock in milliseconds. */
  readonly clock: () => number;
  readonly speed: number;
  readonly playing: boolean;
  readonly seekUs: number;
  readonly showsOnlyProgress?: boolean | undefined;
  readonly untilUs: number | undefined;
  readonly branches?: BranchesRequest | undefined;
  readonly id?: string | undefined;
  /** Takes the new timeline to a checkpoint on the way to `seekUs`, or to the end of the first of `branches`. */
  readonly resume?: ((timeline: Timeline) => void) | undefined;
  /** In place of the scenario's memory budget for checkpoints. */
  readonly budgetBytes?: number | undefined;
}

/** The commands that do not end a fast-forward. */
const KEEP_FORWARD: readonly Transport["kind"][] = ["play", "speed", "holds", "hash_seconds"];

const ON_THE_WAY = "Still seeking; try again when the seek has finished.";
const REGROWING = "The run and its branches are being restored; try again when that has finished.";

export class Driver {
  readonly timeline: Timeline;
  readonly #clock: () => number;
  readonly #pacer: Pacer;
  readonly #rate: Rate;
  readonly #meter: Meter;
  readonly #id: string | undefined;
  #untilUs: number;
  #going: Going | undefined;
  /** See `RunAssigns`. */
  readonly #openingAtUs: number | undefined;
  /** Whether a command has begun a seek that has not had a tick yet. */
  #isSeekNew = false;
  /** The remaining seeks while branches are being rebuilt. */
  #legs: Iterator<Seek> | undefined;
  /** Slow motion that waits for its event. A vote is over before the page could answer a frame of it. */
  #awaited: (EventPattern & { readonly speed: number | null }) | undefined;
  /** The rest of a `fastForward`. */
  #forward: { readonly times: Iterator<number>; goalUs: number | undefined } | undefined;
  #wantsToPlay: boolean;
  /** Whether playback stopped by itself because no event was left. The next input then resumes it. */
  #hasRunOut = false;
  #holds = false;
  #hashesSeconds = false;
  #isHashDue = false;
  /** How many nodes have been digested for the hash that is due. */
  #digestedNodes = 0;
  #seekId: number | undefined;
  #isOverBudget = false;
  #usedAtMs: number;

  constructor(options: DriverOptions) {
    this.#clock = options.clock;
    this.#id = options.id;
    this.#usedAtMs = options.clock();
    this.#meter = createMeter(options.clock);
    this.timeline = new Timeline({
      run: options.run,
      meter: () => this.#meter.read(),
      interval: CHECKPOINT_EVERY_MS,
      trimsTrace: true,
      ...(options.budgetBytes !== undefined && { budgetBytes: options.budgetBytes }),
      isUnattended: () => this.#clock() - this.#usedAtMs > UNATTENDED_AFTER_MS,
    });
    options.resume?.(this.timeline);
    this.#pacer = createPacer(options.speed);
    this.#rate = createRate(options.clock);
    this.#untilUs = options.untilUs ?? Number.POSITIVE_INFINITY;
    this.#wantsToPlay = options.playing;
    if (options.branches !== undefined) {
      this.#legs = regrowth(this.timeline, options.branches, options.seekUs);
      this.#nextLeg();
    } else if (options.seekUs > 0)
      this.#going = { target: { kind: "time", us: options.seekUs }, fromUs: 0, isOpening: true };
    else if (this.#wantsToPlay) this.#play();
    this.#openingAtUs = options.showsOnlyProgress ? options.seekUs : undefined;
  }

  get run(): Run {
    return this.timeline.run;
  }

  /** Whether the last tick ran out of time before its goal, so that the next one should follow at once. */
  get isOverBudget(): boolean {
    return this.#isOverBudget;
  }

  /** Whether the run is seeking, or cannot keep up with its speed. */
  get isBehind(): boolean {
    return this.#going !== undefined || this.#pacer.isBehind(this.run.world.nowUs);
  }

  /** Whether the next ticks will hash the state at which a seek has arrived. */
  get isHashDue(): boolean {
    return this.#isHashDue && this.#going === undefined && !this.#pacer.playing;
  }

  /** Runs one slice; true when there is more to do without being asked. Playback goes no further than `limitUs`. */
  tick(limitUs = Number.POSITIVE_INFINITY): boolean {
    return this.#meter.measure(() => {
      this.#isOverBudget = false;
      this.run.hashesSeconds = this.#hashesSeconds && this.#pacer.playing;
      if (this.#going !== undefined) return this.#go(this.#going) || this.#forward !== undefined;
      if (this.#forward !== undefined) return this.#goForward(SEEK_BUDGET_MS.later);
      if (this.isHashDue) return this.#hashSlice();
      if (!this.#pacer.playing) return false;
      const { run } = this;
      const { world } = run;
      if (world.nowUs >= limitUs) return true;
      const { stopUs, knownUs } = limitsOfPlay(this.timeline, this.#untilUs, this.#holds);
      const goalUs = Math.min(this.#pacer.goalUs(this.#clock(), world.nowUs), stopUs, knownUs, limitUs);
      this.#rate.add(this.#slice(FRAME_BUDGET_MS, (events) => this.#playTowards(goalUs, events)));
      if (world.nowUs >= stopUs || run.stopped) this.#pause();
      else if (!Number.isFinite(world.nextTimeUs())) this.#runOut();
      return this.#pacer.playing;
    });
  }

  /** Executes a playback command. Returns the reason if it is refused. */
  command(transport: Transport): string | undefined {
    if (this.#legs !== undefined) return REGROWING;
    this.#usedAtMs = this.#clock();
    if (!KEEP_FORWARD.includes(transport.kind)) this.#forward = undefined;
    return this.#meter.measure(() => this.#command(transport));
  }

  /** Goes to each of the times as fast as it can, and then plays or rests as before. Unlike a seek, it admits inputs. */
  fastForward(times: Iterator<number>): void {
    this.#forward = { times, goalUs: undefined };
    if (this.#going === undefined) this.#meter.measure(() => this.#goForward(SEEK_BUDGET_MS.first));
  }

  /** Applies an input now, for `forUs` if given. In the past it opens a branch. A paused run advances until it takes effect. */
  act(action: Action, forUs?: number): Reply<InputRecord> {
    if (this.#going !== undefined) return { ok: false, error: ON_THE_WAY };
    this.#usedAtMs = this.#clock();
    const applied = this.timeline.act(action);
    if (applied.ok && forUs !== undefined) this.#endAfter(applied.value, forUs);
    if (applied.ok && this.#hasRunOut) this.#play();
    if (applied.ok && !this.#pacer.playing) {
      if (this.run.stopped) this.run.goOn();
      this.timeline.advance(applied.value.atUs, Number.POSITIVE_INFINITY);
      this.#rest();
    }
    return applied;
  }

  /** Replaces the scheduled future inputs with `coming`. */
  plan(coming: readonly InputRecord[]): Reply {
    if (this.#going !== undefined) return { ok: false, error: ON_THE_WAY };
    const planned = this.timeline.plan(coming, `plan at t ${this.run.world.nowUs / 1e6} s`);
    return planned.ok ? { ok: true, value: null } : planned;
  }

  driving(): Driving {
    const { playing, speed, slowMotion, isLagging, reachedSpeed } = this.#pacer;
    return {
      playing: playing || (this.#going !== undefined && this.#wantsToPlay),
      speed,
      ...(slowMotion !== undefined && { slowMotion }),
      ...(isLagging && { isLagging }),
      ...(reachedSpeed !== undefined && { reachedSpeed }),
      ...(this.#holds && { holds: true }),
      untilUs: Number.isFinite(this.#untilUs) ? this.#untilUs : null,
      seekPercent: this.#going === undefined ? null : percentOf(this.timeline, this.#going),
      ...(this.#going?.isOpening && this.#openingAtUs !== undefined && { openingAtUs: this.#openingAtUs }),
      ...(this.#seekId !== undefined && { seekId: this.#seekId }),
      eventsPerSecond: playing ? this.#rate.perSecond() : 0,
      ...(this.#id !== undefined && this.#legs === undefined && { runId: this.#id }),
    };
  }

  /** Returns the number of events handled. */
  #playTowards(goalUs: number, eventsMax: number): number {
    const { domain, world } = this.run;
    const awaited = this.#awaited;
    if (awaited === undefined) return this.timeline.advance(goalUs, eventsMax);
    let handled = 0;
    for (let more = EVENTS_PER_LOOK; more >= EVENTS_PER_LOOK && handled < eventsMax; handled += more) {
      const from = domain.count;
      more = this.timeline.advance(goalUs, EVENTS_PER_LOOK);
      if (!domain.since(from).some((event) => matches(event, awaited))) continue;
      this.#awaited = undefined;
      this.#pacer.setSlowMotion(awaited.speed);
      this.#pacer.start(this.#clock(), world.nowUs);
      return 0;
    }
    return handled;
  }

  /** Schedules the input that ends this action after `forUs`. */
  #endAfter({ atUs, action }: InputRecord, forUs: number): void {
    const [, end] = compilePlan([{ atUs, forUs, action }], this.run.world.actions);
    if (end === undefined) return;
    // The action itself is still to come: an input takes effect 1 µs after it is given.
    const coming = [...this.timeline.coming(), end];
    this.timeline.plan(
      coming.sort((a, b) => a.atUs - b.atUs),
      "",
    );
  }

  #command(transport: Transport): string | undefined {
    switch (transport.kind) {
      case "play":
        this.#play();
        return undefined;
      case "pause":
        this.#pause();
        return undefined;
      case "holds":
        this.#holds = transport.isOn;
        return undefined;
      case "hash_seconds":
        this.#hashesSeconds = transport.isOn;
        return undefined;
      case "speed":
      case "slow_motion":
        if (transport.speed !== null && !(transport.speed > 0)) return "speed must be above 0";
        this.#awaited = "from" in transport ? { ...transport.from, speed: transport.speed } : undefined;
        if (transport.kind === "speed") this.#pacer.setSpeed(transport.speed);
        else this.#pacer.setSlowMotion(this.#awaited ? null : transport.speed);
        if (this.#pacer.playing) this.#pacer.start(this.#clock(), this.run.world.nowUs);
        return undefined;
      case "run_until":
        return this.#runUntil(transport.us);
      case "step_event":
        this.#step(() => this.timeline.stepEvent());
        return undefined;
      case "step_event_back":
        return this.#stepBack();
      case "step_time": {
        const goalUs = Math.max(0, this.run.world.nowUs + transport.us);
        if (!(transport.us > 0)) return this.#command({ kind: "seek", us: goalUs });
        this.#step(() => this.timeline.advance(goalUs, Number.POSITIVE_INFINITY));
        return undefined;
      }
      default:
        return this.#travel(transport);
    }
  }

  /** Commands that lead to another moment or branch. */
  #travel(transport: Transport): string | undefined {
    const playsOn = (transport.kind === "undo" || transport.kind === "redo") && this.#pacer.playing;
    const fromUs = this.run.world.nowUs;
    const seeking = seekOf(this.timeline, transport);
    if (!seeking.ok) return seeking.error;
    this.#pacer.stop();
    this.#hasRunOut = false;
    this.#wantsToPlay = playsOn;
    if (transport.kind === "seek") this.#seekId = transport.id ?? this.#seekId;
    this.#going = seeking.value === undefined ? undefined : { ...seeking.value, fromUs };
    this.#isSeekNew = this.#going !== undefined;
    if (this.#going === undefined) this.#rest();
    return undefined;
  }

  #go(going: Going): boolean {
    const { run, timeline } = this;
    const { target, onArrival, isOpening } = going;
    let isThere = false;
    const budgetMs = this.#isSeekNew ? SEEK_BUDGET_MS.first : SEEK_BUDGET_MS.later;
    this.#isSeekNew = false;
    this.#slice(budgetMs, (events) => {
      isThere = timeline.goTowards(target, events, isOpening);
      return isThere || run.stopped || this.#isOutOfReach(target) ? 0 : events;
    });
    if (this.#legs !== undefined && run.stopped) run.goOn();
    const goesOn = !isThere && !run.stopped && !this.#isOutOfReach(target);
    if (goesOn) return true;
    this.#going = undefined;
    if (isThere) onArrival?.();
    this.#digestedNodes = 0;
    // At the frontier the branch needs the hash, and an older hash of the same microsecond would pass for the new one.
    if (timeline.isPast && run.hashAtUs !== run.world.nowUs) this.#isHashDue = true;
    else this.#rest();
    if (this.#nextLeg()) return true;
    if (this.#wantsToPlay) this.#play();
    return this.#pacer.playing || this.#isHashDue;
  }

  #goForward(budgetMs: number): boolean {
    const { run, timeline } = this;
    const forward = this.#forward;
    if (forward === undefined) return false;
    this.#slice(budgetMs, (events) => {
      forward.goalUs ??= forward.times.next().value;
      if (forward.goalUs === undefined || run.stopped) {
        this.#forward = undefined;
        return 0;
      }
      if (timeline.advance(forward.goalUs, events) < events) forward.goalUs = undefined;
      return events;
    });
    if (this.#forward !== undefined) return true;
    if (this.#pacer.playing) this.#pacer.start(this.#clock(), run.world.nowUs);
    else if (this.#hasRunOut) this.#runOut();
    else this.#pause();
    return this.#pacer.playing;
  }

  #runOut(): void {
    this.#pause();
    this.#hasRunOut = true;
  }

  #nextLeg(): boolean {
    const leg = this.#legs?.next();
    if (leg === undefined || leg.done === true) this.#legs = undefined;
    else this.#going = { ...leg.value, fromUs: this.run.world.nowUs, isOpening: true };
    return this.#legs !== undefined;
  }

  /** True when no events are left, or the target event is not on this branch. */
  #isOutOfReach(target: Target): boolean {
    const isOver = !Number.isFinite(this.run.world.nextTimeUs()) && target.kind !== "time";
    return isOver || (target.kind === "event" && !this.timeline.isPast);
  }

  #play(): void {
    const { run } = this;
    if (run.stopped) run.goOn();
    if (run.world.nowUs >= this.#untilUs) this.#untilUs = Number.POSITIVE_INFINITY;
    this.#hasRunOut = false;
    this.#wantsToPlay = true;
    if (this.#going === undefined) this.#pacer.start(this.#clock(), run.world.nowUs);
  }

  #pause(): void {
    this.#hasRunOut = false;
    this.#pacer.stop();
    this.#wantsToPlay = false;
    this.#going = undefined;
    this.run.finishInstant();
    this.#rest();
  }

  #step(move: () => unknown): void {
    this.#pause();
    if (this.run.stopped) this.run.goOn();
    move();
    this.#rest();
  }

  #stepBack(): string | undefined {
    this.#pacer.stop();
    this.#hasRunOut = false;
    this.#wantsToPlay = false;
    this.#going = undefined;
    const hasStepped = this.timeline.stepBack();
    this.#rest();
    return hasStepped ? undefined : (this.timeline.recording().off ?? "Already at the start of the run.");
  }

  #runUntil(us: number): string | undefined {
    const { nowUs } = this.run.world;
    if (!(us > nowUs)) return `the stop time must be later than now (t ${nowUs / 1e6} s)`;
    this.#untilUs = us;
    this.#play();
    return undefined;
  }

  /** Returns whether there is more to do. */
  #hashSlice(): boolean {
    const endMs = this.#clock() + FRAME_BUDGET_MS;
    while (this.run.prepareHash(this.#digestedNodes++)) {
      this.#isOverBudget = this.#clock() >= endMs;
      if (this.#isOverBudget) return true;
    }
    this.#rest();
    return false;
  }

  #rest(): void {
    this.#isHashDue = false;
    this.run.refreshHash();
    this.timeline.rest();
  }

  /** Calls `move` until it handles less than a slice or the time is up. Returns the number of events handled. */
  #slice(budgetMs: number, move: (eventsMax: number) => number): number {
    const endMs = this.#clock() + budgetMs;
    let events = 0;
    do {
      const handled = move(EVENTS_PER_SLICE);
      events += handled;
      if (handled < EVENTS_PER_SLICE) return events;
    } while (this.#clock() < endMs);
    this.#isOverBudget = true;
    return events;
  }
}
