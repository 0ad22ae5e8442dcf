/** What a user can tell a gateway. Parsers load this file for every scenario, so it imports only names of the model. */

import { pluralize } from "#beam/base/index.ts";
import { serverModuleOf } from "#beam/otp/index.ts";
import { type ActionSpec, defineAction, numberField } from "#beam/world/faults/action-spec.ts";
import { checkProcess, sendToProcess } from "#beam/world/faults/process-target.ts";
import { GATEWAY } from "./model/names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    set_burst_size: { readonly requests: number };
  }
}

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    kind: "set_burst_size",
    family: "load",
    role: "order",
    target: "process",
    title: "Burst size",
    what: "Sets how many requests each further burst brings to a gateway.",
    fields: [numberField("requests", "Requests per burst", [0, 40, 1_000], { whole: true })],
    phrases: [{ words: "give {target} bursts of {requests} requests" }],
    whySkipped: checkProcess((process, { target }) =>
      serverModuleOf(process) === GATEWAY ? undefined : `${target} is not a gateway`,
    ),
    apply: sendToProcess(({ kind, requests }) => [kind, requests]),
    narration: {
      en: ({ requests }, who, target) => `${who} gave ${target} bursts of ${pluralize(requests, "request")}`,
    },
  }),
];
