/**
 * The timeline's data: each branch's extent, the key events of the open branch, and its checkpoints. The view is always
 * mounted; the overview strip and the branch menu draw it.
 *
 * Conventions as in views.ts. A *branch* is one future of the run: the first is `main`; acting on a past moment, or
 * undoing an intervention, opens another and keeps the old one whole.
 */

import type { DiskRecording } from "#analysis/timeline/checkpoint-cache.ts";
import type { MarkKind } from "#analysis/timeline/marks.ts";
import type { InputRecord } from "#beam/world/input.ts";

export interface TimelineAssigns {
  /** The `id` that the run was opened with. It is absent until all the branches of that request have been rebuilt. */
  readonly runId?: string;
  /** The moment shown. It lies before `frontierUs` when one has gone back. */
  readonly nowUs: number;
  /** How far the open branch has been run: everything up to here has happened and is known. */
  readonly frontierUs: number;
  /** Id of the open branch. */
  readonly branch: string;
  /** Branch ids in the order in which they came to be. */
  readonly branchOrder: readonly string[];
  readonly branches: Readonly<Record<string, BranchAssigns>>;
  /** The data needed to rebuild each branch in another worker, by branch id. */
  readonly recipes: Readonly<Record<string, BranchRecipe>>;
  /** All inputs of the open branch, oldest first, including those after `nowUs`. Its journal and link contain these. */
  readonly inputs: readonly InputRecord[];
  /** What `undo` would take back, in words; null when there is nothing. */
  readonly undo: string | null;
  /** What `redo` would bring back, in words; null when there is nothing. */
  readonly redo: string | null;
  readonly density: EventDensity;
  readonly marks: readonly TimelineMark[];
  readonly recording: RecordingFacts;
}

export interface BranchAssigns {
  readonly id: string;
  /** `main`, `after kill n3 at 12.3 s` …; a person may rename it. */
  readonly name: string;
  readonly parent: string | null;
  /** Where it left its parent; 0 for `main`. */
  readonly forkUs: number;
  readonly frontierUs: number;
  /** Hash at its frontier when it was last there; null before. */
  readonly hash: string | null;
}

/** Together with name, parent, fork time and frontier, this determines a branch. Times are in µs; steps count handled events. */
export interface BranchRecipe {
  readonly forkSteps: number;
  readonly inputs: readonly InputRecord[];
  /** Where it was when another branch was opened. */
  readonly left: { readonly nowUs: number; readonly steps: number };
}

/** Events per bin along the open branch, from time 0; a bin is as wide as is needed to stay below 512 bins. */
export interface EventDensity {
  readonly binUs: number;
  readonly counts: Uint32Array;
}

export type { MarkKind };

/** A notable event. Marks are in time order, at most 400; the least important are dropped first. */
export interface TimelineMark {
  readonly id: string;
  readonly atUs: number;
  readonly kind: MarkKind;
  readonly text: string;
  /** A few words for a drawing, where `text` is too long. */
  readonly label?: string;
  readonly importance: 1 | 2 | 3;
}

export interface RecordingFacts {
  readonly checkpoints: number;
  /** The estimated memory that checkpoints retain beyond what they share with the running world. */
  readonly bytes: number;
  readonly budgetBytes: number;
  /** The number of checkpoints dropped to stay within the budget. Seeking to those times takes longer. */
  readonly thinned: number;
  /** Why there are no checkpoints, as a sentence (a world too large for them); null when there are. */
  readonly off: string | null;
  /** The further checkpoints on disk. Absent for users' code, and until the cache's code has loaded. */
  readonly disk?: DiskRecording;
}
