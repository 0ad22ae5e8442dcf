/** What the Rollout page of 0.5.0 said about a settled proposal, also after another one had replaced it. */

import { percentText } from "../../../../engine/base/index.ts";
import { spelled } from "../../../../web/widgets/words.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

export function formerWords({ assigns: { shown, learningRate } }: FormerInput<"rollout">): FormerWords {
  if (learningRate === null || shown?.status !== "settled") return {};
  const change = shown.changes
    .map(
      ({ variable, to }) => `${spelled(variable)} ${typeof to === "number" ? Number(to.toPrecision(3)) : to}`,
    )
    .join(" with ")
    .replace(/^./, (first) => first.toUpperCase());
  const { before = null, now = null } = shown.accuracy ?? {};
  const scores = [before, now].flatMap((one) => (one === null ? [] : percentText(one)));
  const gain =
    now === null ? "" : ` Accuracy ${before === null ? "is" : "went from"} ${scores.join(" to ")}.`;
  const outcome = `${change} won the vote and passed its probation, so it stays.${gain}`;
  return { outcome, shows: [outcome, ...(now === null ? [] : [scores.join(" → "), "accuracy"])] };
}
