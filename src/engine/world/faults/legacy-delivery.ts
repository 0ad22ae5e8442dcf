/**
 * Engine version 4 delivered five kinds of commands to their target process in any scenario, where they arrive as
 * unexpected messages. The delivery is part of the hash, so journals that hold one replay only if it still happens.
 * The list is closed: no other unsupported action has any effect.
 */

import type { Term } from "../../kernel/index.ts";
import { type Action, fieldOf } from "./action.ts";
import type { Affected } from "./action-spec.ts";
import { sendToProcess } from "./process-target.ts";

/** By kind, the field that the message carries; null for the whole action. */
const PAYLOADS = new Map<string, string | null>([
  ["set_rule", "rule"],
  ["shade_bids", "percent"],
  ["set_strategy", "strategy"],
  ["set_threshold", null],
  ["silence_alert", null],
]);

/** For an action that the scenario does not support. */
export function deliverLegacy(world: Affected, action: Action, inputSeq: number): void {
  const field = PAYLOADS.get(action.kind);
  if (field === undefined) return;
  const payload = (field === null ? action : fieldOf(action, field)) as Term;
  sendToProcess(() => [action.kind, payload])(world, action, inputSeq);
}
