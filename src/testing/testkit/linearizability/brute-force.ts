/**
 * The reference linearizability checker: it tries every order of the operations, following the definition. Tests compare
 * the fast checker with it on small histories.
 *
 * Invariant: it shares only the models with the fast checker.
 */

import { isCompleted, type Operation } from "#analysis/linearizability/operation.ts";
import type { SequentialModel } from "#analysis/linearizability/sequential-model.ts";
import { assert } from "#beam/base/index.ts";

/** Maximum history length: 8! orders is as many as a test can wait for. */
const BRUTE_FORCE_MAX = 8;

/** Whether some order of all completed and any of the unknown operations respects the times and the model. */
export function isLinearizable<S>(history: readonly Operation[], model: SequentialModel<S>): boolean {
  assert(history.length <= BRUTE_FORCE_MAX, `at most ${BRUTE_FORCE_MAX} operations`);
  if (!model.isPartitioned) return canGoOn(history, model.initial, model);
  const keys = Array.from(new Set(history.map(({ key }) => key)));
  return keys.every((key) =>
    canGoOn(
      history.filter((operation) => operation.key === key),
      model.initial,
      model,
    ),
  );
}

function canGoOn<S>(missing: readonly Operation[], state: S, model: SequentialModel<S>): boolean {
  if (!missing.some(isCompleted)) return true;
  return missing.some((operation) => {
    const others = missing.filter((other) => other !== operation);
    if (others.some((other) => isCompleted(other) && other.return < operation.call)) return false;
    const after = model.step(state, operation);
    return after !== undefined && canGoOn(others, after, model);
  });
}
