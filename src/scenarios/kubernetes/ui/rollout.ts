/** The page's sentence about the latest rollout or drain, and the rollout that it offers next. */

import type { TopicOutcome } from "#dashboard/parts/picture/topic.tsx";
import { formatDuration } from "#dashboard/parts/widgets/format.ts";
import { PROBE_NAMES, PROBES, type Probe } from "../model/names.ts";
import type { OperationRow, PodsData } from "../view/pods-view.ts";

/** Undefined for a drain. */
export function probeOf({ safeguard }: OperationRow): Probe | undefined {
  return PROBES.find((probe) => PROBE_NAMES[probe] === safeguard);
}

/** Only what its timeline shows: a crash or a partition during a safe rollout is not the probe's fault. */
export function causeOfLoss(operation: OperationRow): string | undefined {
  const lost = operation.steps.filter(({ hasQuorum }) => !hasQuorum);
  const probe = probeOf(operation);
  if (
    probe !== undefined &&
    probe !== "caught_up" &&
    lost.some(({ voters }) => voters.includes("falsely_ready"))
  )
    return "pods reported Ready before Raft was up";
  const isMajorityAway = lost.some(
    ({ voters }) => 2 * voters.filter((one) => one !== "voting").length >= voters.length,
  );
  return isMajorityAway ? "too many voters were away at once" : undefined;
}

export function countUpdated({ pods, revision }: PodsData): number {
  return pods.filter((pod) => pod.revision === revision && pod.isReady).length;
}

function progressOf(data: PodsData, subject: string): TopicOutcome {
  const { isRollingOut, draining, voters, votersUp, replicas } = data;
  if (isRollingOut)
    return {
      tone: "pending",
      text: `${subject} has replaced ${countUpdated(data)} of ${replicas} pods, and the quorum holds so far.`,
    };
  if (draining.length > 0)
    return { tone: "pending", text: `${subject} is evicting pods, and the quorum holds so far.` };
  const text = `Kubernetes has finished, and the quorum holds so far, but only ${votersUp} of ${voters.voters} Raft voters are back.`;
  return { tone: "pending", text };
}

export function outcomeOf(data: PodsData): TopicOutcome {
  const { operations, quorum, voters, isControlPlaneUp } = data;
  const last = operations.at(-1);
  const isLostNow = quorum === "lost";
  if (isLostNow && last?.isOver !== false)
    return {
      tone: "bad",
      text: `Only ${voters.reached} of ${voters.voters} Raft voters run and reach each other, so nothing commits.`,
    };
  if (!isControlPlaneUp)
    return { tone: "warning", text: "The control plane is down: no pod is probed, restarted or replaced." };
  if (last === undefined)
    return {
      tone: "neutral",
      text: "A rolling update replaces the next pod as soon as the last one reports Ready. Does Raft keep its quorum?",
    };
  const subject = `The ${last.kind} with ${last.safeguard}`;
  const failed = last.failedRequests ?? 0;
  const requests = failed > 0 ? ` ${failed} ${failed > 1 ? "requests" : "request"} failed.` : "";
  if (last.quorumLostUs > 0 || isLostNow) {
    const cause = causeOfLoss(last);
    const loss = isLostNow
      ? "has lost the quorum"
      : `lost the quorum for ${formatDuration(last.quorumLostUs)}`;
    return {
      tone: "bad",
      text: `${subject} ${loss}${cause === undefined ? "" : `, because ${cause}`}.${requests}`,
    };
  }
  if (!last.isOver) return progressOf(data, subject);
  const why =
    probeOf(last) === "caught_up" ? ", because each pod was Ready only once Raft had caught up" : "";
  return { tone: failed > 0 ? "warning" : "good", text: `${subject} kept the quorum${why}.${requests}` };
}

/** The naive probe first, and then the two in turn. */
export function nextRollout({ operations }: PodsData): { readonly probe: Probe; readonly label: string } {
  const last = operations.findLast(({ kind }) => kind === "rollout");
  return last === undefined || probeOf(last) === "caught_up"
    ? { probe: "port", label: "Roll out with the port probe" }
    : { probe: "caught_up", label: "Retry with a probe that waits for Raft" };
}
