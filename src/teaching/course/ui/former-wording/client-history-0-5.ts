/** The heading of the client history in 0.5.0, which did not tell a short lag from the effect of a fault. */

import { counted } from "../../../../web/widgets/words.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

export function formerWords({ assigns: { calls } }: FormerInput<"client-history">): FormerWords {
  const stale = calls.filter(({ outcome }) => outcome === "stale").length;
  return stale === 0 ? {} : { shows: [`Not linearizable: ${counted(stale, "stale read")}`] };
}
