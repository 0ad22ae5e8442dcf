/** What the platform adds to the assigns of the Events page. */

import type { EventTotals } from "#mabeam/platform/index.ts";
import type { ErrorRow } from "../../shared/view/assigns.ts";

export interface StoredEventRow {
  readonly id: string;
  readonly atUs: number;
  readonly node: string;
  readonly type: string;
  readonly correlation: string;
  /** The correlation id in words: "Proposal 3", or an agent's name. */
  readonly belongsTo: string;
  readonly text: string;
}

export interface StoreData {
  readonly totals: EventTotals;
  /** The id that is followed, or the empty string. */
  readonly correlation: string;
  readonly isProposal: boolean;
  /** Newest first; oldest first while an id is followed. */
  readonly rows: readonly StoredEventRow[];
}

declare module "#worker/assigns/events.ts" {
  interface EventsAssigns {
    readonly store?: StoreData | null;
    readonly errors?: readonly ErrorRow[] | null;
  }
}
