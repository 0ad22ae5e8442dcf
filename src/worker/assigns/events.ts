/** Assigns of the events page: the event log, and the causes of an event. The inspector shows causes in the same shape. */

/** The reader's level of expertise. Every sentence exists at each level. */
export type { Level } from "#analysis/narration/level.ts";

/**
 * Events: newest first, filtered; parameters `filter` (text), `kinds`, `node`, `limit`, `select` (event id), `level`
 * and `unfold` (names of folds of the chain that are shown step by step).
 */
export interface EventsAssigns {
  /** Which list this is. The parameter `tab` set to "trace" asks for the raw one, and `routine` adds routine domain events. */
  readonly source: "events" | "trace";
  readonly total: number;
  readonly matching: number;
  readonly rows: readonly EventRow[];
  /** How many of the kept events are of each kind, whatever the filters are. */
  readonly kinds: Readonly<Record<string, number>>;
  /** All nodes of the world, to filter by. */
  readonly nodes: readonly string[];
  /** By name, what the picker calls each node. */
  readonly nodeLabels?: Readonly<Record<string, string>>;
  /** The number of recent events that are retained for filtering. */
  readonly kept: number;
  /** Why the selected event happened; null when none is selected. */
  readonly why: WhyAssigns | null;
}

export interface EventRow {
  readonly id: string;
  readonly atUs: number;
  readonly node: string;
  readonly kind: string;
  readonly actor: string | null;
  readonly peer: string | null;
  readonly text: string;
  readonly cause: string | null;
}

/** The causes of one event found so far. More are added while the past is replayed. */
export interface WhyAssigns {
  /** Id of the event that was asked about. */
  readonly event: string;
  readonly story: WhyStory;
  /** The raw trace, effect first. When the chain is complete the last one is the input or the start it came from. */
  readonly steps: readonly WhyStep[];
  /** Events of the chain found so far, the folded ones included. */
  readonly count: number;
  /** Where the chain ends: `searching` while the replay continues, and `unknown` if it cannot be determined. */
  readonly end: "input" | "start" | "searching" | "unknown";
  /** A sentence on the root cause, or on why it cannot be determined; empty during the search. */
  readonly endText: string;
  /** The number of events replayed so far; null unless a search is in progress. */
  readonly searched: number | null;
}

/** A summary of the causal chain. */
export interface WhyStory {
  /** At most five inputs and domain events: the root cause first, the event itself last. */
  readonly steps: readonly EventRow[];
  /** The number of the input that it begins with. */
  readonly input?: number;
  /** Why it does not begin with an input, as a sentence; null if it does. */
  readonly origin: string | null;
}

export type WhyStep = EventRow | WhyFold;

/** Routine steps in one line: what they are, and how many. */
export interface WhyFold {
  /** Name of the fold, for `unfold`: the id of its newest event. */
  readonly fold: string;
  readonly count: number;
  readonly untilUs: number;
  readonly fromUs: number;
  readonly text: string;
}
