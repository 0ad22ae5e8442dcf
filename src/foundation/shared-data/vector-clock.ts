/**
 * Vector clocks: the number of known events of each actor (Fidge 1988, Mattern 1989).
 *
 * a happened before b exactly when clock(a) < clock(b), and they are concurrent exactly when the clocks are incomparable. Wall
 * clocks cannot tell this.
 *
 * Invariant: entries are ascending by actor and never zero, so equal clocks have equal data.
 */

export type VectorClock = readonly (readonly [actor: string, count: number])[];

export const NO_CLOCK: VectorClock = [];

export function countOf(clock: VectorClock, actor: string): number {
  return clock.find(([name]) => name === actor)?.[1] ?? 0;
}

/** The clock after `by` more events of the actor. */
export function tick(clock: VectorClock, actor: string, by = 1): VectorClock {
  const others = clock.filter(([name]) => name !== actor);
  const own = [actor, countOf(clock, actor) + by] as const;
  return own[1] === 0 ? others : [...others, own].sort(byActor);
}

function byActor([a]: readonly [string, number], [b]: readonly [string, number]): number {
  return a < b ? -1 : Number(a > b);
}

/** The element-wise maximum of two clocks. */
export function mergeClocks(a: VectorClock, b: VectorClock): VectorClock {
  const newer = b.filter(([actor, count]) => count > countOf(a, actor));
  if (newer.length === 0) return a;
  const kept = a.filter(([actor]) => !newer.some(([name]) => name === actor));
  return [...kept, ...newer].sort(byActor);
}

/** Whether `a` knows everything that `b` knows. */
function covers(a: VectorClock, b: VectorClock): boolean {
  return b.every(([actor, count]) => countOf(a, actor) >= count);
}

export type Causality = "same" | "before" | "after" | "concurrent";

/** The causal relation of `a` to `b`. */
export function compareClocks(a: VectorClock, b: VectorClock): Causality {
  const [isAfter, isBefore] = [covers(a, b), covers(b, a)];
  if (isAfter && isBefore) return "same";
  if (isAfter) return "after";
  return isBefore ? "before" : "concurrent";
}
