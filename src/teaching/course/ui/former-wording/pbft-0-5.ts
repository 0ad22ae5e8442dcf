/** The last line of the PBFT picture in 0.5.0, which argued for an honest overlap however many replicas lied. */

import { pluralize } from "../../../../engine/base/index.ts";
import { quorumSize, toleratedFaults } from "../../../../platform/mabeam/pbft/index.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

export function formerWords({ assigns: { summary, replicas, claims } }: FormerInput<"pbft">): FormerWords {
  const overlap = 2 * (summary.quorum ?? quorumSize(summary.replicas)) - summary.replicas;
  const faulty = replicas.filter(({ behaviour }) => behaviour !== null && behaviour !== "correct");
  if (claims.version === 0 || faulty.length < overlap) return {};
  const areLiars = faulty.every(({ behaviour }) => behaviour !== "silent" && behaviour !== "delayed");
  const limit = `${pluralize(faulty.length, areLiars ? "liar" : "faulty replica")}; the limit is f = ${toleratedFaults(replicas.length)}, under a third.`;
  return { shows: [`${limit} Any two quorums share ${overlap} replicas, and one of those must be honest.`] };
}
