/** What the Agents page draws of a user's own agents. */

import type { CurvePoint, Fields, MessageCounts, Mistake } from "#mabeam/platform/index.ts";
import type { RowNote } from "#worker/assigns/agents.ts";
import type { FaultSpan } from "#worker/assigns/views.ts";
import type { Offers } from "../../../shared/view/offers.ts";

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /** The page's data; null in a run with the built-in learning agents. */
    readonly team: { readonly data: OwnTeamData | null };
  }
}

export type PictureName = "rows" | "messages" | "map";

export interface OwnTeamData {
  /** The picture that the visitor chose, or else the one that suits the model. */
  readonly picture: PictureName;
  /** Each is null unless it is that picture. */
  readonly sequence: TeamSequence | null;
  readonly map: TeamMap | null;
  readonly kinds: readonly { readonly name: string; readonly count: number }[];
  readonly rows: readonly OwnRow[];
  readonly arrows: readonly OwnArrow[];
  /** The names of the state fields that the user can choose to chart. */
  readonly fields: readonly string[];
  /** The charted field; null until an agent has begun, and for a state without fields. */
  readonly field: ChosenField | null;
  /** The field that colours the picture, if it is not the charted one. */
  readonly colouring: ChosenField | null;
  /** The model's own results, in the order in which it declares them. `name` is in words. */
  readonly results: readonly FieldLine[];
  /** The span of the results' chart, which is that of a fast protocol if there is one. */
  readonly resultSpanS: readonly [from: number, to: number];
  readonly conditions: readonly { readonly name: string; readonly heldAtUs: number | null }[];
  /** Sentences on mistakes that do not stop the run. */
  readonly notes: readonly string[];
  readonly spanS: readonly [from: number, to: number];
  readonly faults: readonly FaultSpan[];
  readonly messages: MessageCounts;
  readonly selected: SelectedAgent | null;
  readonly mistake: Mistake | InvariantError | null;
  /** The newest crash by a callback's own `exit`. `name` is the agent's name in a sentence. */
  readonly crash: { readonly name: string; readonly reason: string; readonly atUs: number } | null;
  readonly offers: Offers;
}

/** An exception in an Elixir invariant, which says nothing on whether the invariant holds. */
export interface InvariantError extends Pick<Mistake, "reason" | "file" | "line"> {
  readonly invariant: string;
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

export type ChosenField = {
  readonly name: string;
  /** If all changes happened within a moment, the span of that moment. The lines then have each single change. */
  readonly burstS?: readonly [from: number, to: number] | undefined;
} & (
  | {
      readonly type: "number";
      readonly statistic: Statistic;
      /** The scale of the rows' bars. It includes 0 and the values of the last seconds, so that it seldom changes. */
      readonly range: readonly [low: number, high: number];
      /** The lowest and the highest value so far, which the colours span. */
      readonly extent: readonly [low: number, high: number];
      readonly lines: readonly FieldLine[];
    }
  /** Each line counts the agents with one value. The values are in the order of their first appearance. */
  | {
      readonly type: "category";
      readonly lines: readonly FieldLine[];
      /** The value with which nearly all agents began, if there is one. */
      readonly usual: string | null;
    }
  /** The field has too many different values, or too long ones, for a chart. */
  | { readonly type: "text" }
);

export interface SelectedAgent {
  /** The id of the agent's row. */
  readonly id: string;
  /** Its name in a sentence, such as "Bank 2". */
  readonly name: string;
  /** The agent's last messages, newest first. */
  readonly messages: readonly {
    readonly atUs: number;
    readonly isSent: boolean;
    readonly peer: string;
    readonly text: string;
  }[];
}

export interface TeamSequence {
  readonly lanes: readonly TeamLane[];
  /** The number of agents that have no lane of their own. They share the lane with the id `OTHERS`. */
  readonly others: number;
  readonly messages: readonly LaneMessage[];
  /** The kinds of message, each at the place of its colour. */
  readonly kinds: readonly string[];
  /** `hit` has the ids of the lanes whose process the fault ended. */
  readonly faults: readonly (FaultSpan & { readonly hit: readonly string[] })[];
  /** The run's time while a message is under way, and otherwise 0, so that a finished protocol is not drawn again. */
  readonly openUs: number;
  /** What happens at this very instant, in sentences; null if no message is sent or received. */
  readonly instant: string | null;
  /** No message is sent or received before this time. */
  readonly nextUs: number;
  /** When the run's first message was sent. */
  readonly firstUs: number | undefined;
  /** The finished steps of the protocol that the picture shows, each at the arrival of its last message. */
  readonly phases: readonly { readonly atUs: number; readonly caption: string }[];
}

/** How far "Next message" looks. A protocol may rest for seconds between two messages. */
export const LOOKS_AHEAD_US = 10_000_000;

export const OTHERS = "others";

export interface TeamLane {
  /** The id of its row. */
  readonly id: string;
  /** A constant field that tells the agents apart, such as "id 42". */
  readonly remark: string;
  /** The values of the colouring field, each from its time on. The first is from time 0. */
  readonly values: readonly (readonly [fromUs: number, value: Fields[string]])[];
  /** The times in which the lane has no process: the agent is down, or only its old copy runs. `toUs` is null while that lasts. */
  readonly gaps: readonly { readonly fromUs: number; readonly toUs: number | null }[];
}

/** `from` and `to` are ids of lanes. */
export interface LaneMessage extends OwnArrow {
  readonly id: string;
  /** What gives it its colour: its tag, such as "elect" for `{:elect, 17}`, or that and a word, such as "vote yes". */
  readonly kind: string;
  readonly sentUs: number;
  /** Null for a message that is lost or under way. */
  readonly receivedUs: number | null;
  /** Whether it is sent or received at this very instant. */
  readonly isCurrent: boolean;
}

/** Two places in `TeamMap.agents`, the lower one first. */
export type MapLink = readonly [number, number];

export interface TeamMap {
  readonly agents: readonly string[];
  readonly links: readonly MapLink[];
  /** The links that the agents began with, if they have changed since. The layout follows these, so that it stays. */
  readonly firstLinks: readonly MapLink[] | null;
  /** The agents in a row, if the network is a grid. */
  readonly columns: number | null;
  /** Null unless the agents have the fields `x` and `y`. */
  readonly space: MapSpace | null;
  /** A field whose values name agents, such as a partner or a next hop, with an arrow for each value. */
  readonly pointers: {
    readonly name: string;
    readonly arrows: readonly Pick<OwnArrow, "from" | "to">[];
  } | null;
  /** The name of a field of short words, which is written below each agent. */
  readonly caption: string | null;
  /** The tags of the first messages, for the legend. */
  readonly tags: readonly string[];
}

export interface MapSpace {
  /** The bounds of every position so far. */
  readonly x: readonly [low: number, high: number];
  readonly y: readonly [low: number, high: number];
  /** Whether all positions are cells of a small board. */
  readonly isBoard: boolean;
  /** Each agent's position about a second ago; empty on a board. */
  readonly before: Readonly<Record<string, readonly [x: number, y: number]>>;
  /** Each agent's first position if the team has gathered or spread since, and otherwise empty. */
  readonly starts: MapSpace["before"];
}
