/** Sequence diagrams: that of the run's newest events, and those of what console entries have caused. */

import type { CausalRelation, ConeSizes } from "#analysis/causality/relation.ts";
import type { EntryOutcome } from "#analysis/console/entry-outcome.ts";
import type { Sequence } from "#analysis/console/sequence.ts";
import type { EntrySequence } from "#analysis/timeline/exchanges.ts";

export type { Participant, Sequence, SequenceArrow } from "#analysis/console/sequence.ts";

/**
 * Parameters: `mode` (a lifeline for each of the "nodes" or "processes"), `room` (lifelines that fit), `with` (a pid that gets one),
 * `local` (a row for every event), `page` (0 is the newest; by default that of the selected event), `select` and `other` (event ids).
 */
export interface SequenceAssigns extends Sequence {
  readonly nowUs: number;
  readonly mode: "nodes" | "processes";
  /** The number of events that are compared, which are the newest. */
  readonly events: number;
  readonly page: number;
  readonly pages: number;
  /** Null also if the selected event is not among them. */
  readonly selected: SelectedEvent | null;
}

export interface SelectedEvent extends ConeSizes {
  readonly id: string;
  readonly atUs: number;
  /** For each lifeline that it knows of, the number of the newest event there that happened before it. */
  readonly clock: readonly (readonly [lifeline: string, seq: number])[];
  /** Its relation to the second event, and the fewest messages that lead from one to the other. */
  readonly other: {
    readonly relation: CausalRelation;
    readonly messages: number;
  } | null;
}

/** Parameters: `entries` and `unfolded` list the ids of transcript lines. The empty id stands for the newest entry. */
export interface ExchangesAssigns {
  /** "3 messages", for each entry that has caused anything. */
  readonly counts: Readonly<Record<string, string>>;
  /** Those of `entries`, and the newest. Null for one that has not begun, or is no longer kept. */
  readonly sequences: Readonly<Record<string, EntrySequence | null>>;
  /** For those of the same entries that have one. */
  readonly outcomes: Readonly<Record<string, EntryOutcome>>;
}
