/** What the Agents page draws of a user's own agents. */

import type { RowNote } from "../../../../host/assigns/agents.ts";
import type { FaultSpan } from "../../../../host/assigns/views.ts";
import type { CurvePoint, Fields, MessageCounts, Mistake } from "../../../../platform/cluster/index.ts";
import type { Offers } from "../../../shared/view/offers.ts";

declare module "../../../../host/assigns/views.ts" {
  interface AssignsByView {
    /** The page's data; null in a run with the built-in learning agents. */
    readonly team: { readonly data: OwnTeamData | null };
  }
}

export interface OwnTeamData {
  readonly kinds: readonly { readonly name: string; readonly count: number }[];
  readonly rows: readonly OwnRow[];
  readonly arrows: readonly OwnArrow[];
  /** The names of the state fields that the user can choose to chart. */
  readonly fields: readonly string[];
  /** The charted field; null until an agent has begun, and for a state without fields. */
  readonly field: ChosenField | null;
  readonly spanS: readonly [from: number, to: number];
  readonly faults: readonly FaultSpan[];
  readonly messages: MessageCounts;
  readonly selected: SelectedAgent | null;
  readonly mistake: Mistake | null;
  readonly offers: Offers;
}

export interface OwnRow {
  /**
   * The agent's name, or "agent_09@n5" for an old copy of it that still runs on a partitioned node after the agent was restarted
   * elsewhere.
   */
  readonly id: string;
  readonly agent: string;
  readonly kind: string;
  readonly node: string;
  readonly isCopy: boolean;
  /** False while it takes no steps: it is down, stopped, suspended, frozen or hung. */
  readonly isWorking: boolean;
  /** The fields of the agent's state; null until it has a state. */
  readonly fields: Fields | null;
  readonly note: RowNote | null;
}

/** A message between two agents. `from` and `to` are ids of rows. */
export interface OwnArrow {
  readonly from: string;
  readonly to: string;
  readonly text: string;
  readonly isLost: boolean;
}

export type Statistic = "sum" | "mean" | "each";

export interface FieldLine {
  /** The name of the statistic, the agent or the category that the line shows. */
  readonly name: string;
  readonly points: readonly CurvePoint[];
}

export type ChosenField = { readonly name: string } & (
  | {
      readonly type: "number";
      readonly statistic: Statistic;
      /** Whether the chart shows a sum that has fallen at a second when messages were in transit. A caption then explains the dip. */
      readonly mayDip: boolean;
      /** The scale of the rows' bars. It includes 0 and the values of the last seconds, so that it seldom changes. */
      readonly range: readonly [low: number, high: number];
      readonly lines: readonly FieldLine[];
    }
  /** Each line counts the agents with one value. The values are in the order of their first appearance. */
  | { readonly type: "category"; readonly lines: readonly FieldLine[] }
  /** The field has too many different values, or too long ones, for a chart. */
  | { readonly type: "text" }
);

export interface SelectedAgent {
  /** The id of the agent's row. */
  readonly id: string;
  /** The agent's last messages, newest first. `peer` is null if the sender is not an agent. */
  readonly messages: readonly {
    readonly atUs: number;
    readonly isSent: boolean;
    readonly peer: string | null;
    readonly text: string;
  }[];
}
