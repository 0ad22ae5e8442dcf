/** What a user can tell the worker of `let-it-crash`. Parsers load this file for every scenario, so it imports only names. */

import { serverModuleOf } from "#beam/otp/index.ts";
import { type ActionSpec, defineAction, numberField } from "#beam/world/faults/action-spec.ts";
import { checkProcess, sendToProcess } from "#beam/world/faults/process-target.ts";
import { FAULTY } from "./model/faulty.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    send_bad_jobs: { readonly count: number };
  }
}

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    kind: "send_bad_jobs",
    family: "process",
    role: "order",
    target: "process",
    title: "Crash a worker repeatedly",
    what: "It gets jobs that crash it, the first at once and then one every second.",
    fields: [numberField("count", "Jobs", [1, 4, 100], { whole: true })],
    phrases: [{ words: "queue {count} bad jobs for {target}" }],
    samples: [],
    whySkipped: checkProcess((process, { target }) =>
      serverModuleOf(process) === FAULTY && process.name === FAULTY ? undefined : `${target} takes no jobs`,
    ),
    apply: sendToProcess(({ kind, count }) => [kind, count]),
    narration: { en: ({ count }, who, target) => `${who} queued jobs that crash ${target}, ${count} in all` },
  }),
];
