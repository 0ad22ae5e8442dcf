/**
 * Data drift: the rows that the outside world supplies change during a run. It is a condition of every node, so it needs no
 * message, and also holds on a node that was down or cut off at the time.
 */

import type { Context } from "#beam/kernel/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import type { Dataset } from "#ml/learning/index.ts";

/** A process's context, or a node. */
export type DataReader = Pick<Context, "code" | "condition">;

/** The name of the condition. */
export const DRIFTED = "data_drifted";

/** What the drift makes of a dataset: the same object each time. A run without a value has no drift. */
export const DRIFT = defineHook<(original: Dataset) => Dataset>("drift");

/** Undefined until the data first change. Without `DRIFT` it makes no system call, which a blocked handler's hash would show. */
export function hasDrifted(where: DataReader): boolean | undefined {
  return DRIFT.valuesIn(where).length === 0 ? undefined : (where.condition(DRIFTED) as boolean | undefined);
}

/** These rows as the world supplies them now. `getDataset` does this itself; it is for datasets that a module closes over. */
export function currentRows(where: DataReader, original: Dataset): Dataset {
  const [drift] = DRIFT.valuesIn(where);
  return drift !== undefined && hasDrifted(where) ? drift(original) : original;
}
