/** The headline after a rollout or a drain: whether the quorum survived it. */

import { spanText } from "../../../analysis/narration/facts.ts";
import type { Messages } from "../../../engine/world/messages.ts";
import { quorumTimeIn } from "../quorum.ts";

export const outcome: NonNullable<Messages["outcome"]> = (world, { action }) => {
  if (action.kind !== "roll_out_pods" && action.kind !== "drain_workers") return undefined;
  const operation = quorumTimeIn(world).operations.at(-1);
  if (operation === undefined) return undefined;
  const { kind, safeguard, isOver, quorumLostUs } = operation;
  const isFailure = quorumLostUs > 0;
  const quorum = isFailure ? `was lost for ${spanText(quorumLostUs)}` : "held";
  const text = isOver
    ? `Raft's quorum ${quorum} during the ${kind} with ${safeguard}.`
    : `The ${kind} with ${safeguard} is under way. So far Raft's quorum ${quorum}…`;
  return { text, pending: !isOver, isFailure };
};
