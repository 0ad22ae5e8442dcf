/**
 * The timeline: a run that can be rewound, replayed and forked.
 *
 * The run object stays the same; its state is restored from a checkpoint and run forward. Acting on a past moment
 * opens a branch, so nothing that has happened is ever lost.
 *
 * Invariants
 * - The state at a moment of a branch does not depend on how it was reached: same hash, same samples, same checks.
 * - The run's trace never holds a record that is not in the past of the present moment.
 * - Neither meter, budget nor cache changes anything but how long a move takes.
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Pid } from "#beam/kernel/index.ts";
import { checkAction } from "#beam/world/check-action.ts";
import type { Action, InputRecord } from "#beam/world/input.ts";
import { findPressStart } from "#beam/world/press.ts";
import { actionText } from "../narration/action-descriptions.ts";
import type { Run } from "../run/run.ts";
import { aimedAtLiving } from "../run/successor.ts";
import { listShownLengths } from "../run/trace-tails.ts";
import { type Branch, commonSeqs, type Frontier, frontierOf, makeBranch } from "./branch.ts";
import {
  type Checkpoint,
  isBefore,
  type Moment,
  momentOf,
  type Place,
  type StoredCheckpoint,
} from "./checkpoint.ts";
import type { CheckpointCache } from "./checkpoint-cache.ts";
import { type Exchanges, startExchanges } from "./exchanges.ts";
import { type Mark, markOfEvent, markOfInput, withMarks } from "./marks.ts";
import { isApproaching } from "./near.ts";
import { firstOf, loaded, nearestIn, sampleAt } from "./past.ts";
import { budgetOf, Recorder, type RecorderOptions, type Recording } from "./recorder.ts";
import { goTowards, isAhead, isBehind, isReached, type Target } from "./target.ts";

/** By default, work is counted in events. */
export interface TimelineOptions extends Partial<RecorderOptions> {
  readonly run: Run;
}

const INTERVAL_EVENTS = 2_000;
/** Where a change of branch or an undo leads, and what to do on arrival. */
export interface Move {
  readonly target: Target;
  readonly onArrival?: () => void;
}

/** The furthest moment of the first branch, with all that the timeline has recorded on the way there. */
export interface SavedFrontier {
  readonly checkpoint: Checkpoint;
  readonly binUs: number;
  readonly counts: readonly number[];
  readonly marks: readonly Mark[];
}

export class Timeline {
  readonly run: Run;
  readonly branches: Branch[] = [];
  /** Counts restores, so that incremental readers know when to start over. */
  jumps = 0;
  /** Present from the first console entry on. */
  exchanges: Exchanges | undefined = undefined;
  #branch: Branch;
  #undone: { readonly branch: Branch; readonly moment: Moment }[] = [];
  /** The target time while `goTowards` runs, else 0. */
  #seekUs = 0;
  #isOpening = false;
  readonly #recorder: Recorder;

