/** Why? for a change of load in edition 1, where replicas form the batches and only the requests that end are counted. */

import { formatCount } from "../../../analysis/figures/numbers.ts";
import { SECOND_US } from "../../../engine/base/index.ts";
import { outcomeText, worstFirst } from "../../../host/board/request-mechanism.ts";
import type { Aftermath, Mechanism } from "../../../host/telemetry-rows.ts";
import { BATCH_OVERHEAD_US, QUEUE_MAX } from "../model/edition-1/replica.ts";
import { secondOf } from "./mechanism.ts";

export function explainEdition1Load(
  { action, before, after }: Aftermath,
  batchSize: number,
): readonly Mechanism[] {
  // The first seconds still count requests of the earlier load.
  const [worst] = after.slice(2).map(secondOf).toSorted(worstFirst);
  if (action.kind !== "set_inference_load" && action.kind !== "restore_inference_load") return [];
  const capacity = {
    cause: `A batch of up to ${batchSize} takes at least ${BATCH_OVERHEAD_US / 1_000} ms, so each node's replica can serve at most ${formatCount((batchSize * SECOND_US) / BATCH_OVERHEAD_US)} requests a second. It queues up to ${QUEUE_MAX}, and refuses any more.`,
  };
  if (worst === undefined) return [capacity];
  const { atS, sent, succeeded, failed } = worst;
  return [
    capacity,
    {
      effect: `By ${atS} s, the requests had gone from ${formatCount(secondOf(before).sent)} to ${formatCount(sent)} a second: ${formatCount(succeeded)} were served and ${formatCount(failed)} failed. ${outcomeText(worst)}`,
    },
  ];
}
