/**
 * Saves checkpoints of a run's first branch, and finds them again after a reload or for a link that was opened before.
 *
 * Invariants
 * - It is only a cache. No method rejects: after any failure the run is replayed, or is not saved.
 * - A checkpoint is used only by the same build, for the same run with the same inputs up to its moment.
 */

import type { Run } from "#analysis/run/run.ts";
import { isBefore, type Place, type StoredCheckpoint } from "#analysis/timeline/checkpoint.ts";
import type { SavedFrontier, Timeline } from "#analysis/timeline/timeline.ts";
import { assert } from "#beam/base/index.ts";
import { needsConsole } from "#beam/world/console.ts";
import { type Packed, packState, type Scope, unpackState, writeCanonical } from "./portable.ts";
import {
  listEntries,
  openStore,
  readState,
  replaceEntries,
  type StoredEntry,
  writeState,
} from "./resume-store.ts";

/** The least work between two checkpoints. Less is replayed about as fast as a checkpoint is read. */
const GAP_MIN_MS = { paused: 250, playing: 1_000 };
/** While playing, the work between two checkpoints is at least so many times what one costs. */
const COST_SHARE = 10;
/** It is also at least this share of all work so far, so that a page that plays for days writes ever less. */
const AGE_SHARE = 1 / 40;
/** Longer than the gap between two steps of a held key. */
const REST_MS = 400;
/** Of one run: the newest checkpoint, and older ones for seeking back. */
const SPREAD_MAX = 6;
/** Opening the database waits while a hung tab blocks its deletion. */
const OPEN_WAIT_MS = 3_000;

export interface ResumeOptions {
  readonly clock: () => number;
  readonly defer: (callback: () => void, delayMs: number) => void;
  /** Differs between any two builds of the worker. */
  readonly build: string;
}

export interface Resumption {
  readonly nowUs: number;
  /** Takes the run's new timeline to the checkpoint. */
  readonly resume: (timeline: Timeline) => void;
}

export class ResumeCache {
  readonly #run: Run;
  readonly #options: ResumeOptions;
  /** It has the inputs that the run was opened with, which the first branch keeps. */
  readonly #scope: Scope;
  readonly #store = openStore().catch(() => undefined);
  /** The run's work at the last checkpoint, and at the last one of a pause. */
  #savedWorkMs = 0;
  #pausedWorkMs = 0;
  /** What the last two checkpoints have cost. The lower one counts, so that a garbage collection delays nothing. */
  #costsMs: readonly [number, number] = [0, 0];
  #isClosed = false;

  constructor(run: Run, options: ResumeOptions) {
    this.#run = run;
    this.#options = options;
    this.#scope = { code: run.world.code, inputs: run.world.inputs.slice() };
  }

