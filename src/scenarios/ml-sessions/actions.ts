/** Starting and cancelling sessions. Parsers load this file for every scenario, so it imports only names of the model. */

import {
  type ActionSpec,
  type Affected,
  choiceField,
  defineAction,
  numberField,
} from "#beam/world/faults/action-spec.ts";
import { requestsTo } from "#beam/world/faults/request-action.ts";
import type { Request } from "./model/messages.ts";
import { DEADLINE_MS, inWords, KINDS, type Kind, SESSION_MANAGER } from "./model/names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    start_ml_session: { readonly session: Kind; readonly deadlineMs?: number };
    cancel_ml_session: { readonly number: number };
  }
}

const manager = requestsTo({ server: SESSION_MANAGER }, "a session manager");

function tell(world: Affected, request: Request, inputSeq: number): void {
  manager.send(world, request, inputSeq);
}

const toManager = { family: "load", role: "order", target: "world", ...manager.action } as const;

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...toManager,
    kind: "start_ml_session",
    title: "Start an ML session",
    what: "The running agents work on one task together, until they have a result or the deadline passes.",
    fields: [
      choiceField("session", "Kind", KINDS),
      numberField("deadlineMs", "Deadline", DEADLINE_MS, { unit: "ms", optional: true }),
    ],
    phrases: [
      { words: "run an ensemble session", when: { session: "ensemble" } },
      { words: "run a {session} session" },
    ],
    clauses: { deadlineMs: ["deadline ", " ms"] },
    apply: (world, { session, deadlineMs }, inputSeq) =>
      tell(world, { is: "start", kind: session, deadlineMs }, inputSeq),
    narration: { en: ({ session }, who) => `${who} asked for a new ${inWords(session)} session` },
  }),
  defineAction({
    ...toManager,
    kind: "cancel_ml_session",
    title: "Cancel an ML session",
    what: "The session ends without a result. Steps that are still running are discarded.",
    fields: [numberField("number", "Session", [1, 1, 1_000_000], { whole: true })],
    phrases: [{ words: "cancel ml session {number}" }],
    apply: (world, { number }, inputSeq) => tell(world, { is: "cancel", id: number }, inputSeq),
    narration: { en: ({ number }, who) => `${who} asked to cancel session ${number}` },
  }),
];
