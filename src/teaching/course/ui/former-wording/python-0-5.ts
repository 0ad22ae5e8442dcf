/** The labels that the picture of a voting policy had in 0.5.0, and has no longer. */

import { shortened } from "../../../../web/widgets/words.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

const HEADINGS = ["2. Each calls the policy", "3. What it returns is the vote"];
const BUILT_IN = ["Until you run your own,", "it returns the default:", "accept if the team"];

export function formerWords({ assigns }: FormerInput<"python"> | FormerInput<"policy">): FormerWords {
  const calls = "calls" in assigns ? assigns.calls : assigns.python;
  if (calls?.name !== "vote") return {};
  const rows = calls.rows.flatMap(({ ballot, result }) => {
    if (!ballot?.loss) return shortened(result, 33);
    const { current, proposed, margin } = ballot.loss;
    const trend =
      Math.abs(proposed - current) <= margin ? "within the noise" : proposed > current ? "worse" : "better";
    return [`loss ${current.toPrecision(3)} → ${proposed.toPrecision(3)}: ${trend}`, shortened(result, 33)];
  });
  const isBuiltIn = "python" in assigns && calls.stepBudget === null;
  return { shows: [...HEADINGS, ...(isBuiltIn ? BUILT_IN : []), ...rows] };
}