  /** The latest usable checkpoint up to this time. The run must be at its start, and stays there. */
  async find(untilUs: number): Promise<Resumption | undefined> {
    const late = new Promise<undefined>((resolve) =>
      this.#options.defer(() => resolve(undefined), OPEN_WAIT_MS),
    );
    const store = await Promise.race([this.#store, late]);
    if (store === undefined) return undefined;
    const usable = this.#listOwn(await listEntries(store).catch(() => []), untilUs);
    const read = (entry: StoredEntry): Promise<Packed | undefined> =>
      readState(store, entry).catch(() => undefined);
    for (let entry = usable.pop(); entry !== undefined; entry = usable.pop()) {
      const state = await read(entry);
      const saved = state && this.#unpack(state, true);
      if (saved === undefined) continue;
      const { nowUs, work } = entry.place;
      const { isPause } = entry;
      const spread = thin([...usable, entry]);
      const resume = (timeline: Timeline): void => {
        timeline.resumeAt(saved);
        this.#savedWorkMs = work;
        if (isPause) this.#pausedWorkMs = work;
        for (const one of spread)
          void (one === entry ? Promise.resolve(state) : read(one)).then(
            (packed) => packed && this.#addStored(timeline, one.place, packed),
          );
      };
      return { nowUs, resume };
    }
    return undefined;
  }

  /** To be called after each slice of work. It saves a checkpoint if one is due. */
  offer(timeline: Timeline, isPaused: boolean): void {
    const { steps, nowUs } = this.#run.world;
    const gapMs = timeline.work - this.#savedWorkMs;
    const playingGapMs = Math.max(COST_SHARE * Math.min(...this.#costsMs), AGE_SHARE * timeline.work);
    if (!isPaused && gapMs >= Math.max(GAP_MIN_MS.playing, playingGapMs)) this.#save(timeline, false);
    if (!isPaused) return;
    this.#options.defer(() => {
      const { world } = this.#run;
      const isStill = world.steps === steps && world.nowUs === nowUs;
      if (isStill && timeline.work - this.#pausedWorkMs >= GAP_MIN_MS.paused) this.#save(timeline, true);
    }, REST_MS);
  }

  /** With `isFaulty`, the run's checkpoints are deleted, so that it is replayed when it is next opened. */
  async close(isFaulty: boolean): Promise<void> {
    this.#isClosed = true;
    const store = await this.#store;
    if (store !== undefined && isFaulty)
      await replaceEntries(store, (all) => this.#listOwn(all, Number.POSITIVE_INFINITY)).catch(
        () => undefined,
      );
    store?.close();
  }

  #save(timeline: Timeline, isPause: boolean): void {
    const { world, checks } = this.#run;
    // Console entries are a user's code, which may keep state outside the world. A replay must stop at a violation.
    if (this.#isClosed || needsConsole(world.inputs) || checks.firstViolation !== undefined) return;
    if (!timeline.canSaveFrontier) return;
    const startedMs = this.#options.clock();
    this.#savedWorkMs = timeline.work;
    if (isPause) this.#pausedWorkMs = timeline.work;
    this.#write(timeline, isPause).catch(() => undefined);
    this.#costsMs = [this.#options.clock() - startedMs, this.#costsMs[0]];
  }

  /** It has read all that it needs of the run before it first waits. */
  async #write(timeline: Timeline, isPause: boolean): Promise<void> {
    const { world } = this.#run;
    const saved = timeline.saveFrontier(isPause);
    const { capture: _, ...place } = saved.checkpoint;
    const state = packState({ saved, hash: world.hash() }, world);
    const entry = { key: this.#keyAt(place.nowUs), place, isPause };
    const store = await this.#store;
    const listSurplus = (earlier: readonly StoredEntry[]): readonly StoredEntry[] => {
      const own = this.#listOwn(earlier, place.nowUs);
      const kept = thin([...own.filter((one) => !one.isPause), entry]);
      return own.filter((one) => !isBefore(one.place, place) || !(one.isPause || kept.includes(one)));
    };
    if (store === undefined) return this.close(false);
    await writeState(store, { ...entry, state }, listSurplus).catch(() => this.close(false));
  }

  /** With `isVerified`, the run is put into the state for a moment, and must then have the hash that it had. */
  #unpack(state: Packed, isVerified: boolean): SavedFrontier | undefined {
    const run = this.#run;
    const given = run.world.givenInputs();
    const before = isVerified ? run.capture() : undefined;
    try {
      const { saved, hash } = unpackState(state, this.#scope) as { saved: SavedFrontier; hash: string };
      if (!isVerified) return saved;
      run.restore(saved.checkpoint.capture);
      assert(run.world.hash() === hash, "the restored state differs");
      run.world.replaceGiven(given);
      return saved;
    } catch {
      return undefined;
    } finally {
      if (before !== undefined) run.restore(before);
    }
  }

  #addStored({ branches: [first] }: Timeline, place: Place, state: Packed): void {
    const stored = first?.stored ?? [];
    const checkpoint: StoredCheckpoint = {
      ...place,
      load: () => {
        const saved = this.#unpack(state, false);
        if (saved === undefined) stored.splice(stored.indexOf(checkpoint), 1);
        return saved?.checkpoint;
      },
    };
    stored.splice(stored.findLastIndex((one) => isBefore(one, place)) + 1, 0, checkpoint);
  }

  /** The checkpoints of this run up to a time, in order of time. */
  #listOwn(entries: readonly StoredEntry[], untilUs: number): StoredEntry[] {
    return entries
      .filter(({ key, place }) => place?.nowUs <= untilUs && key === this.#keyAt(place.nowUs))
      .sort((a, b) => a.place.nowUs - b.place.nowUs || a.place.steps - b.place.steps);
  }

  #keyAt(nowUs: number): string {
    const { world } = this.#run;
    const inputs = world.givenInputs().filter(({ atUs }) => atUs <= nowUs);
    return writeCanonical([
      this.#options.build,
      world.scenario.id,
      world.seed,
      world.parameters,
      world.defects,
      inputs,
    ]);
  }
}

/** Keeps the newest, and drops those that leave the smallest gaps. */
function thin<T extends { readonly place: Place }>(all: readonly T[]): readonly T[] {
  if (all.length <= SPREAD_MAX) return all;
  const gaps = all.slice(1).map(({ place }, index) => place.steps - (all[index - 1]?.place.steps ?? 0));
  return thin(all.toSpliced(gaps.indexOf(Math.min(...gaps)), 1));
}
