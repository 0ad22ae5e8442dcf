/** Finds the user's invariants that compared nothing in any seed of a search, which must then not count as passed. */

import type { CheckState } from "#beam/world/checks.ts";

export interface IdleChecker {
  readonly id: string;
  readonly reason: string;
}

export function idleCheckersOf(states: readonly CheckState[]): readonly IdleChecker[] {
  return states.flatMap(({ id, whyIdle }) => (whyIdle === undefined ? [] : [{ id, reason: whyIdle }]));
}

export function describeIdle({ id, reason }: IdleChecker): string {
  return `the invariant ${id} compared nothing in any seed: ${reason}`;
}

export class IdleCheckers {
  #always: readonly IdleChecker[] | undefined;
  #hasWholeSeed = false;

  /** Takes in the idle checkers of one seed. A violation may have stopped it before they had anything to see. */
  add(idle: readonly IdleChecker[], isStopped: boolean): void {
    this.#always = this.#always?.filter(({ id }) => idle.some((one) => one.id === id)) ?? idle;
    this.#hasWholeSeed ||= !isStopped;
  }

  /** Those that were idle in every seed, once a seed has run to its end. */
  get always(): readonly IdleChecker[] {
    return this.#hasWholeSeed ? (this.#always ?? []) : [];
  }
}
