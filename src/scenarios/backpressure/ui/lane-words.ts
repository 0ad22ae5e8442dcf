/** What the page says of one lane, and of all of them. */

import type { TopicOutcome } from "#dashboard/parts/picture/contract.ts";
import type { Verdict } from "#dashboard/parts/picture/panel.tsx";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import { counted, secondsText } from "#dashboard/parts/widgets/words.ts";
import type { QueueLane } from "../view/queues-assigns.ts";

/** Random arrivals alone keep a few messages waiting. */
const SHORT_QUEUE = 5;

export const isOverloaded = (lane: QueueLane): boolean => lane.offeredPerSecond > lane.ceilingPerSecond;

const isFull = ({ waiting, waitingMax }: QueueLane): boolean =>
  waitingMax !== null && waiting >= waitingMax - 1 && waiting > 0;

/** Far longer than the server needs for one message. */
export const hasBacklog = (lane: QueueLane): boolean =>
  (lane.oldestMs / 1_000) * lane.ceilingPerSecond > SHORT_QUEUE;

/** It is suspended; or messages wait, but it has taken none for a whole second and for far longer than one takes. */
export const isStalled = (lane: QueueLane): boolean =>
  lane.isPaused ||
  (lane.servedPerSecond === 0 && !lane.hasServedSince && lane.oldestMs > 1_000 && hasBacklog(lane));

export const isDropping = (lane: QueueLane): boolean => (lane.lostPerSecond ?? 0) > 0;

/** A held producer waits until the mailbox is half empty, so the mailbox is not full at every moment. */
export function isHolding(lane: QueueLane): boolean {
  const { policy, waiting, waitingMax, sentPerSecond, servedPerSecond, offeredPerSecond } = lane;
  const isSaturated = (servedPerSecond ?? 0) >= 0.9 * lane.ceilingPerSecond;
  const isSlowed = isOverloaded(lane) && isSaturated && (sentPerSecond ?? 0) < offeredPerSecond;
  return policy === "back_pressure" && (isFull(lane) || (isSlowed && 2 * (waiting + 1) >= (waitingMax ?? 0)));
}

export const rateText = (perSecond: number): string =>
  perSecond >= 100 ? formatCount(Math.round(perSecond)) : String(Number(perSecond.toFixed(1)));

export const waitText = ({ oldestMs }: QueueLane): string =>
  oldestMs < 100 ? `${oldestMs}\u00a0ms` : secondsText(oldestMs * 1_000);

export function verdictOf(lane: QueueLane): Verdict {
  const waits = `wait: ${waitText(lane)}`;
  if (lane.pid === null) return { text: "down", tone: "bad" };
  if (lane.abandoned > 0) return { text: `${waits}, callers time out`, tone: "bad" };
  if (isDropping(lane)) return { text: `${waits}, some lost`, tone: "warning" };
  if (isHolding(lane)) return { text: `${waits}, none lost`, tone: "good" };
  if (lane.waiting === 0) return { text: "no wait", tone: "neutral" };
  if (lane.waitingMax === null && isOverloaded(lane)) return { text: `${waits} and rising`, tone: "bad" };
  return { text: waits, tone: hasBacklog(lane) ? "warning" : "neutral" };
}

function singleOutcome(lane: QueueLane): TopicOutcome {
  const { offeredPerSecond, ceilingPerSecond, waiting, timedOut } = lane;
  const arrive = `Calls arrive at ${rateText(offeredPerSecond)} a second`;
  const capacity = rateText(ceilingPerSecond);
  const queued = `its mailbox holds ${counted(waiting, "call")}`;
  const timeouts = timedOut > 0 ? ` So far ${counted(timedOut, "caller")} timed out.` : "";
  if (lane.pid === null) return { tone: "bad", text: "The server is down." };
  if (lane.isPaused && !hasBacklog(lane))
    return { tone: "warning", text: "The server is paused, and takes no calls." };
  if (isStalled(lane))
    return {
      tone: lane.abandoned > 0 ? "bad" : "warning",
      text: `The server is ${lane.isPaused ? "paused" : "not taking any calls"}, so ${queued}.${timeouts}`,
    };
  if (isOverloaded(lane))
    return {
      tone: lane.abandoned > 0 ? "bad" : "warning",
      text: `${arrive} and the server handles only ${capacity}, so ${queued}.${timeouts}`,
    };
  if (hasBacklog(lane)) {
    // Just after a pause, the last whole second still has no call in it.
    const isGaining = lane.servedPerSecond === 0 || (lane.servedPerSecond ?? 0) > offeredPerSecond;
    const progress = isGaining && offeredPerSecond < ceilingPerSecond ? "so it is catching up:" : "but";
    return {
      tone: "warning",
      text: `${arrive} and the server can handle ${capacity}, ${progress} ${queued}.${timeouts}`,
    };
  }
  return {
    tone: "neutral",
    text: `${arrive} and the server can handle ${capacity}, so it keeps up.${timeouts}`,
  };
}

export function lanesOutcome(lanes: readonly QueueLane[]): TopicOutcome {
  const [open, ...bounded] = lanes;
  if (open === undefined) return { tone: "neutral", text: "No server is running." };
  if (bounded.length === 0) return singleOutcome(open);
  const rates = `Each producer sends ${rateText(open.offeredPerSecond)} messages a second and each consumer can handle ${rateText(open.ceilingPerSecond)}`;
  if (!isOverloaded(open))
    return lanes.some(hasBacklog)
      ? {
          tone: "warning",
          text: `${rates}, but messages still wait: ${formatCount(open.waiting)} in the mailbox without a limit.`,
        }
      : { tone: "neutral", text: `${rates}, so ${bounded.length === 1 ? "both" : "all four"} keep up.` };
  if (!bounded.every((lane) => isFull(lane) || isDropping(lane) || isHolding(lane)))
    return { tone: "warning", text: `${rates}, so the mailboxes are filling up.` };
  const slowest = bounded.reduce((a, b) => (b.oldestMs > a.oldestMs ? b : a));
  const remedies = new Set(
    bounded.map(({ policy }) => (policy === "back_pressure" ? "slowing the producer" : "dropping messages")),
  );
  const isShorter = slowest.oldestMs < open.oldestMs && waitText(slowest) !== waitText(open);
  const limited = isShorter
    ? `${[...remedies].join(" or ")} holds it at ${waitText(slowest)} or less`
    : `with a limit of ${formatCount(slowest.waitingMax ?? 0)} it is no shorter yet`;
  return {
    tone: "warning",
    text: `Without a limit the wait is ${waitText(open)} and keeps growing; ${limited}.`,
  };
}
