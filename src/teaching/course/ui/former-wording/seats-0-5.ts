/** What the Seats page of 0.5.0 said about refused buyers: it counted those of both sides, whatever the cause. */

import { listed } from "../../../../engine/base/index.ts";
import { counted } from "../../../../web/widgets/words.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

export function formerWords({ assigns }: FormerInput<"seats">): FormerWords {
  const { majority, minority, cuts, wasCut, sales } = assigns;
  const refused = (majority.refused["raft_log"] ?? 0) + (minority.refused["raft_log"] ?? 0);
  const oversold = sales?.protocols["merged_counters"]?.tooMany ?? 0;
  const [buyers, seats] = [counted(refused, "buyer"), counted(oversold, "seat")];
  if (cuts.some((cut) => cut.length > 0)) {
    const choice =
      oversold > 0
        ? `${buyers}, or go on selling: ${seats} oversold`
        : `buyers (${refused} so far), or sell without knowing what is left`;
    return { outcome: `With ${listed(minority.names)} cut off, the offices either refuse ${choice}.` };
  }
  const shows = refused === 0 ? [] : [`${buyers} refused`];
  if (oversold > 0 && wasCut)
    return {
      outcome: `The partition is over, but its cost stays. Raft refused ${buyers}; selling first oversold ${seats}.`,
      shows,
    };
  if (oversold > 0 || refused === 0) return { shows };
  return { outcome: `Raft refused ${buyers} while it had no majority for them.`, shows };
}
