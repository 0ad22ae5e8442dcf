/** The change of handwriting: the drift that the platform's digits can have. */

import { memoizeByObject } from "../../../engine/base/index.ts";
import type { HookValue } from "../../foundation/hooks/index.ts";
import { currentRows, type DataReader, DRIFT } from "../../mabeam/agents/index.ts";
import { slanted } from "../../mabeam/learning/index.ts";
import { whyHandwritingIsFixed } from "./handwriting-actions.ts";
import type { PlatformParameters } from "./parameters.ts";
import { type LearningTask, taskOf } from "./task.ts";

const slantedOnce = memoizeByObject(slanted);

const slantedTask = memoizeByObject(
  (task: LearningTask): LearningTask => ({
    ...task,
    train: slantedOnce(task.train),
    heldOut: slantedOnce(task.heldOut),
  }),
);

export function handwritingHooks(parameters: PlatformParameters): readonly HookValue[] {
  return whyHandwritingIsFixed(parameters) === undefined ? [DRIFT.add(slantedOnce)] : [];
}

/** `taskOf` with the rows in the present handwriting. It is one object for each handwriting, so it can be the key of a cache. */
export function currentTaskOf(where: DataReader | undefined): LearningTask {
  const task = taskOf(where);
  return where === undefined || currentRows(where, task.heldOut) === task.heldOut ? task : slantedTask(task);
}
