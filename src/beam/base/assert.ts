/**
 * Assertions for programmer errors. A failed assertion stops the run and reports where: it is never caught inside the
 * simulation and never becomes an exit signal.
 */

export class AssertionError extends Error {
  override readonly name = "AssertionError";
}

/** Stops the run when `condition` does not hold. `message` says what was expected. */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new AssertionError(message);
}

/** Returns the value, or stops the run if it is null or undefined. */
export function ensure<T>(value: T | undefined | null, message: string): T {
  if (value === undefined || value === null) throw new AssertionError(message);
  return value;
}

/** Stops the run. Where a message has to be put together, `value ?? mistake(…)` does that only when it is needed. */
export function mistake(message: string): never {
  throw new AssertionError(message);
}

/** Closes an exhaustive switch: reaching it is a programmer error, and the compiler proves it cannot happen. */
export function unreachable(value: never): never {
  throw new AssertionError(`unreachable case: ${String(value)}`);
}
