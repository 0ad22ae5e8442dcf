/** What a solution's supervisors have seen. They hide a crash from the clients, so it is added to the cause of a failure. */

import { nodeName } from "#beam/base/index.ts";
import { isTagged, type Term } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { Conversions } from "./lab.ts";

/** The first event of each kind. A solution can emit these itself, so no verdict depends on them. */
export interface SupervisorNotes {
  readonly crash?: { readonly node: string; readonly reason: Term };
  readonly restartLimit?: string;
}

/** Faults and orderly stops cause these. */
const EXPECTED_REASONS: readonly Term[] = ["normal", "shutdown", "killed", "noconnection"];

export function withEvent(notes: SupervisorNotes, { name, node, data }: DomainEvent): SupervisorNotes {
  if (name === "otp.restart_intensity_reached") {
    const restartLimit = `A supervisor on ${nodeName(node)} exceeded its restart intensity (max_restarts) of ${data?.intensity} in ${data?.period} s.`;
    return { restartLimit, ...notes };
  }
  if (name !== "otp.child_terminated" && name !== "otp.child_start_failed") return notes;
  const reason = data?.reason;
  if (EXPECTED_REASONS.includes(reason) || isTagged(reason, "shutdown")) return notes;
  return { crash: { node: nodeName(node), reason }, ...notes };
}

export function withNotes(
  cause: string,
  { crash, restartLimit }: SupervisorNotes,
  { format }: Conversions,
): string {
  const notes = restartLimit === undefined ? [] : [restartLimit];
  if (crash !== undefined) {
    const reason = format(crash.reason);
    if (!cause.includes(reason))
      notes.push(`Earlier, a supervised process on ${crash.node} crashed: ${reason}`);
  }
  return notes.length === 0 ? cause : `${cause.replace(/\.$/, "")}. ${notes.join(" ")}`;
}

/** The child's own reason, if a supervisor could not start because of a child. */
export function rootCauseOf(reason: Term): Term {
  const inner = isTagged(reason, "shutdown") ? reason[1] : undefined;
  return isTagged(inner, "failed_to_start_child") ? rootCauseOf(inner[2]) : reason;
}
