/** Turns a replica Byzantine, or correct again. Parsers load this file for every scenario, so it imports only names. */

import { sendFromOutside } from "#beam/kernel/index.ts";
import { type ActionSpec, choiceField, defineAction } from "#beam/world/faults/action-spec.ts";
import { nodeIndexOf } from "#beam/world/faults/targets.ts";
import { processAt } from "#beam/world/process-at.ts";
import { REPLICA, REPLICA_BEHAVIOURS, type ReplicaBehaviour, SET_BEHAVIOUR } from "./model/names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    turn_replica: { readonly behaviour: ReplicaBehaviour };
  }
}

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    kind: "turn_replica",
    family: "node",
    // Campaigns do not draw it, because they would soon exceed the f that PBFT tolerates.
    role: "order",
    samples: [],
    target: "node",
    title: "Replica behaviour",
    what: "Makes a replica Byzantine, or correct again.",
    fields: [choiceField("behaviour", "Behaviour", REPLICA_BEHAVIOURS)],
    phrases: [{ words: "turn replica {target} {behaviour}" }],
    whySkipped({ nodes }, { target }) {
      const node = nodes.find(({ name }) => name === target);
      return node && processAt(node, REPLICA) ? undefined : `the replica on ${target} is not running`;
    },
    apply({ nodes }, { target, behaviour }, inputSeq) {
      const replica = nodeIndexOf(target, nodes.length);
      // All are told, because colluding replicas know each other.
      for (const node of nodes)
        if (node.up) sendFromOutside(node, REPLICA, [SET_BEHAVIOUR, replica, behaviour], inputSeq);
    },
    narration: { en: ({ behaviour }, who, target) => `${who} turned replica ${target} ${behaviour}` },
  }),
];
