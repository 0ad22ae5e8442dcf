/** What the Coordination page draws. */

import type { InputRecord } from "../../../engine/world/input.ts";
import type { SessionCosts } from "../../../platform/cluster/index.ts";
import type { TracedMessage } from "../../../platform/mabeam/coordination/index.ts";
import type { Metric } from "../../../platform/mabeam/learning/index.ts";
import type { Behaviour, ProtocolName } from "../../../platform/mabeam/protocols/index.ts";
import type { VariableSpec } from "../../../platform/mabeam/variables/index.ts";

export interface SessionRow {
  readonly number: number;
  readonly change: string;
  readonly by: string;
  readonly outcome: string;
  readonly durationUs: number | null;
  readonly messages: number;
}

export interface Lane {
  readonly id: string;
  readonly label: string;
  readonly note: string | undefined;
  readonly tone: "warning" | undefined;
}

/** How the protocol came to its verdict: a sentence and a table. The first cell of a row is unique. */
export interface Explanation {
  readonly text: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** What the columns mean. */
  readonly legend?: string;
}

export interface ShownPhase {
  readonly label: string;
  readonly startUs: number;
  readonly quorum?: { readonly reached: number; readonly needed: number; readonly text: string };
}

/** A session that followed a join, or had a failover. */
export interface Highlight {
  readonly number: number;
  readonly text: string;
}

export interface ShownSession extends SessionRow {
  /** The variable by which it can be cancelled; null once it is over. */
  readonly openOn: string | null;
  readonly lanes: readonly Lane[];
  readonly hiddenLanes: number;
  /** Null when there are too many to draw. */
  readonly arrows: readonly TracedMessage[] | null;
  readonly phases: readonly ShownPhase[];
  readonly explanation: Explanation;
}

export interface CoordinationData {
  readonly protocol: ProtocolName;
  readonly protocols: readonly ProtocolName[];
  readonly behaviours: readonly Behaviour[];
  readonly agents: readonly { readonly agent: string; readonly behaviour: Behaviour }[];
  /** Those that change by a vote, and so in a session. */
  readonly variables: readonly VariableSpec[];
  readonly costs: SessionCosts;
  readonly metric: Metric;
  readonly accuracy: number | null;
  /** Newest first. */
  readonly sessions: readonly SessionRow[];
  /** Proposals that needed no vote. They take a number, but have no session. */
  readonly unvoted: readonly Pick<SessionRow, "number" | "change">[];
  readonly highlights: readonly Highlight[];
  readonly shown: ShownSession | null;
  /** The user's inputs, in a form that means the same under another protocol. */
  readonly inputs: readonly InputRecord[];
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    /** Null in a scenario that does not run the platform. */
    readonly coordination: { readonly data: CoordinationData | null };
  }
}
