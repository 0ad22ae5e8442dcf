/** What the Agents page draws of a user's own agents. */

import type { RowNote } from "../../../../host/assigns/agents.ts";
import type { FaultSpan } from "../../../../host/assigns/views.ts";
import type { CurvePoint, Fields, MessageCounts, Mistake } from "../../../../platform/cluster/index.ts";
import type { Offers } from "../offers.ts";

declare module "../../../../host/assigns/views.ts" {
  interface AssignsByView {
    /** Null where the agents learn. */
    readonly team: { readonly data: OwnTeamData | null };
  }
}

export interface OwnTeamData {
  readonly kinds: readonly { readonly name: string; readonly count: number }[];
  readonly rows: readonly OwnRow[];
  readonly arrows: readonly OwnArrow[];
  /** The names that can be chosen. */
  readonly fields: readonly string[];
  /** Null until an agent has begun, and for a state without fields. */
  readonly field: ChosenField | null;
  readonly spanS: readonly [from: number, to: number];
  readonly faults: readonly FaultSpan[];
  readonly messages: MessageCounts;
  readonly selected: SelectedAgent | null;
  readonly mistake: Mistake | null;
  readonly offers: Offers;
}

export interface OwnRow {
  /** The agent's name, or "agent_09@n5" for its isolated copy. */
  readonly id: string;
  readonly agent: string;
  readonly kind: string;
  readonly node: string;
  readonly isCopy: boolean;
  /** False while it takes no steps: it is down, stopped, suspended, frozen or hung. */
  readonly isWorking: boolean;
  /** Null until it has begun. */
  readonly fields: Fields | null;
  readonly note: RowNote | null;
}

/** Both ends are the ids of rows. */
export interface OwnArrow {
  readonly from: string;
  readonly to: string;
  readonly text: string;
  readonly isLost: boolean;
}

export type Statistic = "sum" | "mean" | "each";

export interface FieldLine {
  /** A statistic, an agent or a category. */
  readonly name: string;
  readonly points: readonly CurvePoint[];
}

export type ChosenField = { readonly name: string } & (
  | {
      readonly type: "number";
      readonly statistic: Statistic;
      /** The chart has a sum, which has fallen at a second when messages were under way. */
      readonly mayDip: boolean;
      /** What the bars span. It includes 0 and the values of the last seconds, so that it seldom changes. */
      readonly range: readonly [low: number, high: number];
      readonly lines: readonly FieldLine[];
    }
  /** Each line counts the agents with one value. The values are in the order of their first appearance. */
  | { readonly type: "category"; readonly lines: readonly FieldLine[] }
  /** It has too many values, or too long ones, for a chart. */
  | { readonly type: "text" }
);

export interface SelectedAgent {
  /** Of its row. */
  readonly id: string;
  /** Newest first. `peer` is null if the sender is no agent. */
  readonly messages: readonly {
    readonly atUs: number;
    readonly isSent: boolean;
    readonly peer: string | null;
    readonly text: string;
  }[];
}
