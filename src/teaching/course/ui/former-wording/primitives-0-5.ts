/** What the Primitives page of 0.5.0 said about the lock while its picture had no late write. */

import { pluralize } from "../../../../engine/base/index.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

const [WINDOW_US, STALLED_US] = [14_000_000, 1_000_000];

export function formerWords({ assigns: { data }, params }: FormerInput<"primitives">): FormerWords {
  if (!data?.published) return {};
  const { nowUs, holds, nodes, published, writeCounts } = data;
  const hasIncident = holds.some(({ fromUs, writtenUs, node, write }) => {
    const isPaused = nodes.some((one) => one.node === node && one.status === "paused");
    const endUs = writtenUs ?? (isPaused || nowUs - fromUs <= STALLED_US ? nowUs : 0);
    const isLate = endUs - fromUs > STALLED_US || (write?.outcome ?? "published") !== "published";
    return isLate && nowUs - endUs < WINDOW_US;
  });
  if (hasIncident) return {};
  const shows = [`model ${published.round} published`];
  if ((params["primitive"] ?? "fencing") !== "fencing") return { shows };
  const exceptions = writeCounts.overwrote > 0 ? ` except for ${writeCounts.overwrote}` : "";
  const outcome = `The agents take turns to publish their average under a lock: ${pluralize(writeCounts.published, "model")} so far, in order${exceptions}.`;
  return { outcome, shows };
}
