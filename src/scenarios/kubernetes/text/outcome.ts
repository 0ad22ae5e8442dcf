/** The headline after a rollout or a drain: whether the quorum and the requests survived it. */

import { spanText } from "#analysis/narration/facts.ts";
import type { Messages } from "#beam/world/messages.ts";
import { quorumTimeIn } from "../quorum.ts";
import { readCluster } from "../readings.ts";

export const outcome: NonNullable<Messages["outcome"]> = (world, { action }) => {
  if (action.kind !== "roll_out_pods" && action.kind !== "drain_workers") return undefined;
  const operation = quorumTimeIn(world).operations.at(-1);
  if (operation === undefined) return undefined;
  const { kind, safeguard, isOver, quorumLostUs, failedRequests: failed } = operation;
  const quorum = quorumLostUs > 0 ? `was lost for ${spanText(quorumLostUs)}` : "held";
  const requests =
    failed === undefined ? "" : ` and ${failed || "no"} ${failed > 1 ? "requests" : "request"} failed`;
  const cluster = readCluster(world.nodes);
  const progress =
    cluster?.rolloutSinceUs === null && cluster.drains.length === 0
      ? `Kubernetes has finished the ${kind} with ${safeguard}, but not all Raft voters are back`
      : `The ${kind} with ${safeguard} is under way`;
  const text = isOver
    ? `Raft's quorum ${quorum}${requests} during the ${kind} with ${safeguard}.`
    : `${progress}. So far Raft's quorum ${quorum}${requests}…`;
  const isHarmful = quorumLostUs > 0 || (failed ?? 0) > 0;
  return { text, pending: !isOver, tone: isHarmful ? "bad" : isOver ? "good" : "pending" };
};
