/** Finds checkpoints in a branch's past: its own, and those of its ancestors up to each fork. */

import { ensure } from "#beam/base/index.ts";
import type { Sample } from "../run/samples.ts";
import { type Branch, lineOf } from "./branch.ts";
import { type Checkpoint, isBefore, type Moment, type Place, type StoredCheckpoint } from "./checkpoint.ts";

type Test = (place: Place) => boolean;

/** The latest checkpoint in the past of the branch for which the test holds, in memory or on disk. */
export function nearestIn(branch: Branch, isEarlyEnough: Test): Checkpoint | StoredCheckpoint | undefined {
  const inMemory = nearestInMemory(branch, isEarlyEnough);
  const onDisk = search(branch, isEarlyEnough, ({ stored }, test) => stored.findLast(test));
  return onDisk === undefined || (inMemory !== undefined && !isBefore(inMemory, onDisk)) ? inMemory : onDisk;
}

export function nearestInMemory(branch: Branch, isEarlyEnough: Test): Checkpoint | undefined {
  return search(branch, isEarlyEnough, ({ checkpoints }, test) => checkpoints.latest(test));
}

function search<T>(
  branch: Branch,
  isEarlyEnough: Test,
  latestOf: (branch: Branch, test: Test) => T | undefined,
): T | undefined {
  let fork: Moment | undefined;
  for (const one of lineOf(branch)) {
    const limit = fork;
    const found = latestOf(
      one,
      (place) => isEarlyEnough(place) && (limit === undefined || !isBefore(limit, place)),
    );
    if (found !== undefined) return found;
    fork = fork === undefined || isBefore(one.fork, fork) ? one.fork : fork;
  }
  return undefined;
}

/** The checkpoint with its state. If the disk fails, this is an earlier one from memory. */
export function loaded(branch: Branch, checkpoint: Checkpoint | StoredCheckpoint): Checkpoint {
  if ("capture" in checkpoint) return checkpoint;
  return checkpoint.load() ?? nearestInMemory(branch, (one) => !isBefore(checkpoint, one)) ?? firstOf(branch);
}

/** The sample of a whole second, if the branch's next checkpoint holds it. */
export function sampleAt({ checkpoints }: Branch, atUs: number): Sample | undefined {
  const next = checkpoints.earliest(({ nowUs }) => nowUs > atUs);
  return next?.capture.samples.findLast((sample) => sample.atUs === atUs);
}

/** The checkpoint in which the run begins. */
export function firstOf(branch: Branch): Checkpoint {
  return ensure(
    nearestInMemory(branch, ({ steps }) => steps === 0),
    "the first checkpoint is never given up",
  );
}
