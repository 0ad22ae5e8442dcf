/** The code that the user has agreed to run, by content. The latest is remembered for this tab, so a reload does not ask again. */

import { contentHashOf } from "../../engine/world/attachments.ts";

const KEY = "mabeam.code.approved";
const approved = new Set<string>();

export function approveCode(reference: string): void {
  approved.add(contentHashOf(reference));
  try {
    sessionStorage.setItem(KEY, contentHashOf(reference));
  } catch {
    // Without storage, a reload asks again.
  }
}

export function isApproved(reference: string): boolean {
  try {
    approved.add(sessionStorage.getItem(KEY) ?? "");
  } catch {
    // As above.
  }
  return approved.has(contentHashOf(reference));
}
