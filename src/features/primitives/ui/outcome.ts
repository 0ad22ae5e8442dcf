/** What the page says about each primitive: the outcome in a sentence, and in a few words. */

import { pluralize } from "../../../engine/base/index.ts";
import type { TopicOutcome } from "../../../web/picture/topic.tsx";
import type { Safeguard } from "../model/names.ts";
import type { HoldReading, RoundReading } from "../readings.ts";
import type { PrimitivesData } from "../view/primitives-view.ts";

/** How far back the pictures and the sentences look. */
export const WINDOW_US = 14_000_000;

/** Far longer than an upload, so the holder has stopped. */
const STALLED_US = 1_000_000;

export interface Verdict extends TopicOutcome {
  readonly brief: string;
}

/** Null for a holder that has died. */
export function endOf(
  { fromUs, writtenUs, node }: HoldReading,
  { nowUs, nodes }: PrimitivesData,
): number | null {
  const isPaused = nodes.some((one) => one.node === node && one.status === "paused");
  return writtenUs ?? (isPaused || nowUs - fromUs <= STALLED_US ? nowUs : null);
}

export function isStalled(hold: HoldReading, data: PrimitivesData): boolean {
  return (endOf(hold, data) ?? 0) - hold.fromUs > STALLED_US;
}

/** The last holder in the window that has stalled or whose write came late. */
export function incidentIn(data: PrimitivesData): HoldReading | undefined {
  return data.holds.findLast(
    (hold) =>
      (isStalled(hold, data) || (hold.write?.outcome ?? "published") !== "published") &&
      data.nowUs - (endOf(hold, data) ?? 0) < WINDOW_US,
  );
}

function lockVerdict(data: PrimitivesData): Verdict {
  const { published, writeCounts } = data;
  const hold = incidentIn(data);
  if (hold?.write?.outcome === "refused")
    return {
      tone: "good",
      brief: "late write refused",
      text: `${hold.node} lost the lock while it was away. Its late write of model ${hold.round} was refused, so model ${hold.write.replaced} stayed published.`,
    };
  if (hold?.write?.outcome === "overwrote")
    return {
      tone: "bad",
      brief: "newer model lost",
      text: `Without fencing, ${hold.node} came back after losing the lock and overwrote model ${hold.write.replaced} with the older model ${hold.round}.${data.off.includes("fencing") ? " Its invariant lists this as an expected failure." : ""}`,
    };
  if (hold !== undefined && hold.write === null)
    return {
      tone: "warning",
      brief: "holder paused",
      text: `${hold.node} was paused while it held the lock to publish model ${hold.round}. Its lease runs out, and the others go on.`,
    };
  if (published === null)
    return { tone: "pending", brief: "no model yet", text: "No model has been published yet." };
  // The result of a late write stays after the write has left the picture.
  const isFenced = !data.off.includes("fencing");
  if (isFenced && writeCounts.refused > 0 && writeCounts.overwrote === 0)
    return {
      tone: "good",
      brief: "late write refused",
      text: `The store has refused ${pluralize(writeCounts.refused, "late write")}, so all ${pluralize(writeCounts.published, "model")} were published in order.`,
    };
  if (!isFenced && writeCounts.overwrote > 0)
    return {
      tone: "bad",
      brief: "newer model lost",
      text: `Without fencing, ${pluralize(writeCounts.overwrote, "late write")} replaced a newer model with an older one.`,
    };
  return {
    tone: "neutral",
    brief: `model ${published.round} published`,
    text: `The agents take turns to publish their average under a lock: ${pluralize(writeCounts.published, "model")} so far, in order${writeCounts.overwrote > 0 ? ` except for ${writeCounts.overwrote}` : ""}.`,
  };
}

export function absentFrom({ parties }: RoundReading): readonly string[] {
  return parties.filter(({ arrivedMs }) => arrivedMs === null).map(({ agent }) => agent);
}

function barrierVerdict({ rounds, roundCounts, nowUs }: PrimitivesData): Verdict {
  const over = rounds.filter(({ state, openedUs }) => state !== "open" && nowUs - openedUs < WINDOW_US);
  const last = over.at(-1);
  if (last === undefined) return { tone: "pending", brief: "no round", text: "No round has ended lately." };
  if (last.state === "mixed") {
    const late = last.parties.filter(({ inputRound }) => inputRound !== last.round).length;
    const text = `Without the barrier, round ${last.round} was averaged too early, with old weights of ${late} of ${pluralize(last.parties.length, "agent")}.`;
    return { tone: "bad", brief: "rounds mix", text };
  }
  const failed = over.findLast(({ state }) => state === "abandoned");
  if (failed !== undefined) {
    const [absent] = absentFrom(failed);
    const cause =
      absent === undefined
        ? `Round ${failed.round} lost its host or a waiting agent.`
        : `The barrier of round ${failed.round} timed out waiting for ${absent}.`;
    const since = over.filter(({ round }) => round > failed.round).length;
    return since === 0
      ? {
          tone: "warning",
          brief: "round abandoned",
          text: `${cause} The next round leaves out who is silent.`,
        }
      : {
          tone: "good",
          brief: "rounds went on",
          text: `${cause} The others went on: ${pluralize(since, "round")} so far.`,
        };
  }
  const waits = over.findLast((round) => round.waits !== null)?.waits;
  const cost = waits ? ` Waiting cost them ${waits.forSlowestMs} ms in all.` : "";
  const brief = `${pluralize(roundCounts.averaged, "round")} in step`;
  return {
    tone: "neutral",
    brief,
    text: `The agents wait for the slowest, then average their weights.${cost}`,
  };
}

function clocksVerdict({ order: { ordered, concurrent, misjudged } }: PrimitivesData): Verdict {
  const pairs = ordered + concurrent;
  if (pairs === 0)
    return {
      tone: "pending",
      brief: "no events",
      text: "The event stores have no events of a recent round.",
    };
  if (misjudged > 0)
    return {
      tone: "bad",
      brief: `${pluralize(misjudged, "pair")} wrong`,
      text: `Without merging, the clocks miss messages and misjudge ${misjudged} of ${pluralize(pairs, "pair")} of stored events.`,
    };
  return {
    tone: "neutral",
    brief: `${pluralize(pairs, "pair")} right`,
    text: `By their clocks, ${pluralize(ordered, "pair of stored events is", "pairs of stored events are")} ordered and ${concurrent} concurrent. The messages confirm every one.`,
  };
}

function budgetVerdict({ budget: { limit, spent }, budgetLeft, nodes }: PrimitivesData): Verdict {
  const overspent = -Math.min(limit - spent, ...budgetLeft);
  const brief = `${spent} of ${pluralize(limit, "task")}`;
  if (overspent > 0)
    return {
      tone: "bad",
      brief: `overspent by ${overspent}`,
      text: `Without escrow, each node trusted its stale copy of the counter. Together they overspent by ${pluralize(overspent, "task")}.`,
    };
  const cut = nodes.find(({ status }) => status === "cut off");
  if (cut !== undefined)
    return {
      tone: "good",
      brief,
      text: `${cut.node} is cut off and can spend only its share. The others go on, within the budget: ${brief}.`,
    };
  const state = spent < limit ? "Each task is counted before it runs." : "They wait for the next refill.";
  return { tone: "neutral", brief, text: `The agents have used ${brief} in their budget. ${state}` };
}

export const VERDICT_OF: Readonly<Record<Safeguard, (data: PrimitivesData) => Verdict>> = {
  fencing: lockVerdict,
  barrier: barrierVerdict,
  clocks: clocksVerdict,
  escrow: budgetVerdict,
};
