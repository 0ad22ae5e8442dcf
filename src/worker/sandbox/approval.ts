/** The code that the user has agreed to run, by content. The latest files are remembered for this tab, so a reload does not ask again. */

import { contentHashOf } from "#beam/world/attachments.ts";
import { EXAMPLE_REFERENCES } from "#catalog/examples/references.ts";
import { isPublishedHash } from "../published.ts";

const KEY = "mabeam.code.approved";
/** A lab's run has two files, and a Check in between adds its own. */
const REMEMBERED = 8;
const approved = new Set<string>();

export function approveCode(reference: string): void {
  // Moved to the end, where the latest are.
  if (isApproved(reference)) approved.delete(contentHashOf(reference));
  approved.add(contentHashOf(reference));
  try {
    sessionStorage.setItem(KEY, [...approved].slice(-REMEMBERED).join());
  } catch {
    // Without storage, a reload asks again.
  }
}

export function isApproved(reference: string): boolean {
  try {
    for (const stored of sessionStorage.getItem(KEY)?.split(",") ?? []) approved.add(stored);
  } catch {
    // As above.
  }
  const hash = contentHashOf(reference);
  return approved.has(hash) || isPublishedHash(hash) || EXAMPLE_REFERENCES.includes(reference);
}
