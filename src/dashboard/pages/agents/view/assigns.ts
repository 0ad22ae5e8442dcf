/** The assigns of the Agents page. Accuracies are from 0 to 1. */

import type { AgentReading, ProposalReading, VoteReading } from "#mabeam/platform/index.ts";
import type { Metric } from "#ml/learning/index.ts";
import type { AgentsAdditions, TeamData } from "#worker/assigns/agents.ts";
import type { PageAssigns, Predictions } from "../../shared/view/assigns.ts";
import type { Offers } from "../../shared/view/offers.ts";
import type { Verb } from "./lifecycle.ts";

export interface AgentsData {
  /** False beside a user's service, where the agents' own model is of no interest. */
  readonly showsModel: boolean;
  readonly metric: Metric;
  readonly team: TeamData;
  /** Null beside a user's service. */
  readonly curve: LearningCurve | null;
  /** What the agents have exchanged in the last seconds, or else null. `sent` and `received` are noun phrases. */
  readonly sharing:
    | { readonly kind: "averaging" | "sending" }
    | {
        readonly kind: "server";
        readonly server: string;
        readonly sent: string | null;
        readonly received: string | null;
      }
    | null;
  /** The newest that was put to the vote. `by` is an agent's name or "user", and `change` is like "a batch size of 8". */
  readonly proposal: (Pick<ProposalReading, "by" | "state"> & { readonly change: string }) | null;
  readonly isTuning: boolean;
  readonly offers: Offers;
  /** The nodes that can take an agent: not down, paused or cut off. */
  readonly nodesUp: readonly string[];
  readonly detail: AgentDetail | null;
}

/** The agents' mean validation score and its range, from 0 to 1. */
export interface LearningCurve {
  readonly spanS: readonly [from: number, to: number];
  readonly points: readonly (readonly [atS: number, mean: number, low: number, high: number])[];
  /** When the data changed. */
  readonly changesS: readonly number[];
}

export interface StepSentence {
  readonly kind: "training" | "exchange" | "event";
  readonly text: string;
  /** Null for routine work of the last seconds. */
  readonly atUs: number | null;
}

export interface AgentDetail {
  readonly agent: AgentReading;
  readonly steps: readonly StepSentence[];
  /** The lifecycle requests that its status allows. */
  readonly verbs: readonly Verb[];
  readonly votes: readonly AgentVote[];
  readonly predictions: Predictions | null;
  /** The first digits that it misread at its last validation; null for a table. */
  readonly mistakes: Predictions | null;
}

export interface AgentVote extends Pick<ProposalReading, "id" | "state"> {
  /** `batch_size = 128`. */
  readonly change: string;
  readonly vote: VoteReading;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly agents: PageAssigns<AgentsData> & AgentsAdditions;
  }
}
