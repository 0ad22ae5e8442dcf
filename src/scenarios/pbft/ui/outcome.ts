/** The state of agreement, and its cause, in one sentence. */

import type { TopicOutcome } from "#dashboard/parts/picture/topic.tsx";
import { quorumSize, toleratedFaults } from "#mabeam/pbft/index.ts";
import type { PbftAssigns } from "../view/pbft-view.ts";
import { faultyText, isBroken, isByzantine } from "./changes.ts";
import { sideOf } from "./quorum-layout.ts";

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
  // The course asks for f at this moment, so the sentence must not give it away.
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

/** The line under the picture, about the request that it shows. */
export function verdictOf(assigns: PbftAssigns): readonly [string, "good" | "bad" | "neutral"] {
  const { claims, replicas, waitingS, violation } = assigns;
  const { A, B } = claims.committed;
  if (A.length > 0 && B.length > 0) {
    const shared = replicas.filter(({ node }) => sideOf(claims, node) === "both");
    const cause = shared.length > 0 && shared.every(isByzantine) ? ": only liars in the overlap" : "";
    return [`Agreement broken${cause}`, "bad"];
  }
  // One request that went well does not repair the histories that another has split.
  if (isBroken(assigns)) {
    const what = violation?.checker === "pbft_agreement" ? "Agreement" : "Safety";
    return [`${what} was broken; shown is model no. ${claims.version}`, "bad"];
  }
  if (waitingS >= STALLED_S) return [`No request confirmed for ${waitingS} s`, "bad"];
  if (claims.isDiscarded) return [`Model no. ${claims.version} is committed and checkpointed`, "neutral"];
  if (A.length + B.length > 0)
    return [`Agreement holds: only ${A.length > 0 ? "A" : "B"} is committed`, "good"];
  return [
    claims.version === 0
      ? "Waiting for the first model"
      : `Voting on the trainer's model no. ${claims.version}`,
    "neutral",
  ];
}
