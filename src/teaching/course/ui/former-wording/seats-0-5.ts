/** What the Seats page of 0.5.0 said about buyers who had left Raft's offices on a connected network. */

import { counted } from "../../../../web/widgets/words.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

export function formerWords({ assigns }: FormerInput<"seats">): FormerWords {
  const { majority, minority, cuts, sales } = assigns;
  const refused = (majority.refused["raft_log"] ?? 0) + (minority.refused["raft_log"] ?? 0);
  if (refused === 0 || cuts.some((cut) => cut.length > 0)) return {};
  const shows = [`${counted(refused, "buyer")} refused`];
  if ((sales?.protocols["merged_counters"]?.tooMany ?? 0) > 0) return { shows };
  return { outcome: `Raft refused ${counted(refused, "buyer")} while it had no majority for them.`, shows };
}
