/** The results that a sweep can compare in the queueing scenarios. */

import type { RunResult } from "#beam/world/run-result.ts";
import type { World } from "#beam/world/world.ts";
import { type LaneReading, lostIn, readLanes } from "./lanes.ts";

const COUNT = { unit: "", kind: "total" } as const;
const WAIT = { unit: "ms", kind: "mean", better: "lower" } as const;

/** The mean wait of the messages whose service has begun; null if there are none. */
function meanWaitMs(lane: LaneReading | undefined): number | null {
  return lane?.waits.count ? lane.waits.sum / lane.waits.count / 1_000 : null;
}

export function bottleneckResults({ nodes }: World): readonly RunResult[] {
  const [lane] = readLanes(nodes);
  const { timedOut = null, answered = null } = lane ?? {};
  return [
    { id: "calls/timed_out", title: "Timed-out calls", ...COUNT, better: "lower", value: timedOut },
    { id: "calls/wait", title: "Wait in the mailbox", ...WAIT, value: meanWaitMs(lane) },
    { id: "calls/answered", title: "Timely answers", ...COUNT, better: "higher", value: answered },
  ];
}

/** The results of `overload`: the wait with and without a bounded mailbox, and the messages that the bounded one drops. */
export function overloadResults({ nodes }: World): readonly RunResult[] {
  const lanes = readLanes(nodes);
  const [open, shedding] = ["unbounded", "drop"].map((policy) =>
    lanes.find(({ plan }) => plan.policy === policy),
  );
  return [
    {
      id: "wait/drop_newest",
      title: "Wait when the newest are dropped",
      ...WAIT,
      value: meanWaitMs(shedding),
    },
    {
      id: "dropped/drop_newest",
      title: "Dropped new messages",
      ...COUNT,
      better: "lower",
      value: shedding ? lostIn(shedding) : null,
    },
    { id: "wait/keep_all", title: "Wait without a limit", ...WAIT, value: meanWaitMs(open) },
  ];
}
