/** The hook for commands on their way from a client into the log. */

import type { Context, Term } from "#beam/kernel/index.ts";
import { defineHook } from "../hooks/index.ts";
import type { Order } from "./entry.ts";

export interface Submission {
  readonly session: string;
  readonly sequence: number;
  /** A user's request has one with an `inputSeq` above 0. */
  readonly order?: Order | undefined;
}

/** Runs in the submitting process, also at every retry, and returns the command to submit in place of the given one. */
export type CommandRule = (command: Term, submission: Submission) => Term;

/** Each rule gets what the one before it returned. */
export const COMMAND_RULES = defineHook<CommandRule>("command_rules");

export function outgoingCommand(ctx: Context, request: Submission & { readonly command: Term }): Term {
  let { command } = request;
  for (const rule of COMMAND_RULES.valuesIn(ctx)) command = rule(command, request);
  return command;
}
