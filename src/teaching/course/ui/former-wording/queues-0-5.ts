/** How the picture of reads from an ETS table told the stale ones in 0.5.0. */

import { counted } from "../../../../web/widgets/words.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

export function formerWords({ assigns: { lanes } }: FormerInput<"queues">): FormerWords {
  const shows = Object.values(lanes).flatMap(({ id, pid, ownWrites }) => {
    if (!ownWrites?.missed) return [];
    const label = `${ownWrites.missed} of ${counted(ownWrites.count, "writer")} still read the old value`;
    return id === "read_table" && pid !== null ? `Read its ETS table: no wait; ${label}.` : label;
  });
  return shows.length === 0 ? {} : { shows };
}
