/** The messages of the session manager and the agents. Each travels as `[ML_SESSIONS, message]`. */

import { isTagged, type Pid, type Term } from "#beam/kernel/index.ts";
import { type Kind, ML_SESSIONS } from "./names.ts";

/** `key` names a step of a session. */
export type StepResult = {
  readonly key: string;
  readonly agent: string;
  readonly text: string;
  readonly output: Term;
};

export type Message =
  /** Numbered, so that a duplicate cannot start a second chain of timers. */
  | { readonly is: "tick"; readonly serial: number }
  | {
      readonly is: "run";
      readonly key: string;
      readonly kind: Kind;
      readonly input: Term;
      readonly replyTo: Pid;
    }
  | { readonly is: "computed"; readonly result: StepResult; readonly replyTo: Pid }
  /** The agent cannot afford the step. */
  | { readonly is: "declined"; readonly key: string; readonly agent: string }
  | { readonly is: "result"; readonly result: StepResult };

/** What a user asks of the session manager. Without a deadline, the scenario's applies. */
export type Request =
  | { readonly is: "start"; readonly kind: Kind; readonly deadlineMs: number | undefined }
  | { readonly is: "cancel"; readonly id: number };

export function envelope(message: Message): Term {
  return [ML_SESSIONS, message];
}

export function messageIn(term: Term): Message | undefined {
  return isTagged(term, ML_SESSIONS) ? (term[1] as Message) : undefined;
}
