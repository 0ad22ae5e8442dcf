/** Where a playing run pauses so that people have time to give inputs. */

import type { Timeline } from "#analysis/timeline/timeline.ts";

/** How far ahead a scenario knows its `nextHoldUs`. */
const NOTICE_US = 100_000;

/** Inputs that are given during a hold follow it microsecond by microsecond. */
const ANSWERED_WITHIN_US = 1_000;

interface Limits {
  /** The run pauses here. */
  readonly stopUs: number;
  /** One slice may not go further, or it could pass a hold. */
  readonly knownUs: number;
}

/** A replay passes holds, because their inputs are already in the journal. */
export function limitsOfPlay(timeline: Timeline, untilUs: number, holds: boolean): Limits {
  const { scenario, nodes, nowUs } = timeline.run.world;
  const holdUs = holds ? scenario.nextHoldUs?.(nodes, nowUs) : undefined;
  if (holdUs === undefined) return { stopUs: untilUs, knownUs: untilUs };
  const isReplayed =
    holdUs < timeline.branch.frontier.nowUs ||
    timeline.coming().some(({ atUs }) => atUs > holdUs && atUs <= holdUs + ANSWERED_WITHIN_US);
  return { stopUs: isReplayed ? untilUs : Math.min(untilUs, holdUs), knownUs: nowUs + NOTICE_US };
}
