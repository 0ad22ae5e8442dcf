/** What the proposals tab of the Decisions page draws. */

import type { Change } from "#analysis/incident/incident.ts";
import type { Place, SearchData } from "#analysis/trials/search-data.ts";
import type { TriedRow } from "#analysis/trials/tried-rows.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { TracedMessage } from "#mabeam/coordination/index.ts";
import type {
  Evidence,
  InterestRow,
  Levels,
  Outage,
  Quantity,
  SessionCosts,
  SessionReading,
  TradeOff,
  VoteReading,
} from "#mabeam/platform/index.ts";
import type { Behaviour, ProtocolName, RefinementProgress, TallyFact } from "#mabeam/protocols/index.ts";
import type { Trial } from "#mabeam/tuning/model/index.ts";
import type { VariableSpec, VariableValue } from "#mabeam/variables/index.ts";
import type { Metric } from "#ml/learning/index.ts";

export interface ProposalRow {
  readonly id: string;
  readonly number: number;
  readonly variable: string;
  readonly change: string;
  readonly outcome: string;
  readonly durationUs: number | null;
  /** Null once they are no longer traced. */
  readonly messages: number | null;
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

/** A proposal that followed a join, or had a failover. */
export interface Highlight {
  readonly number: number;
  readonly text: string;
}

export interface Voter extends Pick<VoteReading, "agent" | "stage" | "decision"> {
  /** What was wrong with it during this vote, whatever has become of it since. */
  readonly fault: Exclude<Behaviour, "correct"> | "stopped" | null;
  /** The change that it measured in its validation loss or the variable's metric, as a share of the current figure. */
  readonly measured: number | null;
  /** The coordinator has had it counted as in favour, which it was not. */
  readonly isMisreported?: boolean;
  /** Its ballot was missing or false. `decision` is then what the evidence gives its interest. */
  readonly isCorrected?: boolean;
}

export type ShownLie = Extract<TallyFact, { readonly lie: string }> & {
  /** The standby has taken over. */
  readonly isReplaced: boolean;
  /** Replicas, the engine or the Raft log. */
  readonly refusers: readonly string[];
  readonly reason: string | null;
};

/** One of the clusters that report to the coordinator. */
export interface ClusterRow {
  /** Its agents: one list, or one for each cluster within it. */
  readonly groups: readonly (readonly string[])[];
  /** Those that the coordinator has asked, in order, and how long after the first. */
  readonly representatives: readonly { readonly agent: string; readonly afterUs: number }[];
  /** The representatives of the clusters within it. */
  readonly deputies: readonly string[];
  /** The one whose report has reached the coordinator. */
  readonly reporter: string | null;
  readonly verdict: "accepted" | "rejected" | null;
}

export interface Recount {
  readonly verdicts: Readonly<Record<"majority" | "negotiation" | "auction", "accepted" | "rejected">>;
  readonly objections: number;
  /** Null if nobody gains or loses. */
  readonly bidShareFor: number | null;
}

/** A vote between interests that is recounted under each protocol. */
export interface ComparedVote extends Pick<SessionReading, "id" | "changes"> {
  /** Empty while it is open. */
  readonly sides: readonly {
    readonly title: string;
    readonly agents: readonly string[];
    readonly decision: NonNullable<VoteReading["decision"]>;
  }[];
  /** Null while it is open. */
  readonly recount: Recount | null;
}

/** What a gallery entry draws in place of the conflict: the weights of a vote, or up to two votes recounted, oldest first. */
export type Focus =
  { readonly kind: "weights" } | { readonly kind: "recount"; readonly votes: readonly ComparedVote[] };

export interface ShownProposal
  extends ProposalRow,
    Pick<
      SessionReading,
      | "state"
      | "changes"
      | "result"
      | "needed"
      | "for"
      | "against"
      | "withoutVote"
      | "source"
      | "probation"
      | "isOnProbation"
      | "byInterest"
      | "undoneBy"
      | "decidedUs"
      | "fanIn"
    > {
  /** An agent, "user" or "script". */
  readonly by: string;
  /** The user's own newest proposal. */
  readonly isOwn: boolean;
  /** It is about a pre-approved range, or a value that the controller has in force. `change` is then a sentence. */
  readonly needsNoTrial: boolean;
  /** Null where a rule decided, and without a trial. */
  readonly recount: Recount | null;
  /** Null unless it is open, and its value is being refined. */
  readonly refinement: RefinementProgress | null;
  /** What the voters measure. */
  readonly metricName: string;
  /** Empty for a change that needs no vote. */
  readonly voters: readonly Voter[];
  /** Each voter's reason, where a user's own agents vote by their code and measure nothing. Otherwise null. */
  readonly reasons: Readonly<Record<string, string | null>> | null;
  /** The PBFT coordinator's newest lie about it. */
  readonly lie: ShownLie | null;
  /** Empty unless the agents vote in clusters. */
  readonly clusters: readonly ClusterRow[];
  readonly lanes: readonly Lane[];
  readonly hiddenLanes: number;
  /** Null when there are too many to draw. */
  readonly arrows: readonly TracedMessage[] | null;
  readonly phases: readonly ShownPhase[];
  readonly explanation: Explanation;
  /** As it was when the proposal was decided. */
  readonly search: SearchData | null;
}

/** What has happened to the live variables since the last vote. */
export interface Activity {
  /** The titles of the service-level objectives that are missed. */
  readonly missed: readonly string[];
  /** An objective is missed, by its monitor or by the nodes' own windows. */
  readonly isUrgent: boolean;
  /** The trials that are running, or else the last one. */
  readonly trials: readonly Pick<Trial, "number" | "changes" | "leased" | "verdict">[];
}

/** An interest as the trade-off plot shows it. Its limit is in the unit of `quantity`. */
export interface ConflictInterest
  extends Pick<InterestRow, "id" | "title" | "description" | "limit" | "agents"> {
  readonly quantity: Quantity & { readonly scale: number; readonly objective: number | null };
}

export interface Conflict extends Pick<TradeOff, "outdatedBy"> {
  /** What the nodes measure now. Empty unless an interest is past its limit, or after a cure. */
  readonly recent: Levels;
  /** The variables whose values the points are. */
  readonly variables: readonly string[];
  /** At least two. */
  readonly interests: readonly ConflictInterest[];
  readonly points: readonly {
    readonly place: Place;
    readonly levels: Levels;
    readonly isInForce: boolean;
    readonly isProposed: boolean;
    /** The value that was in force before the vote. */
    readonly isBase: boolean;
  }[];
  /** No trial has a result that applies. The only point is then the value in force, as the nodes measure it now. */
  readonly isUntried: boolean;
  /** Whether the proposal in view belongs to these agents, limits and points. */
  readonly hasVote: boolean;
  /** That proposal has cured a missed objective, and is still in force. */
  readonly isCure: boolean;
  /** The agents or the limits have changed since the selected vote. */
  readonly isPastTeam: boolean;
  /** `interests` includes a change of the user's that the Raft log has not committed yet. */
  readonly isOrderPending: boolean;
}

/** The measurements that have decided an uncontested vote. `quantity` and `pooled` are those of the candidate's own trial. */
export interface Findings extends Pick<Evidence, "quantity" | "pooled"> {
  readonly rows: readonly TriedRow[];
  readonly changes: readonly Change[];
  /** The candidate improves a missed objective. */
  readonly isCure: boolean;
  /** What has decided that trial in the place of its metric, as the rest of a sentence. */
  readonly finding: string | null;
}

export interface CoordinationData {
  readonly outage: Outage | null;
  /** The agents are a user's own, and do not train. */
  readonly hasOwnTeam: boolean;
  readonly protocol: ProtocolName;
  readonly protocols: readonly ProtocolName[];
  readonly weightCapPercent: number;
  readonly hasSafeguards: boolean;
  readonly behaviours: readonly Behaviour[];
  readonly agents: readonly { readonly agent: string; readonly behaviour: Behaviour }[];
  /** How many agents the script and the plan are still going to add. */
  readonly joining: number;
  /** When inputs, past or planned, add, stop or start an agent or change its behaviour, and the hierarchy's opening vote. Ascending. */
  readonly teamChangesUs: readonly number[];
  /** The proposals that are open, or that the script or the plan is still going to make. */
  readonly undecided: readonly { readonly variable: string; readonly fromUs: number }[];
  /** The clusters that the whole team forms. */
  readonly clusters: readonly ClusterRow[];
  readonly variables: readonly {
    readonly spec: VariableSpec;
    /** The one in force. */
    readonly value: VariableValue;
    readonly isControlled: boolean;
    readonly title: string;
    readonly fullTitle?: string | undefined;
    readonly isLabel?: boolean | undefined;
    readonly isLive: boolean;
  }[];
  readonly costs: SessionCosts;
  readonly metric: Metric;
  /** Newest first. */
  readonly proposals: readonly ProposalRow[];
  /** The newest vote in which the protocol decided between opposed interests. */
  readonly contested: string | null;
  /** The newest vote on a pre-approved range. */
  readonly rangeVote: string | null;
  readonly highlights: readonly Highlight[];
  readonly shown: ShownProposal | null;
  /** Null while `shown` is what is happening, or what the user has selected. */
  readonly activity: Activity | null;
  readonly interests: readonly InterestRow[];
  readonly conflict: Conflict | null;
  /** Present while the page opens on the tried values, in the place of the ballots. */
  readonly findings: Findings | null;
  /** With it, `activity`, `conflict` and `findings` are null. */
  readonly focus: Focus | null;
  /** The user's newest proposal, if it has not been opened. Without a refusal, it is on its way into the Raft log. */
  readonly unopened: { readonly refusal: string | null } | null;
  /** The user's inputs, in a form that means the same under another protocol. */
  readonly inputs: readonly InputRecord[];
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /** Null in a scenario that does not run the platform. */
    readonly coordination: { readonly data: CoordinationData | null };
  }
}
