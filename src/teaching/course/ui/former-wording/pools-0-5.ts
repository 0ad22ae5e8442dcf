/** The caption of the arrival rate in the pools' picture of 0.5.0, which named no period. */

import type { FormerInput, FormerWords } from "./releases.ts";

export function formerWords({ assigns: { data } }: FormerInput<"pools">): FormerWords {
  return data === null ? {} : { shows: ["arrive now"] };
}
