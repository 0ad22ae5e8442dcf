/** Making the outside data service slow or failing. */

import { type ActionSpec, type Affected, defineAction, numberField } from "#beam/world/faults/action-spec.ts";
import { deployFlags, takesFlags } from "#foundation/feature-flags/index.ts";
import { DATA_ERROR_PERCENT, DATA_LATENCY_MS, USUAL_LATENCY_MS } from "./names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    delay_data_service: { readonly ms: number };
    fail_data_service: { readonly percent: number };
  }
}

const onDataService = {
  family: "load",
  role: "order",
  target: "world",
  whySkipped: ({ nodes }: Affected) => (nodes.some(takesFlags) ? undefined : "no node is running"),
} as const;

export const DATA_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...onDataService,
    kind: "delay_data_service",
    title: "Slow down the data service",
    what: "The outside service that the agents load their examples from takes this long to answer.",
    fault: ({ ms }) =>
      ms > USUAL_LATENCY_MS
        ? {
            mark: "data service slow",
            still: "the data service is still slow",
            cure: "Speed up the data service",
          }
        : undefined,
    fields: [numberField("ms", "Latency", [0, 2_000, 60_000], { unit: "ms", whole: true })],
    phrases: [{ words: "delay data loads by {ms} ms" }],
    end: ({ target }) => ({ kind: "delay_data_service", target, ms: USUAL_LATENCY_MS }),
    apply: ({ nodes, nowUs }, { ms }, inputSeq) =>
      deployFlags(nodes, { [DATA_LATENCY_MS]: ms }, nowUs, inputSeq),
    narration: { en: ({ ms }, who) => `${who} set the data service's latency to ${ms} ms` },
  }),
  defineAction({
    ...onDataService,
    kind: "fail_data_service",
    title: "Make the data service fail",
    what: "The outside service that the agents load their examples from answers this share of loads with an error.",
    fault: ({ percent }) =>
      percent > 0
        ? {
            mark: "data service fails",
            still: "the data service still fails",
            cure: "Repair the data service",
          }
        : undefined,
    fields: [numberField("percent", "Error rate", [0, 100, 100], { unit: "%", whole: true })],
    phrases: [{ words: "fail {percent}% of data loads" }],
    end: ({ target }) => ({ kind: "fail_data_service", target, percent: 0 }),
    apply: ({ nodes, nowUs }, { percent }, inputSeq) =>
      deployFlags(nodes, { [DATA_ERROR_PERCENT]: percent }, nowUs, inputSeq),
    narration: { en: ({ percent }, who) => `${who} set the data service's error rate to ${percent}%` },
  }),
];
