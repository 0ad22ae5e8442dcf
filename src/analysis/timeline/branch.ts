/**
 * A branch: one future of a run. It shares the past of its parent up to the fork and has its own inputs, frontier,
 * checkpoints and marks from there on.
 */

import { sum } from "#beam/numeric/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { Run } from "../run/run.ts";
import { type Moment, momentOf, type StoredCheckpoint } from "./checkpoint.ts";
import { Checkpoints } from "./checkpoints.ts";
import type { Mark } from "./marks.ts";

/** The furthest a branch has been run: everything up to here is known. */
export interface Frontier extends Moment {
  readonly events: number;
  /** How far domain events, applied inputs and violations have been scanned for marks. */
  readonly domainCount: number;
  readonly notes: number;
  readonly violated: boolean;
}

export interface Branch {
  readonly id: string;
  name: string;
  readonly parent: Branch | undefined;
  readonly fork: Moment;
  /** Per node the newest event of the trace at the fork. */
  readonly forkSeqs: readonly number[];
  /** External inputs in time order, including inherited and future ones. */
  given: readonly InputRecord[];
  frontier: Frontier;
  /** Hash at the frontier; undefined until the run has paused there. */
  hash: string | undefined;
  /** Where the branch was when another was opened. */
  left: Moment;
  readonly checkpoints: Checkpoints;
  /** Its checkpoints on disk, in time order. They belong to the `CheckpointCache`. */
  readonly stored: StoredCheckpoint[];
  readonly density: Density;
  marks: readonly Mark[];
}

/** A branch that begins at the present moment of the run. */
export function makeBranch(run: Run, id: string, name: string, parent: Branch | undefined): Branch {
  const { world } = run;
  const now = momentOf(run);
  return {
    id,
    name,
    parent,
    fork: now,
    forkSeqs: world.nodes.map((node) => node.trace.seq),
    given: world.givenInputs(),
    frontier: frontierOf(run),
    hash: undefined,
    left: now,
    checkpoints: new Checkpoints(),
    stored: [],
    density: parent === undefined ? new Density() : parent.density.until(now.nowUs, world.events),
    marks: parent?.marks.filter(({ atUs }) => atUs <= now.nowUs) ?? [],
  };
}

export function frontierOf(run: Run): Frontier {
  return {
    ...momentOf(run),
    events: run.world.events,
    domainCount: run.domain.count,
    notes: run.notes.length,
    violated: run.checks.firstViolation !== undefined,
  };
}

/** The branch and its ancestors, up to the root. */
export function lineOf(branch: Branch): readonly Branch[] {
  const line: Branch[] = [];
  for (let at: Branch | undefined = branch; at !== undefined; at = at.parent) line.push(at);
  return line;
}

/**
 * Per node the newest event that lies in the past of both branches; undefined when they are the same, where the
 * earlier of two moments decides.
 */
export function commonSeqs(a: Branch, b: Branch): readonly number[] | undefined {
  if (a === b) return undefined;
  const ofA = lineOf(a);
  const ofB = lineOf(b);
  const shared = ofA.find((branch) => ofB.includes(branch));
  const leaving = [ofA, ofB].flatMap((line) => {
    const first = line[line.indexOf(shared as Branch) - 1];
    return first === undefined ? [] : [first.forkSeqs];
  });
  const [one = [], other = one] = leaving;
  return one.map((seq, node) => Math.min(seq, other[node] ?? seq));
}

// A histogram of a branch's events over time. Bins start at time 0 and double in width when there are too many, so that a
// run of any length fits one picture.

const BINS_MAX = 512;
const FIRST_BIN_US = 100_000;

class Density {
  binUs: number;
  #counts: number[];

  constructor(binUs = FIRST_BIN_US, counts: readonly number[] = []) {
    this.binUs = binUs;
    this.#counts = counts.slice();
  }

  get counts(): readonly number[] {
    return this.#counts;
  }

  restore(binUs: number, counts: readonly number[]): void {
    this.binUs = binUs;
    this.#counts = counts.slice();
  }

  /** Where the bin of `nowUs` ends: events should be noted at least once per bin. */
  binEndUs(nowUs: number): number {
    return (Math.floor(nowUs / this.binUs) + 1) * this.binUs;
  }

  /** Notes `events` that happened shortly before or at `nowUs`. */
  note(nowUs: number, events: number): void {
    const bin = Math.max(0, Math.ceil(nowUs / this.binUs) - 1);
    if (bin >= BINS_MAX) {
      this.#widen();
      this.note(nowUs, events);
      return;
    }
    while (this.#counts.length <= bin) this.#counts.push(0);
    this.#counts[bin] = (this.#counts[bin] as number) + events;
  }

  /** The histogram for a branch that forks from this one at `nowUs`, after `events` events. */
  until(nowUs: number, events: number): Density {
    const bin = Math.max(0, Math.ceil(nowUs / this.binUs) - 1);
    const whole = this.#counts.slice(0, bin);
    const before = sum(whole);
    return new Density(this.binUs, [...whole, Math.max(0, events - before)]);
  }

  #widen(): void {
    const wide: number[] = [];
    for (let i = 0; i < this.#counts.length; i += 2) {
      wide.push((this.#counts[i] as number) + (this.#counts[i + 1] ?? 0));
    }
    this.#counts = wide;
    this.binUs *= 2;
  }
}
