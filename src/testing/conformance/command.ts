/** Tags the commands sent to an actor with a marker that no scenario message uses. */

import type { Term } from "#beam/kernel/index.ts";
import { isRecord, type Json, type Op } from "./json.ts";

export const ACTOR = "actor";

export function command(operations: readonly Op[]): Term {
  return { $command: operations } as Term;
}

export function isCommand(message: Term): boolean {
  return isRecord(message as Json) && Object.hasOwn(message as object, "$command");
}
