/** What a timeline needs from a store of checkpoints outside memory. `worker/checkpoint-cache/` implements it. */

import type { Branch } from "./branch.ts";
import type { Checkpoint } from "./checkpoint.ts";

export interface DiskRecording {
  readonly checkpoints: number;
  readonly bytes: number;
  /** All that was written, including what has been dropped since. */
  readonly writtenBytes: number;
  /** Why checkpoints are in memory only. `yielded`: the user's saved work needed the space. */
  readonly problem: "refused" | "full" | "damaged" | "yielded" | null;
}

export interface CheckpointCache {
  /** Whether its checkpoints are dense enough that memory need hold only the latest few. */
  readonly isSufficient: boolean;
  /** Whether it would take a checkpoint at the branch's frontier now. */
  isDue(branch: Branch, nowUs: number): boolean;
  /** Appends to `branch.stored`, from which it may remove any checkpoint at any time. False if it was not stored. */
  add(branch: Branch, checkpoint: Checkpoint): boolean;
  recording(): DiskRecording;
}