  constructor({ run, interval = INTERVAL_EVENTS, budgetBytes = budgetOf(run), ...more }: TimelineOptions) {
    this.run = run;
    this.#branch = makeBranch(run, "main", "main", undefined);
    this.branches.push(this.#branch);
    run.knownSample = (atUs) => sampleAt(this.#branch, atUs);
    run.onConsoleEvent = () => {
      this.exchanges ??= startExchanges(this);
    };
    const meter = more.meter ?? (() => run.world.events);
    this.#recorder = new Recorder(run, this.branches, { ...more, meter, interval, budgetBytes });
    this.#recorder.take(this.#branch, undefined);
  }

  get branch(): Branch {
    return this.#branch;
  }

  /** Whether the current moment lies before the branch's frontier. */
  get isPast(): boolean {
    return isBefore(momentOf(this.run), this.#branch.frontier);
  }

  recording(): Recording {
    return this.#recorder.recording();
  }

  /** From now on, most checkpoints go to this cache. */
  attachCache(cache: CheckpointCache): void {
    this.#recorder.cache = cache;
  }

  /** From the start of the run to the present moment, in the unit of the meter. */
  get work(): number {
    return this.#recorder.work();
  }

  get canSaveFrontier(): boolean {
    return this.#branch.parent === undefined && !this.isPast && this.recording().off === null;
  }

  /**
   * The checkpoint has all flights, and the trace records that the Events page shows. A paused run's has the whole trace,
   * which costs several times as much.
   */
  saveFrontier(isPaused: boolean): SavedFrontier {
    const { world } = this.run;
    const { density, marks } = this.#branch;
    const lengths = isPaused ? undefined : listShownLengths(world);
    const { capture, ...place } = this.#recorder.mark(lengths);
    const traces = world.nodes.map(({ trace, index }) => trace.tail(lengths?.[index] ?? Infinity));
    const checkpoint = { ...place, capture: { ...capture, traces, flights: world.flights.capture(0) } };
    return { checkpoint, binUs: density.binUs, counts: density.counts.slice(), marks };
  }

  /** Takes a new timeline to the frontier that an earlier one has saved, of a run with the same inputs up to there. */
  resumeAt({ checkpoint, binUs, counts, marks }: SavedFrontier): void {
    this.#restore(checkpoint, undefined);
    this.#branch.frontier = frontierOf(this.run);
    this.#branch.density.restore(binUs, counts);
    this.#branch.marks = marks;
  }

  /** Runs up to `goalUs` or for `maxEvents` events, whichever comes first; the number of events handled. */
  advance(goalUs: number, maxEvents: number): number {
    const { run } = this;
    let count = 0;
    while (count < maxEvents && run.world.nowUs < goalUs && !run.stopped) {
      const binEndUs = this.#branch.density.binEndUs(run.world.nowUs);
      const untilUs = Math.min(goalUs, binEndUs);
      const handled = this.#finishBin(maxEvents - count) || run.advance(untilUs, maxEvents - count);
      this.#afterWork();
      count += handled;
      if (handled === 0 && run.world.nowUs < untilUs) break;
    }
    return count;
  }

  /** A slice may end within a bin's last instant. The rest of it counts for that bin too, or the histogram would depend on slices. */
  #finishBin(maxEvents: number): number {
    const { run } = this;
    const { nowUs } = run.world;
    if (nowUs === 0 || nowUs % this.#branch.density.binUs !== 0) return 0;
    let count = 0;
    while (count < maxEvents && run.world.nextTimeUs() <= nowUs && !run.stopped && run.step()) count++;
    return count;
  }

  stepEvent(): boolean {
    const hasStepped = this.run.stepEvent();
    this.#afterWork();
    return hasStepped;
  }

  /** Restores the checkpoint nearest before the target, unless the run is already closer. `goTowards` continues from there. */
  seek(target: Target): void {
    const best = this.#nearest((checkpoint) => isAhead(target, checkpoint));
    if (best === undefined) return;
    const isForward = !isBehind(target, this.run);
    if (isForward && !isBefore(momentOf(this.run), best)) return;
    this.exchanges?.beforeJump();
    this.#restore(best, undefined);
  }

  /** Goes on towards the target for at most `maxEvents`; true when it is reached. `isOpening`: the user waits to see the run at all. */
  goTowards(target: Target, maxEvents: number, isOpening = false): boolean {
    this.#isOpening = isOpening;
    this.#seekUs = target.kind === "time" ? target.us : 0;
    if (target.kind === "time") this.advance(target.us, maxEvents);
    if (target.kind !== "time" || this.run.world.nowUs >= target.us) goTowards(target, this.run, maxEvents);
    this.#afterWork();
    this.#seekUs = 0;
    this.#isOpening = false;
    return isReached(target, this.run);
  }

  /**
   * Undoes one `stepEvent`: moves to just after the previous event that added a trace record. Returns false when there is
   * none, or when the replay would be too long to do at once.
   */
  stepBack(): boolean {
    const now = momentOf(this.run);
    let from = this.#nearest((checkpoint) => isBefore(checkpoint, now));
    if (from === undefined || this.recording().off !== null) return false;
    this.exchanges?.beforeJump();
    let stop = this.#lastStop(from, now.steps, now);
    while (stop === undefined && from.steps > 0) {
      const later: Place = from;
      from = this.#nearest((checkpoint) => isBefore(checkpoint, later)) ?? firstOf(this.#branch);
      stop = this.#lastStop(from, later.steps, now);
    }
    const target: Target = { kind: "moment", moment: stop ?? from };
    this.#restore(this.#nearest((checkpoint) => isAhead(target, checkpoint)) ?? from, undefined);
    goTowards(target, this.run, Number.POSITIVE_INFINITY);
    return true;
  }

  /** The last moment before `now` that follows a traced event, searching from a checkpoint up to `endSteps`. */
  #lastStop(from: Checkpoint | StoredCheckpoint, endSteps: number, now: Moment): Moment | undefined {
    const { run } = this;
    this.#restore(from, undefined);
    let stop: Moment | undefined;
    while (run.world.steps < endSteps) {
      const marks = run.marks();
      run.step();
      const here = momentOf(run);
      if (run.marks() > marks && isBefore(here, now)) stop = here;
      this.#recorder.afterReplay(this.#branch, from);
    }
    return stop;
  }

  /** Gives an input at the present moment; on a past moment it opens a branch. */
  act(wanted: Action): Result<InputRecord> {
    const { world } = this.run;
    const action = aimedAtLiving(this.run, wanted);
    const problem = checkAction(world, action);
    if (problem !== undefined) return err(problem);
    const given = world.givenInputs();
    if (this.isPast) this.fork(`${actionText(world, action)} at ${secondsText(world.nowUs)}`);
    if (world.actions.get(action.kind).isAnnotation) world.replaceGiven(given);
    const record = world.take(action);
    this.#branch.given = world.givenInputs();
    this.#undone = [];
    return ok(record);
  }

  /** Replaces the future inputs with `coming`, which must all be later than now. At a past moment this opens a branch with the given name. */
  plan(coming: readonly InputRecord[], name: string): Result<null> {
    const { world } = this.run;
    const late = coming.find(({ atUs }) => atUs <= world.nowUs);
    if (late !== undefined)
      return err(`at ${secondsText(late.atUs)}: that has passed, it is ${secondsText(world.nowUs)}`);
    if (this.isPast) this.fork(name);
    world.replaceGiven([...this.#appliedInputs(), ...coming]);
    this.#branch.given = world.givenInputs();
    this.#undone = [];
    return ok(null);
  }

  /** Inputs that are to come, in order of time. */
  coming(): readonly InputRecord[] {
    return this.run.world.givenInputs().slice(this.#appliedInputs().length);
  }

  /** Opens a new branch at the present moment, without the future external inputs. */
  fork(name: string): Branch {
    const { world } = this.run;
    world.replaceGiven(this.#appliedInputs());
    this.exchanges?.beforeJump();
    const parent = this.#branch;
    parent.left = momentOf(this.run);
    this.#branch = makeBranch(this.run, `b${this.branches.length + 1}`, name, parent);
    this.branches.push(this.#branch);
    this.#recorder.take(this.#branch, parent.checkpoints.previous(momentOf(this.run)));
    return this.#branch;
  }

  /** Switches to a branch. Returns a target for the moment at which it was left, or for `us`. */
  open(branch: Branch, us?: number): Target {
    this.exchanges?.beforeJump();
    const from = this.#branch;
    from.left = momentOf(this.run);
    this.#branch = branch;
    const target: Target = us === undefined ? { kind: "moment", moment: branch.left } : { kind: "time", us };
    const best = this.#nearest((checkpoint) => isAhead(target, checkpoint)) ?? firstOf(this.#branch);
    this.#restore(best, commonSeqs(from, branch));
    return target;
  }

  /** The last intervention before the present moment: what `undo` takes back. */
  undoable(): InputRecord | undefined {
    const applied = this.#appliedInputs();
    return applied[findPressStart(applied, applied.length - 1)];
  }

  redoable(): InputRecord | undefined {
    return this.#undone.at(-1)?.branch.given.at(-1);
  }

  /**
   * Undoes the last action by moving to just before it: in the parent branch if the action opened a branch, else in a new
   * one. Returns undefined when there is nothing to undo.
   */
  undo(): Move | undefined {
    const applied = this.#appliedInputs();
    const last = this.undoable();
    if (last === undefined) return undefined;
    const left = { branch: this.#branch, moment: momentOf(this.run) };
    const kept = applied.slice(0, findPressStart(applied, applied.length - 1));
    const target: Target = { kind: "time", us: last.atUs - 1 };
    const { parent, fork } = this.#branch;
    if (parent !== undefined && startsWith(parent.given, kept) && fork.nowUs >= last.atUs - 1) {
      this.open(parent, last.atUs - 1);
      this.#undone.push(left);
      return { target };
    }
    this.seek(target);
    const onArrival = (): void => {
      this.fork(`without ${actionText(this.run.world, last.action)}`);
      left.branch.left = left.moment;
      this.#undone.push(left);
    };
    return { target, onArrival };
  }

  /** Goes back to where the last `undo` was pressed. */
  redo(): Move | undefined {
    const undone = this.#undone.pop();
    if (undone === undefined) return undefined;
    undone.branch.left = undone.moment;
    return { target: this.open(undone.branch) };
  }

  /** Must be called when the run is paused and its hash is up to date. */
  rest(): void {
    const { run } = this;
    pushFrontier(this.#branch, run);
    this.#recorder.rest();
    if (!this.isPast && run.hashAtUs === run.world.nowUs) this.#branch.hash = run.hash;
  }

  #afterWork(): void {
    const now = momentOf(this.run);
    const isReplay = isBefore(now, this.#branch.frontier);
    pushFrontier(this.#branch, this.run);
    const previous = nearestIn(this.#branch, (one) => !isBefore(now, one));
    this.#recorder.afterWork(this.#branch, previous, this.#isOpening);
    if (
      (isReplay || (this.#isOpening && this.#seekUs > 0)) &&
      isApproaching(previous?.nowUs ?? 0, now.nowUs, this.#seekUs)
    )
      this.#recorder.afterReplay(this.#branch, previous);
  }

  /** The latest regular or temporary checkpoint that satisfies the predicate. */
  #nearest(isEarlyEnough: (checkpoint: Place) => boolean): Checkpoint | StoredCheckpoint | undefined {
    const kept = nearestIn(this.#branch, isEarlyEnough);
    const near = this.#recorder.nearest(this.#branch, isEarlyEnough);
    return near === undefined || (kept !== undefined && isBefore(near, kept)) ? kept : near;
  }

  #appliedInputs(): readonly InputRecord[] {
    const { world } = this.run;
    const given = world.givenInputs();
    const scripted = world.scenario.script?.length ?? 0;
    return given.slice(0, given.length - world.controls.pendingInputsAfter(scripted));
  }

  #restore(from: Checkpoint | StoredCheckpoint, knownSeqs: readonly number[] | undefined): void {
    const checkpoint = loaded(this.#branch, from);
    this.run.restore(checkpoint.capture, knownSeqs);
    this.run.world.replaceGiven(this.#branch.given);
    this.#recorder.resume(checkpoint);
    this.jumps++;
  }
}

function startsWith(list: readonly InputRecord[], start: readonly InputRecord[]): boolean {
  return start.every((record, i) => list[i] === record);
}

function secondsText(us: number): string {
  return `${(us / 1e6).toFixed(3).replace(/\.?0+$/, "")} s`;
}

// Records event counts and marks when a branch runs past its furthest point.

/** Records what happened beyond the frontier and moves it to the current moment. Does nothing during replay. */
function pushFrontier(branch: Branch, run: Run): void {
  const { frontier } = branch;
  if (!isBefore(frontier, momentOf(run))) return;
  branch.density.note(run.world.nowUs, run.world.events - frontier.events);
  branch.marks = withMarks(branch.marks, freshMarks(frontier, run));
  branch.frontier = frontierOf(run);
  branch.hash = undefined;
}

function freshMarks(frontier: Frontier, run: Run): readonly Mark[] {
  const { world } = run;
  const scripted = world.scenario.script?.length ?? 0;
  const nameOf = (pid: Pid): string => world.nodes[pid.node]?.find(pid)?.label ?? pid.toString();
  const fresh: Mark[] = [];
  for (const event of run.domain.since(frontier.domainCount)) {
    const mark = markOfEvent(event, nameOf, world);
    if (mark !== undefined) fresh.push(mark);
  }
  for (const note of run.notes.slice(frontier.notes)) fresh.push(markOfInput(note, scripted, world));
  const violation = run.checks.firstViolation;
  if (violation !== undefined && !frontier.violated) {
    const { atUs, text, checker } = violation;
    fresh.push({ id: `violation ${checker}`, atUs, kind: "violation", text, importance: 3 });
  }
  return fresh.sort((a, b) => a.atUs - b.atUs);
}
