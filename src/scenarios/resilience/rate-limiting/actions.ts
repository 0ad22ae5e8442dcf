/** What a user can tell a gateway. Parsers load this file for every scenario, so it imports only names of the model. */

import { pluralize } from "../../../engine/base/index.ts";
import { serverModuleOf } from "../../../engine/otp/index.ts";
import { type ActionSpec, defineAction, numberField } from "../../../engine/world/faults/action-spec.ts";
import { checkProcess, sendToProcess } from "../../../engine/world/faults/process-target.ts";
import { GATEWAY } from "./model/names.ts";

declare module "../../../engine/world/faults/action.ts" {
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
