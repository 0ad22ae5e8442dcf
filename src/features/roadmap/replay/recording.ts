/** A run of the platform, recorded as plain frames that the page can play in any direction. */

import type { ClusterPictureData } from "../../../analysis/cluster/picture-data.ts";
import type { InputRecord } from "../../../engine/world/input.ts";
import type { Parameters } from "../../../engine/world/scenario.ts";

export const FRAME_US = 100_000;

export interface RecordingJob {
  readonly kind: "recording";
  readonly seed: number;
  /** Without the stage. */
  readonly parameters: Parameters;
  readonly stage: number;
  /** What is done to the run apart from the crash. */
  readonly inputs: readonly InputRecord[];
  readonly crashUs: number;
  /** A node's name, or the stage whose Raft leader it is: runs at two stages must lose the same node. */
  readonly victim: string | { readonly leaderAtStage: number };
  readonly fromUs: number;
  readonly untilUs: number;
}

export interface Frame {
  readonly picture: ClusterPictureData;
  readonly processes: number;
  /** Training tasks that all agents have finished since the run began. */
  readonly tasks: number;
  /** Agents that have been waiting for the answer to one call since two frames ago, or longer. */
  readonly blocked: readonly string[];
  /** Running nodes without a health monitor. */
  readonly unmonitored: readonly string[];
}

export interface Recording {
  readonly stage: number;
  readonly victim: string;
  /** One every `FRAME_US`, from the job's `fromUs`. */
  readonly frames: readonly Frame[];
  readonly drills: readonly { readonly atUs: number; readonly isReproduced: boolean }[];
  /** By supervisors. `id` is the child's. */
  readonly restarts: readonly { readonly atUs: number; readonly id: string }[];
}

/** The last frame up to this time, or the first. */
export function frameAt({ frames }: Recording, atUs: number): Frame {
  return frames.findLast(({ picture }) => picture.nowUs <= atUs) ?? (frames[0] as Frame);
}
