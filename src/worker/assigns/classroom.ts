/** What the presenter of a live class needs of the run. The feature `classroom` renders it, for a run of any scenario. */

import type { Action } from "../protocol.ts";

declare module "./views.ts" {
  interface AssignsByView {
    readonly classroom: ClassroomAssigns;
  }
}

export interface ClassroomAssigns {
  /** `past`: an input would open a branch. */
  readonly motion: "playing" | "paused" | "past" | "seeking";
  /** Whether the transport command `holds` is on. */
  readonly holds: boolean;
  readonly nodes: readonly string[];
  /** Empty without the feature. */
  readonly agents: readonly string[];
  /** The ballot for which the run is paused. */
  readonly held: BallotAssigns | null;
  /** The newest one that has been held or passed. */
  readonly last: BallotAssigns | null;
  /** A proposal that the presenter can put to the vote. */
  readonly suggestion: Action | null;
  /** The recent drawings that have an end, by the time of their input. */
  readonly drawings: Readonly<Record<number, DrawingResult>>;
  /** The newest fault of a student. It has no text once it is over. */
  readonly fault: { readonly atUs: number; readonly text: string | null } | null;
}

export interface BallotAssigns {
  readonly proposal: number;
  readonly holdUs: number;
  readonly changes: readonly { readonly variable: string; readonly from: string; readonly to: string }[];
  /** What the agents measure, such as "Validation loss". */
  readonly metric: string;
  readonly isMaximized: boolean;
  /** `expired` also stands for a proposal that was withdrawn or overtaken. */
  readonly outcome: "open" | "accepted" | "rejected" | "expired";
  readonly seats: readonly SeatAssigns[];
}

type Decision = "accept" | "reject" | "abstain";

/** One elector. */
export interface SeatAssigns {
  readonly agent: string;
  /** It has crashed or restarted since the proposal was opened, and has no vote. */
  readonly isDown: boolean;
  readonly measured: { readonly current: number; readonly proposed: number } | null;
  /** What it votes by itself; null until it has measured. */
  readonly own: Decision | null;
  /** Null until it has voted. */
  readonly cast: Decision | null;
  /** False for a vote that came after the outcome was certain, or never arrived. */
  readonly isCounted: boolean;
  /** The students whose votes it had when it voted. */
  readonly accept: readonly number[];
  readonly reject: readonly number[];
}

export interface DrawingResult {
  /** Null if no answer came. */
  readonly digit: number | null;
  readonly probability: number;
  readonly agreed: number;
  readonly answered: number;
}
