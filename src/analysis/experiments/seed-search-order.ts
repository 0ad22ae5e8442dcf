/**
 * Schedules the seeds of a seed search and picks its result.
 *
 * Seeds are dispatched in ascending order and may finish in any order. The result is the lowest seed that violates the target
 * invariant, and the statistics cover exactly the seeds up to it, whatever the number and speed of the workers.
 */

import { assert } from "#beam/base/index.ts";
import { describeIdle, IdleCheckers } from "../campaign/idle-checkers.ts";
import type { SeedResult } from "./order.ts";

export interface SeedSearchPlan {
  readonly first: number;
  readonly count: number;
  /** Id of the checker that must fail; null for any. */
  readonly checker: string | null;
}

export class SeedSearch {
  readonly #plan: SeedSearchPlan;
  readonly #early = new Map<number, SeedResult>();
  readonly #idle = new IdleCheckers();
  #next: number;
  #settled: number;
  /** The lowest failing seed reported so far. Higher seeds need not be tried. */
  #failing = Number.POSITIVE_INFINITY;
  #found: SeedResult | null = null;
  #events = 0;
  #others = 0;

  constructor(plan: SeedSearchPlan) {
    assert(plan.count >= 1, "a seed search needs at least one seed");
    this.#plan = plan;
    this.#next = plan.first;
    this.#settled = plan.first;
  }

  /** The next seed to look at; undefined when no more are needed. */
  hand(): number | undefined {
    const { first, count } = this.#plan;
    if (this.#next >= first + count || this.#next > this.#failing) return undefined;
    return this.#next++;
  }

  /** Records the result of a dispatched seed. */
  take(result: SeedResult): void {
    if (this.#found !== null) return;
    if (this.#isWanted(result)) this.#failing = Math.min(this.#failing, result.seed);
    this.#early.set(result.seed, result);
    for (let due = this.#early.get(this.#settled); due !== undefined; due = this.#early.get(this.#settled)) {
      this.#early.delete(this.#settled);
      this.#settled++;
      this.#events += due.events;
      this.#idle.add(due.idle, due.violation !== null);
      if (this.#isWanted(due)) {
        this.#found = due;
        return;
      }
      if (due.violation !== null) this.#others++;
    }
  }

  #isWanted({ violation }: SeedResult): boolean {
    return violation !== null && (this.#plan.checker ?? violation.checker) === violation.checker;
  }

  /** The lowest failing seed's result, once every seed below it has passed. */
  get found(): SeedResult | null {
    return this.#found;
  }

  /** Why a search without a failure is inconclusive: a targeted user invariant never compared anything. */
  get whyInconclusive(): string | undefined {
    const idle = this.#idle.always.filter(({ id }) => (this.#plan.checker ?? id) === id);
    return this.#found !== null || idle.length === 0 ? undefined : idle.map(describeIdle).join("; ");
  }

  get isOver(): boolean {
    return this.#found !== null || this.#settled >= this.#plan.first + this.#plan.count;
  }

  /** Number of consecutive seeds completed, including the failing one. */
  get seeds(): number {
    return this.#settled - this.#plan.first;
  }

  /** Events handled in those seeds. */
  get events(): number {
    return this.#events;
  }

  /** How many of those seeds violated an invariant other than the target. */
  get others(): number {
    return this.#others;
  }
}
