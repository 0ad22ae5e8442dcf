/**
 * The state and the commands of one figure, without React.
 *
 * Invariants
 * - Commands run one after the other, and none rejects: a failure becomes `problem`.
 * - The frame is that of one moment at which the run has been, never one on the way of a seek.
 * - The run plays only while the figure is visible. Otherwise it computes only for a command.
 * - `spec` and the frame's time are enough to open the run again, so the worker may be taken away between commands.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { AssignsByView, RunAssigns } from "#worker/assigns/views.ts";
import { loadCode } from "#worker/load-code.ts";
import { failureOf } from "../../state/arrival.ts";
import { createDrawClock } from "../../state/draw-clock.ts";
import type { PageId } from "../../state/navigation/index.ts";
import type { RunState } from "../../state/run-store.ts";
import type { StoryStep, TopicInput, TopicOf, TopicParts } from "../picture/contract.ts";
import { loadTopic } from "../use-page.tsx";
import { accepted, type Connection, show } from "./connection.ts";
import { applyEffects, commandsTo, type Effect, type EffectTarget } from "./effects.ts";
import type { FigureMoment } from "./handle.ts";
import { LOOKS_AHEAD_US, toNextMessage } from "./next-message.ts";
import type { Holder, Need, Pool } from "./pool.ts";
import type { FigureSpec } from "./spec.ts";

export interface PlayerState {
  /** The figure as it opens, and as Reset restores it. */
  readonly opening: FigureSpec;
  /** The latest time that has been shown since then. A run that stops early has reached the time that it was going to. */
  readonly furthestUs: number;
  /** Whether the reader has acted on the run since then. */
  readonly isAltered: boolean;
  /** With the reader's actions, and the present range. */
  readonly spec: FigureSpec;
  readonly frame?: { readonly run: RunAssigns; readonly assigns: TopicInput<PageId>["assigns"] };
  /** What a user's code has printed and achieved up to the frame. */
  readonly output?: AssignsByView["output"] | undefined;
  /** Undefined while it loads, and null if the page has no picture. */
  readonly topicOf?: TopicOf<PageId> | null;
  readonly selection: string | null;
  /** It stays true while the figure waits to be visible. */
  readonly isPlaying: boolean;
  /** Where the newest seek is going. */
  readonly targetUs?: number | undefined;
  /** How often it has played to where it stops by itself: its end, its last event, or an invariant violation. */
  readonly endings: number;
  readonly problem?: string | undefined;
}

interface PlayerOptions {
  /** Refuses an effect by returning false, as an embed does for the locks of its link. */
  readonly allows?: (effect: Effect) => boolean;
}

export class Player implements Holder {
  readonly store: StoreApi<PlayerState>;
  readonly #pool: Pool;
  readonly #options: PlayerOptions;
  readonly #clock = createDrawClock(() => performance.now());
  readonly #commands = commandsTo(
    (effect) => void (this.#collected?.push(effect) ?? this.#perform([effect], true)),
  );
  #connection: Connection | undefined;
  #unsubscribe: (() => void) | undefined;
  #queue: Promise<void> = Promise.resolve();
  #queued = 0;
  /** The effects of the press that is under way. */
  #collected: Effect[] | undefined;
  /** The latest time that has been shown since the last action. */
  #reachedUs = 0;
  /** The time at which the worker was told to play; undefined while it is paused. */
  #playsFromUs: number | undefined;
  #presses: readonly StoryStep[] = [];
  #isVisible = false;
  #isUsed = false;
  #isPressed = false;
  #isReserved = false;
  #isClosed = false;

  constructor(opening: FigureSpec, pool: Pool, options: PlayerOptions = {}) {
    this.#pool = pool;
    this.#options = options;
    this.store = createStore<PlayerState>(() => ({
      opening,
      furthestUs: 0,
      isAltered: false,
      spec: opening,
      selection: null,
      isPlaying: false,
      endings: 0,
    }));
  }

  get opening(): FigureSpec {
    return this.store.getState().opening;
  }

