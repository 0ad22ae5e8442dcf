/** Sequence diagrams, and the view of what console entries have caused. */

import type { EntryOutcome } from "../../analysis/console/entry-outcome.ts";
import type { EntrySequence } from "../../analysis/timeline/exchanges.ts";

export type { Participant, Sequence, SequenceArrow } from "../../analysis/console/sequence.ts";

/** Parameters: `entries` and `unfolded` list the ids of transcript lines. The empty id stands for the newest entry. */
export interface ExchangesAssigns {
  /** "3 messages", for each entry that has caused anything. */
  readonly counts: Readonly<Record<string, string>>;
  /** Those of `entries`, and the newest. Null for one that has not begun, or is no longer kept. */
  readonly sequences: Readonly<Record<string, EntrySequence | null>>;
  /** For those of the same entries that have one. */
  readonly outcomes: Readonly<Record<string, EntryOutcome>>;
}
