/** Starts and ends the outage of `fail-fast`. Parsers load this file for every scenario, so it imports only a name. */

import { type Node, sendFromOutside } from "#beam/kernel/index.ts";
import { type ActionSpec, choiceField, defineAction } from "#beam/world/faults/action-spec.ts";
import { REVIEWS } from "./model/names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    set_review_service: { readonly state: "hanging" | "answering" };
  }
}

const hasService = ({ up, names }: Node): boolean => up && names.has(REVIEWS);

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    kind: "set_review_service",
    family: "process",
    role: "order",
    target: "world",
    title: "Review service outage",
    what: "The review service accepts calls and never answers, or answers again. This replaces the scheduled outage.",
    fields: [choiceField("state", "State", ["hanging", "answering"])],
    phrases: [
      { words: "let the review service hang", when: { state: "hanging" } },
      { words: "let the review service answer", when: { state: "answering" } },
    ],
    samples: [],
    whySkipped: ({ nodes }) =>
      nodes.some(hasService) ? undefined : "no running node has the review service",
    apply({ nodes }, { kind, state }, inputSeq) {
      for (const node of nodes.filter(hasService)) sendFromOutside(node, REVIEWS, [kind, state], inputSeq);
    },
    narration: {
      en: ({ state }, who) =>
        state === "hanging" ? `${who} made the review service hang` : `${who} repaired the review service`,
    },
  }),
];
