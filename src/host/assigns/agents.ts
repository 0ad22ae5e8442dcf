/** What the Agents page draws of a team that learns, and what features' extensions of that page add to it. */

export interface RowNote {
  readonly text: string;
  /** `quiet` is routine work, which gives way to any other note. */
  readonly tone: "quiet" | "neutral" | "accent" | "good" | "warning" | "bad" | "vote";
}

export interface TeamRow {
  readonly agent: string;
  readonly node: string;
  /** False while it does no work: it is down, stopped, suspended or frozen. */
  readonly isWorking: boolean;
  /** Accuracy or R², from 0 to 1; null without a process, and beside a user's service. */
  readonly score: number | null;
  /** For each class, the whole percentage of its validation rows that the agent gets right; null for a class without rows. */
  readonly recall: readonly (number | null)[];
  /** The title of what it speaks for in votes. */
  readonly interest: string | null;
  readonly note: RowNote | null;
}

/** A message that was delivered or sent in the last seconds. Each end is an agent or one of `servers`. */
export interface TeamArrow {
  readonly from: string;
  readonly to: string;
}

export interface TeamData {
  /** What the rows show: a cell for each class, a bar for R², or beside a user's service each agent's interest. */
  readonly shows: "classes" | "r2" | "interests";
  /** The column of the user's table; null for the digits. */
  readonly target: string | null;
  readonly classes: readonly string[];
  readonly rows: readonly TeamRow[];
  /** What the agents exchange messages with, other than each other, such as "the federation server". */
  readonly servers: readonly string[];
  /** A sample: those of the selected agent, and a few others. */
  readonly arrows: readonly TeamArrow[];
  /** Whether every arrow is an agent's model. */
  readonly sendsModels: boolean;
  readonly selected: string | null;
}

export interface AgentsAdditions {
  /** Added by a feature that serves a model. `source` is an agent's name or a description, and null before the first release. */
  readonly served?: { readonly source: string | null };
  /** By agent, the labels of the classes that it trains on, where those are not all. */
  readonly trainsOn?: Readonly<Record<string, readonly number[]>>;
  /** The agents have exchanged nothing yet, so a right answer on another class is a guess. */
  readonly hasNeverShared?: boolean;
  readonly curve?: {
    /** In place of "agents". */
    readonly label?: string;
    /** Dashed lines by their labels. A point is a time in seconds and a score from 0 to 1. */
    readonly references?: Readonly<Record<string, readonly (readonly [atS: number, score: number])[]>>;
    readonly marks?: readonly { readonly atS: number; readonly label: string }[];
  };
}
