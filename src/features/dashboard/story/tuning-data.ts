/** What the overview tells and draws of the tuning loop: one moment, as plain data. The page words it. */

import type { VariableWords } from "../../../analysis/tuning/variable-wording.ts";
import type { IncidentOpening } from "../../../engine/world/faults/action-spec.ts";
import type { InterestRow, ProposalReading, VoteReading } from "../../../platform/cluster/index.ts";
import type { Finding, Source, Trial } from "../../../platform/tuning/model/index.ts";

export interface TuningData {
  /** What has followed the user's newest change of the traffic, the data or a variable, for a minute. */
  readonly requested: Episode | null;
  /** Whether `requested` is still the subject of the page. */
  readonly isRequestCurrent: boolean;
  /** What is in play, whoever began it. */
  readonly inPlay: Episode | null;
  /** The newest proposal, while it is voted on. */
  readonly vote: VoteData | null;
  /** The trials that some nodes run beside the others. There are several only while an objective is missed. */
  readonly leases: readonly TrialData[];
  readonly interests: readonly Pick<InterestRow, "title" | "agents">[];
  /** Whether agents start trials by themselves. */
  readonly isSearching: boolean;
  /** Null on a user's table. While it has changed, `digits` has a few, with one hexadecimal digit of ink for each pixel. */
  readonly handwriting: { readonly digits: readonly DriftedDigit[] } | null;
}

export interface DriftedDigit {
  readonly label: number;
  readonly before: string;
  readonly after: string;
}

export interface Moment {
  readonly atUs: number;
  /** The id of its event, while that is retained. */
  readonly event?: string;
}

export interface ChangeData {
  /** Several variables that change together, and their values, are joined with commas. */
  readonly variable: string;
  readonly words: VariableWords;
  readonly current: string;
  readonly candidate: string;
  /** Each variable's own change, if there are several. */
  readonly parts?: readonly ChangeData[];
}

export interface TrialData
  extends ChangeData,
    Pick<Trial, "number" | "source" | "purpose" | "leased" | "verdict"> {
  /** What it is judged by, which may be an interest's metric, and its figures with the old and the new values. */
  readonly metric: string;
  readonly unit: string;
  readonly pooled: { readonly current: number; readonly candidate: number } | null;
  /** Whether each figure is beyond the metric's target or limit. */
  readonly misses: { readonly current: boolean; readonly candidate: boolean };
  /** What has decided it in the place of that metric. `text` is the rest of a sentence that begins with its values. */
  readonly finding?: { readonly kind: Finding["kind"]; readonly text: string };
  /** One interest has asked for it, and judges it by its own metric. */
  readonly isForInterest: boolean;
  /** It is one of several candidates that run at once. */
  readonly isWide: boolean;
  /** Its nodes are back on the agreed values, and are still watched. */
  readonly isAfterLease: boolean;
  /** It waits for requests. */
  readonly isIdle: boolean;
  readonly started: Moment | null;
  readonly ended: Moment | null;
}

export interface VoteData
  extends ChangeData,
    Pick<ProposalReading, "id" | "state" | "for" | "against" | "needed" | "byInterest"> {
  /** `sent`: cast, and not counted yet. */
  readonly votes: readonly (Pick<VoteReading, "agent" | "decision"> & {
    readonly stage: VoteReading["stage"] | "sent";
  })[];
  readonly openedUs: number;
  readonly decided: Moment | null;
  readonly isWatched: boolean;
  /** Its probation, and the holdback that may have followed. */
  readonly watches: readonly TrialData[];
  readonly rolledBack: Moment | null;
}

/** The agents' mean validation score around a change of the data. */
export interface Dip {
  readonly before: number;
  readonly lowest: number;
  readonly lowestUs: number;
  readonly now: number;
  readonly fell: Moment | null;
  readonly recovered: Moment | null;
}

/** A step that one agent has tried on copies of its own model. */
export interface AgentTrial extends Moment {
  readonly node: number;
  readonly title: string;
  readonly value: string;
  readonly verdict: string;
}

/** The way from a change of conditions, or a request, to one decision. */
export interface Episode {
  /** The user's action; `id` is that of its outcome. Null for the agents' own work. */
  readonly cue: {
    readonly id: string;
    readonly atUs: number;
    readonly kind: string;
    /** As the action declares it. Null for a proposed or forced value. */
    readonly opening: IncidentOpening | null;
  } | null;
  /** When it began. */
  readonly sinceUs: number;
  /** When the loop noticed another load. */
  readonly shift: Moment | null;
  /** When a missed objective was first noticed, by its alert or by the loop, and whether an alert is firing. */
  readonly missed: (Moment & { readonly isFiring: boolean }) | null;
  readonly dip: Dip | null;
  readonly agentTrials: {
    readonly count: number;
    readonly firstUs: number | null;
    readonly recent: readonly AgentTrial[];
  };
  readonly source: Source | undefined;
  /** The proposal's evidence, or else the newest trial of the search. */
  readonly trial: TrialData | null;
  /** The values of that trial's variable that the search has tried. */
  readonly tried: readonly string[];
  readonly vote: VoteData | null;
  /** A forced value that has to wait until the probation of `vote` has ended. */
  readonly queued?: ChangeData;
}
