/** The state of agreement, and its cause, in one sentence. */

import { quorumSize, toleratedFaults } from "../../../../platform/mabeam/pbft/index.ts";
import type { TopicOutcome } from "../../../../web/picture/topic.tsx";
import type { PbftAssigns } from "../view/pbft-view.ts";
import { faultyText, isBroken, isByzantine } from "./changes.ts";

export const STALLED_S = 2;

export function outcomeOf(assigns: PbftAssigns): TopicOutcome {
  const { replicas, violation, claims, waitingS, summary } = assigns;
  const [size, byzantine] = [replicas.length, replicas.filter(isByzantine)];
  const tolerated = toleratedFaults(size);
  const who = `${faultyText(byzantine)} among ${size}`;
  const isTooMany = byzantine.length > tolerated;
  if (violation?.checker === "pbft_agreement" && isTooMany)
    return {
      tone: "bad",
      text: `${who} are more than the ${tolerated} that PBFT tolerates: honest replicas committed two different values.`,
    };
  if (isBroken(assigns)) return { tone: "bad", text: `A safety invariant is violated: ${violation?.text}.` };
  // The lesson asks for f at this moment, so the sentence must not give it away.
  if (claims.version === 0)
    return {
      tone: "neutral",
      text: `${size} replicas must agree on each model that a trainer submits, although some may lie.`,
    };
  if (waitingS >= STALLED_S) {
    const down = replicas.filter(({ status }) => status === "down").length;
    const cause = [byzantine.length > 0 && `${byzantine.length} faulty`, down > 0 && `${down} down`].filter(
      Boolean,
    );
    const among = cause.length === 0 ? "" : `, with ${cause.join(" and ")}`;
    return {
      tone: "bad",
      text: `No request has been confirmed for ${waitingS} s: it takes a quorum of ${summary.quorum ?? quorumSize(size)} of ${size} replicas${among}.`,
    };
  }
  if (isTooMany)
    return {
      tone: "warning",
      text: `${who} are more than the ${tolerated} that PBFT tolerates, so nothing guarantees agreement.`,
    };
  if (replicas.some(({ status, behaviour }) => status === "changing view" && behaviour === "correct"))
    return {
      tone: "pending",
      text: `The primary ${summary.primary} got no quorum in time, so replicas ask for another (a view change).`,
    };
  if (summary.decisions === 0)
    return { tone: "pending", text: "The replicas are voting on the first model." };
  if (byzantine.length === 0)
    return {
      tone: "neutral",
      text: `No replica lies, and they agree on each model. Of ${size}, up to ${tolerated} could lie without harm.`,
    };
  return {
    tone: "good",
    text: `${who} cannot get a quorum for a second value, so the honest replicas all commit the same one.`,
  };
}
