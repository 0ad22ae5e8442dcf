/**
 * The value read from a corrupt disk record (a checksum mismatch), whose content is unknown.
 *
 * It is a plain term, so it can be sent and snapshotted like any other. Test for it by tag, not by identity.
 */

import type { Term } from "./term.ts";

const TAG = "$damaged";

/** What `diskGet` answers for a record whose checksum does not fit. */
export const DAMAGED: Term = [TAG];

/** Whether a record read from disk is damaged. Check this before using a record whose content matters. */
export function isDamaged(record: Term): boolean {
  return Array.isArray(record) && record.length === 1 && record[0] === TAG;
}
