/** What a user can do to a training. Parsers load this file for every scenario, so it imports only names. */

import { exitFromOutside, type Node, type Pid } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import { type ActionSpec, defineAction, numberField } from "#beam/world/faults/action-spec.ts";
import { requestsTo } from "#beam/world/faults/request-action.ts";
import { processAt } from "#beam/world/process-at.ts";
import type { CoordinatorState } from "./model/drive.ts";
import { BOOSTING } from "./model/names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    kill_shard_holder: { readonly shard: number };
    train_again: NoFields;
  }
}

const coordinator = requestsTo({ server: BOOSTING }, "a boosting coordinator");

/** Each node goes by its own coordinator, so that workers which simulate different nodes need not agree. */
function holderOn(node: Node, shard: number): Pid | undefined {
  const process = node.up ? processAt(node, BOOSTING) : undefined;
  const state = process && (serverStateOf(process)?.state as CoordinatorState | undefined);
  const holder = state?.holders[shard - 1];
  return holder == null ? undefined : node.names.get(holder);
}

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    kind: "kill_shard_holder",
    family: "process",
    role: "order",
    target: "world",
    title: "Kill the holder of a shard",
    what: "Another agent takes the shard over, and gives it back once its owner runs again.",
    fields: [numberField("shard", "Shard", [1, 1, 1_000], { whole: true })],
    samples: [{ shard: 1 }, { shard: 2 }],
    phrases: [{ words: "kill the holder of shard {shard}" }],
    whySkipped: ({ nodes }, { shard }) =>
      nodes.some((node) => holderOn(node, shard)) ? undefined : `no running agent holds shard ${shard}`,
    apply({ nodes }, { shard }, inputSeq) {
      for (const node of nodes) {
        const pid = holderOn(node, shard);
        if (pid !== undefined) exitFromOutside(node, pid, "kill", inputSeq);
      }
    },
    narration: { en: ({ shard }, who) => `${who} killed the holder of shard ${shard}` },
  }),
  defineAction({
    ...coordinator.action,
    kind: "train_again",
    family: "load",
    role: "order",
    target: "world",
    title: "Train again",
    what: "The trees are discarded, and tuning begins again from the variables' present values.",
    fields: [],
    phrases: [{ words: "train again" }],
    apply: (world, _, inputSeq) => coordinator.send(world, [BOOSTING, "train_again"], inputSeq),
    narration: { en: (_, who) => `${who} asked to train again` },
  }),
];
