/** The button of the pictures about a partition. A partition matters only while there are seats left to disagree about. */

import { listed } from "#beam/base/index.ts";
import type { TopicAction, TopicInput } from "#dashboard/parts/picture/contract.ts";
import type { SalesAssigns } from "../view/sales-assigns.ts";

const target = "network";
/** Once this share of the seats is sold, the button starts the run again. */
const TOO_LATE = 0.6;
const CUT_US = 1_500_000;

export function partitionAction(
  { assigns, act, rerun }: TopicInput<"seats"> | TopicInput<"counters">,
  { offices, protocols, stock }: SalesAssigns,
): TopicAction {
  if (assigns.cuts.some((cut) => cut.length > 0))
    return { label: "Heal the partition", onPress: () => act({ kind: "heal_all", target }) };
  const action = { kind: "partition", target, group: offices.slice(-2) } as const;
  const names = listed(action.group);
  return (protocols["merged_counters"]?.sold ?? 0) < TOO_LATE * stock
    ? { label: `Cut off ${names}`, onPress: () => act(action) }
    : {
        label: `Start again, and cut off ${names}`,
        onPress: () => rerun({}, { inputs: [{ atUs: CUT_US, action }] }),
      };
}
