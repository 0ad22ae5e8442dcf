/** Makes the configuration change of `unused-setting` now. Parsers load this file for every scenario, so it imports only a name. */

import { type Node, sendFromOutside } from "#beam/kernel/index.ts";
import { type ActionSpec, defineAction } from "#beam/world/faults/action-spec.ts";
import { ADMIN } from "./model/names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    choose_ets_backend: object;
  }
}

const hasAdmin = ({ up, names }: Node): boolean => up && names.has(ADMIN);

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    kind: "choose_ets_backend",
    family: "load",
    role: "order",
    target: "world",
    title: "Configure the ETS backend",
    what: "Tells every node to keep its registry's names in ETS tables.",
    fields: [],
    phrases: [{ words: "choose the ets backend" }],
    samples: [],
    whySkipped: ({ nodes }) => (nodes.some(hasAdmin) ? undefined : `no running node has ${ADMIN}`),
    apply({ nodes }, _action, inputSeq) {
      for (const node of nodes.filter(hasAdmin)) sendFromOutside(node, ADMIN, "switch", inputSeq);
    },
    narration: { en: (_action, who) => `${who} configured the ETS backend on every node` },
  }),
];