  /** Null until the run has loaded, and if it has nothing for the page. */
  topic({ frame, topicOf, spec, selection }: PlayerState = this.store.getState()): TopicParts | null {
    if (frame === undefined || topicOf == null) return null;
    const { playing } = frame.run;
    const { drawTimeUs } = this.#clock;
    const own = { params: spec.params, setParams: this.setParams, selection, select: this.#select };
    const parts = topicOf({
      ...frame,
      ...this.#commands,
      ...own,
      playing,
      drawTimeUs,
      startUs: spec.startUs,
    });
    if (parts === null || spec.button === undefined) return parts;
    return { ...parts, action: { label: spec.button, onPress: () => undefined } };
  }

  moment(): FigureMoment | null {
    const { spec, frame } = this.store.getState();
    const topic = this.topic();
    if (frame === undefined || topic === null) return null;
    return {
      spec,
      opening: this.opening,
      isUntouched: !this.#isPressed,
      presses: this.#presses,
      nowUs: frame.run.nowUs,
      outcome: topic.outcome,
      steps: topic.steps ?? [],
      stepping: topic.stepping,
    };
  }

  /** Computes the frame, if there is none yet or the last attempt has failed. */
  load(): Promise<void> {
    const { frame, problem } = this.store.getState();
    if (frame !== undefined && problem === undefined) return Promise.resolve();
    return this.#enqueue(async () => void (await this.#connect()));
  }

  /** Resolves to whether the button could be pressed. */
  async press(plays = true): Promise<boolean> {
    this.#isUsed = true;
    await this.#queue;
    await this.load();
    const action = this.topic()?.action;
    if (action?.onPress === undefined) return false;
    const effects: Effect[] = [];
    this.#collected = effects;
    try {
      action.onPress();
    } finally {
      this.#collected = undefined;
    }
    this.#isPressed = true;
    const atUs = this.store.getState().frame?.run.nowUs ?? 0;
    this.#presses = [...this.#presses.filter((one) => one.atUs < atUs), { atUs, caption: action.label }];
    if (effects.length > 0) await this.#perform(effects, plays);
    else if (plays && action.leavesClock !== true) await this.play();
    return this.store.getState().problem === undefined;
  }

  /** What a presenter's clicker does: it presses the button unless the reader has, and plays to the end. */
  async playThrough(): Promise<void> {
    const { isPlaying, frame, spec, endings } = this.store.getState();
    if (isPlaying) return;
    if (this.#isPressed) return this.play();
    if (frame !== undefined && frame.run.nowUs > spec.startUs) await this.seek(spec.startUs);
    await this.press();
    // The picture may have no button, or one that is locked or leaves the clock alone.
    const now = this.store.getState();
    const hasMovedOn = now.isPlaying || now.targetUs !== undefined || now.endings > endings;
    if (!hasMovedOn && now.problem === undefined) await this.play();
  }

  /** Opens the run at once, also out of sight, and keeps its worker until the returned function is called. */
  reserve(): () => void {
    this.#isReserved = true;
    const { frame, spec } = this.store.getState();
    // A figure that has been played already shows what the room is to see.
    if ((frame?.run.nowUs ?? 0) <= spec.startUs) void this.#enqueue(async () => void (await this.#connect()));
    return () => {
      this.#isReserved = false;
      this.#pool.update();
    };
  }

  /** At its end it plays again from the start. */
  play(): Promise<void> {
    const { frame, spec, targetUs = frame?.run.nowUs ?? 0 } = this.store.getState();
    if (targetUs >= spec.endUs) void this.seek(spec.startUs);
    return this.#setPlaying(true);
  }

  pause(): Promise<void> {
    return this.#setPlaying(false);
  }

  /** Of several seeks that wait, only the newest is made. */
  seek(us: number): Promise<void> {
    this.#isUsed = true;
    this.store.setState({ isPlaying: false, targetUs: us });
    return this.#enqueue(async () => {
      if (this.store.getState().targetUs !== us) return;
      await this.#show(us);
      this.#reach(us);
      if (this.store.getState().targetUs === us) this.store.setState({ targetUs: undefined });
    });
  }

  /** Pauses at the next step of the picture's protocol, or at the end. Each press is one step, however quickly they follow. */
  nextMessage(): Promise<void> {
    this.#isUsed = true;
    this.store.setState({ isPlaying: false });
    return this.#enqueue(async () => {
      const { frame, spec } = this.store.getState();
      if (frame === undefined) return;
      const momentAt = (nowUs: number) => {
        const { isPlaying, targetUs } = this.store.getState();
        return { nowUs, stepping: isPlaying || targetUs !== undefined ? undefined : this.topic()?.stepping };
      };
      const from = momentAt(frame.run.nowUs);
      const endUs = Number.isFinite(spec.endUs) ? spec.endUs : from.nowUs + LOOKS_AHEAD_US;
      const { nowUs } = await toNextMessage(from, endUs, async (us) => momentAt(await this.#show(us)));
      if (nowUs > from.nowUs && nowUs >= spec.endUs) this.#end();
    });
  }

