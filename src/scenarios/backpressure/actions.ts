/** Changes the load of a running scenario. Parsers load this file for every scenario, so it imports only names of the model. */

import { messageFromOutside, type Node, type Process } from "#beam/kernel/index.ts";
import { serverModuleOf } from "#beam/otp/index.ts";
import { type ActionSpec, defineAction, numberField } from "#beam/world/faults/action-spec.ts";
import { CROWD, RATE_MAX, SOURCE } from "./model/names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    set_arrival_rate: { readonly perSecond: number };
  }
}

function sourcesOn({ up, slots }: Node): readonly Process[] {
  const isSource = (process: Process | undefined): process is Process =>
    process !== undefined && [SOURCE, CROWD].includes(serverModuleOf(process) ?? "");
  return up ? slots.filter(isSource) : [];
}

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    kind: "set_arrival_rate",
    family: "load",
    role: "order",
    target: "world",
    title: "Arrival rate",
    keywords: ["traffic", "load", "overload"],
    what: "Sets how many requests a second arrive at each server, after the one that is due next.",
    fields: [numberField("perSecond", "Requests per second", [1, 800, RATE_MAX])],
    phrases: [{ words: "let {perSecond} requests arrive per second" }],
    samples: [],
    whySkipped: ({ nodes }) =>
      nodes.some((node) => sourcesOn(node).length > 0) ? undefined : "nothing generates load at the moment",
    apply({ nodes }, { kind, perSecond }, inputSeq) {
      for (const node of nodes)
        for (const { pid } of sourcesOn(node)) messageFromOutside(node, pid, [kind, perSecond], inputSeq);
    },
    narration: { en: ({ perSecond }, who) => `${who} set the arrival rate to ${perSecond} a second` },
  }),
];
