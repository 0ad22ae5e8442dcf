/** What the cluster picture can mark of the tuning loop. Its caller chooses what to show. */

import type { ballotOf } from "#analysis/narration/vote-wording.ts";
import type { InterestRow, VoteReading } from "#mabeam/platform/index.ts";
import type { Note } from "./wording.ts";

export interface TuningMarks {
  /** The nodes that run another value than the rest. */
  readonly trials: readonly { readonly nodes: readonly number[]; readonly note: Note }[];
  readonly votes: readonly (Pick<VoteReading, "agent" | "decision"> & {
    readonly stage: VoteReading["stage"] | "sent";
  })[];
  /** By agent, as they count. */
  readonly ballots: Readonly<Record<string, ReturnType<typeof ballotOf>>>;
  readonly interests: readonly Pick<InterestRow, "title" | "agents">[];
  /** Whether the votes are cast now, or were a moment ago. */
  readonly isVoting: boolean;
  /** An agent's score below this is marked. */
  readonly lowScore: number | null;
  /** By node. */
  readonly notes: readonly (readonly Note[])[];
}
