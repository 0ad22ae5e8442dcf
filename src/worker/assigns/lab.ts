/** The data of a lab's history page: what the lab has observed on each node, what the solution has sent and printed, the faults, and the violation. */

import type { LabPrint } from "#analysis/labs/results.ts";

export interface LabLane {
  readonly node: string;
  readonly role: "server" | "client" | "lab";
}

/** An operation from its call to its return, or a record, which takes no time. */
export interface LabObservation {
  readonly id: string;
  readonly node: string;
  readonly fromUs: number;
  /** Null while an operation has not returned. */
  readonly toUs: number | null;
  readonly text: string;
  /** The violation's sentence refers to it. */
  readonly isCited: boolean;
}

/** A message between two nodes, of which at least one runs the solution. */
export interface SolutionMessage {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly fromUs: number;
  /** When it arrives, or would have. */
  readonly toUs: number;
  readonly isLost: boolean;
  /** The atom or string that it begins with. A reply has that of its request. */
  readonly tag: string;
  readonly isReply: boolean;
  readonly text: string;
}

export interface LabFault {
  readonly fromUs: number;
  /** Null until it is repaired. */
  readonly toUs: number | null;
  readonly text: string;
  /** The node that it strikes; null for a fault of links. */
  readonly node: string | null;
}

export interface LabAssigns {
  readonly nowUs: number;
  /** Empty until a lab's stage has begun. */
  readonly lanes: readonly LabLane[];
  /** In the order of `fromUs`. */
  readonly observations: readonly LabObservation[];
  readonly messages: readonly SolutionMessage[];
  /** Messages before this time are no longer kept. */
  readonly messagesFromUs: number;
  readonly prints: readonly LabPrint[];
  readonly faults: readonly LabFault[];
  /** The violation is of a check that runs when the stage ends, so its cause may be much earlier. */
  readonly isFoundAtEnd: boolean;
  readonly violation: { readonly atUs: number; readonly text: string } | null;
}
