/** What a user can do to an agent's memory. Parsers load this file for every scenario, so it imports only names. */

import { sendFromOutside } from "#beam/kernel/index.ts";
import { type ActionSpec, defineAction } from "#beam/world/faults/action-spec.ts";
import { MEMORY } from "./model/names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    erase_memory: NoFields;
  }
}

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    kind: "erase_memory",
    family: "process",
    role: "order",
    target: "agent",
    title: "Erase an agent's memory",
    what: "The agent forgets all past trials. It keeps its model.",
    fields: [],
    phrases: [{ words: "erase the memory of {target}" }],
    whySkipped: ({ nodes }, { target }) =>
      nodes.some(({ up, names }) => up && names.has(target)) ? undefined : `${target} is not running`,
    apply({ nodes }, { target }, inputSeq) {
      for (const node of nodes)
        if (node.up && node.names.has(target)) sendFromOutside(node, target, [MEMORY, "forget"], inputSeq);
    },
    narration: { en: (_, who, target) => `${who} erased the memory of ${target}` },
  }),
];