  reset(): Promise<void> {
    return this.#restart(() => this.opening, false);
  }

  /** Plays another run of the same page from its start. Reset then returns to that run. */
  playInstead(opening: FigureSpec): Promise<void> {
    return this.#restart(() => opening, true);
  }

  #restart(openingOf: () => FigureSpec, isPlaying: boolean): Promise<void> {
    [this.#isUsed, this.#isPressed, this.#presses] = [true, false, []];
    this.store.setState({ isPlaying, selection: null });
    return this.#enqueue(async () => {
      const opening = openingOf();
      this.store.setState({ opening, furthestUs: 0, isAltered: false });
      try {
        await this.#open(opening, opening.startUs);
      } catch (error) {
        // "Try again" must open this run, and not the one that it replaces.
        this.store.setState({ spec: opening });
        throw error;
      }
    });
  }

  async showEnd(): Promise<void> {
    if (!this.#isPressed) await this.press(false);
    if (this.store.getState().problem === undefined) await this.seek(this.store.getState().spec.endUs);
  }

  setVisible(isVisible: boolean): void {
    if (isVisible === this.#isVisible) return;
    this.#isVisible = isVisible;
    if (this.store.getState().isPlaying) void this.#enqueue(async () => undefined);
    else this.#pool.update();
  }

  close(): void {
    this.#isClosed = true;
    this.#pool.leave(this);
  }

  need(): Need {
    if (this.#isReserved) return "reserved";
    if (this.#queued > 0) return this.#isUsed ? "working" : "opening";
    if (this.#playsFromUs !== undefined) return "playing";
    return this.#isUsed && this.#isVisible ? "paused" : "idle";
  }

  evict(): void {
    this.#unsubscribe?.();
    this.#connection = undefined;
    const { frame } = this.store.getState();
    if (this.#playsFromUs === undefined || frame === undefined) return;
    this.#playsFromUs = undefined;
    const run = { ...frame.run, playing: false };
    this.#clock.observe(run);
    this.store.setState({ isPlaying: false, frame: { ...frame, run } });
  }

  readonly #select = (selection: string | null): void => this.store.setState({ selection });

  readonly setParams = (params: FigureSpec["params"]): void => {
    this.#isUsed = true;
    this.store.setState(({ spec }) => ({ spec: { ...spec, params } }));
    void this.#enqueue(async () => {
      const { client } = await this.#connect();
      accepted(await client.mount({ view: this.opening.page, params }));
    });
  };

  #setPlaying(isPlaying: boolean): Promise<void> {
    this.#isUsed = true;
    this.store.setState({ isPlaying });
    return this.#enqueue(async () => undefined);
  }

  /** After each command, the worker is made to play or pause as the state says. */
  #enqueue(work: () => Promise<void>): Promise<void> {
    this.#queued++;
    this.#queue = this.#queue.then(async () => {
      try {
        if (this.#isClosed) return;
        await work();
        await this.#playOrPause();
      } catch (error) {
        this.#fail(error instanceof Error ? error.message : String(error));
      } finally {
        this.#queued--;
        this.#pool.update();
      }
    });
    return this.#queue;
  }

  /** The worker is given up, because its state is unknown. The next command opens the run at the frame shown. */
  #fail(problem: string): void {
    this.#pool.leave(this);
    if (!this.#isClosed) this.store.setState({ problem, isPlaying: false, targetUs: undefined });
  }

  async #playOrPause(): Promise<void> {
    const shouldPlay = this.store.getState().isPlaying && this.#isVisible;
    if (shouldPlay === (this.#playsFromUs !== undefined)) return;
    if (!shouldPlay) {
      await this.#hold();
      return;
    }
    const { client } = await this.#connect();
    const { spec, frame } = this.store.getState();
    const nowUs = frame?.run.nowUs ?? 0;
    if (nowUs >= spec.endUs) return this.#end();
    this.#playsFromUs = nowUs;
    accepted(
      await client.transport(
        Number.isFinite(spec.endUs) ? { kind: "run_until", us: spec.endUs } : { kind: "play" },
      ),
    );
  }

  /** Pauses at the moment on the screen, which a playing run is a little ahead of. Resolves to whether the reader has gone back to it. */
  async #hold(): Promise<boolean> {
    const shownUs = this.store.getState().frame?.run.nowUs ?? 0;
    const isRewound = shownUs < this.#reachedUs;
    await this.#show(shownUs);
    if (!isRewound) this.#reachedUs = shownUs;
    return isRewound;
  }

  #reach(us: number): void {
    this.store.setState(({ furthestUs }) => ({ furthestUs: Math.max(furthestUs, us) }));
  }

  #end(): void {
    this.#playsFromUs = undefined;
    this.#reach(this.store.getState().spec.endUs);
    this.store.setState(({ endings }) => ({ isPlaying: false, endings: endings + 1 }));
    this.#pool.update();
  }

  async #connect(): Promise<Connection> {
    const { spec, frame } = this.store.getState();
    if (this.#connection === undefined) await this.#open(spec, frame?.run.nowUs ?? spec.startUs);
    if (this.#connection === undefined) throw new Error("The figure was closed.");
    return this.#connection;
  }

  async #open(spec: FigureSpec, us: number): Promise<void> {
    const isAnotherRun = spec !== this.store.getState().spec;
    this.#unsubscribe?.();
    this.#playsFromUs = undefined;
    const connection = this.#connection ?? (await this.#pool.take(this));
    if (connection === undefined) throw new Error("The figure was closed.");
    this.#connection = connection;
    await connection.open(spec, us);
    const run = connection.store.getState().assigns.run as RunAssigns;
    const topicOf = (await loadCode(() => loadTopic(spec.page, run))) ?? null;
    if (isAnotherRun) this.#reachedUs = 0;
    this.#unsubscribe = connection.store.subscribe((state) => this.#receive(state, {}));
    this.#receive(connection.store.getState(), {
      topicOf,
      problem: undefined,
      ...(isAnotherRun && { spec }),
    });
  }

  async #show(us: number): Promise<number> {
    this.#playsFromUs = undefined;
    if (this.#connection === undefined) await this.#open(this.store.getState().spec, us);
    return (await show(await this.#connect(), us)).nowUs;
  }

  #receive(state: RunState, change: Partial<PlayerState>): void {
    const failure = failureOf(state);
    if (failure !== undefined) {
      this.#fail(failure);
      return;
    }
    const { run, timeline, [this.opening.page]: assigns } = state.assigns;
    if (run === undefined || timeline === undefined || assigns === undefined || run.seekPercent !== null)
      return;
    const { spec, furthestUs } = { ...this.store.getState(), ...change };
    const { inputs } = timeline;
    this.#clock.observe(run);
    this.#reachedUs = Math.max(this.#reachedUs, run.nowUs);
    this.store.setState({
      ...change,
      frame: { run, assigns },
      output: state.assigns.output,
      furthestUs: Math.max(furthestUs, run.nowUs),
      spec: inputs === spec.inputs ? spec : { ...spec, inputs },
    });
    if (!run.playing && run.nowUs > (this.#playsFromUs ?? Number.POSITIVE_INFINITY)) this.#end();
    else if (run.playing && this.#queued === 0 && this.#playsFromUs === undefined) {
      // The run of an embed can also be played by its link, or by the dashboard's keys.
      this.#playsFromUs = run.nowUs;
      void this.#setPlaying(true);
    }
  }

  #perform(effects: readonly Effect[], plays: boolean): Promise<void> {
    if (!effects.every(this.#options.allows ?? (() => true))) return Promise.resolve();
    [this.#isUsed, this.#isPressed] = [true, true];
    return this.#enqueue(async () => {
      const connection = await this.#connect();
      this.store.setState({ isAltered: true });
      const isRewound = await this.#hold();
      const { spec, frame } = this.store.getState();
      const before = { opening: this.opening, spec, run: frame?.run as RunAssigns, isRewound };
      const after = await applyEffects(effects, this.#targetOn(connection), before);
      this.#reachedUs = await this.#show(after.nowUs);
      const { startUs, endUs } = after.spec;
      this.store.setState((now) => ({ spec: { ...now.spec, startUs, endUs }, isPlaying: plays }));
    });
  }

  #targetOn({ client }: Connection): EffectTarget {
    return {
      seek: (us) => this.#show(us),
      act: async (action, forUs) => accepted(await client.act(action, forUs)),
      plan: async (coming) => accepted(await client.plan(coming)),
      transport: async (command) => accepted(await client.transport(command)),
      open: (spec) => this.#open(spec, spec.startUs),
    };
  }
}
