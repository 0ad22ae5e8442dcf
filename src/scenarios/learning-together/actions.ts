/**
 * The actions that start and stop the sharing of models. The parsers of plans and links always load this file, so it imports no
 * model code.
 */

import { setCondition } from "#beam/kernel/index.ts";
import { type ActionSpec, type Affected, defineAction } from "#beam/world/faults/action-spec.ts";
import { SHARING } from "./model/names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    start_sharing: NoFields;
    stop_sharing: NoFields;
  }
}

function switching(isOn: boolean, already: string) {
  const isAlready = ({ nodes }: Affected): boolean =>
    nodes.every((node) => (node.condition(SHARING) === true) === isOn);
  return {
    family: "load",
    role: "order",
    target: "world",
    fields: [],
    whySkipped: (world: Affected) => (isAlready(world) ? already : undefined),
    apply({ nodes }: Affected, _action: unknown, inputSeq: number): void {
      for (const node of nodes)
        if ((node.condition(SHARING) === true) !== isOn) setCondition(node, SHARING, isOn, inputSeq);
    },
  } as const;
}

/** Sharing is a condition of every node, so it needs no message, and also holds on a node that was down. */
export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...switching(true, "the agents already share their models"),
    kind: "start_sharing",
    title: "Start sharing",
    what: "After each training task, an agent averages its model with that of a random peer.",
    phrases: [{ words: "start sharing models" }],
    narration: { en: (_, who) => `${who} let the agents share their models` },
  }),
  defineAction({
    ...switching(false, "the agents already learn alone"),
    kind: "stop_sharing",
    title: "Stop sharing",
    what: "Each agent goes on training alone, on its own rows.",
    whyScoreFalls: "While they trained alone, the agents forgot what they had learnt from each other.",
    phrases: [{ words: "stop sharing models" }],
    narration: { en: (_, who) => `${who} stopped the sharing of models` },
  }),
];
