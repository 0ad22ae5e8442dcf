/** What the Agents page draws of a team that learns, and what features' extensions of that page add to it. */

export interface RowNote {
  readonly text: string;
  /** The note's colour. `quiet` marks routine work, which gives way to any other note. */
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
  /** The same for wrong answers, from the newest validation alone, so that it agrees with `score`. */
  readonly errors?: readonly (number | null)[];
  /** The title of the interest that the agent represents in votes, if it has one. */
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
  /** The name of the column that the agents predict in the user's table; null for the digits. */
  readonly target: string | null;
  readonly classes: readonly string[];
  /** An image of each digit in the present handwriting, with a hexadecimal digit of ink for each of its 8 × 8 pixels. */
  readonly examples?: readonly string[];
  readonly rows: readonly TeamRow[];
  /** What the agents exchange messages with, other than each other, such as "the federation server". */
  readonly servers: readonly string[];
  /** A sample of the recent messages: those of the selected agent, and a few others. */
  readonly arrows: readonly TeamArrow[];
  /** Whether every arrow stands for an agent's model being sent. */
  readonly sendsModels: boolean;
  readonly selected: string | null;
}

export interface AgentsAdditions {
  /** Added by a feature that serves a model. `source` is an agent's name or a description, and null before the first release. */
  readonly served?: { readonly source: string | null };
  /** The labels of the classes that each agent trains on, by its name. It is absent for regression, and if all train on every class. */
  readonly trainsOn?: Readonly<Record<string, readonly number[]>>;
  /** Whether the agents have exchanged no model yet. A right answer on a class that an agent does not train on is then a guess. */
  readonly hasNeverShared?: boolean;
  readonly curve?: {
    /** The label of the team's line, in place of "mean". */
    readonly label?: string;
    /** Dashed lines by their labels. A point is a time in seconds and a score from 0 to 1. */
    readonly references?: Readonly<Record<string, readonly (readonly [atS: number, score: number])[]>>;
    readonly marks?: readonly { readonly atS: number; readonly label: string }[];
  };
}
