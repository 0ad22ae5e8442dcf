/** The console lines that the user has typed or agreed to run, by content. They are remembered for this tab, so a reload does not ask again. */

import { INPUT_LIMITS } from "#beam/base/index.ts";
import { contentHashOf } from "#beam/world/attachments.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";

const KEY = "mabeam.console.approved";
const approved = new Set<string>(readStored());

function readStored(): readonly string[] {
  try {
    return sessionStorage.getItem(KEY)?.split(" ") ?? [];
  } catch {
    return [];
  }
}

/** The quotes keep a leading byte order mark, and escape half a surrogate pair. */
const hashOf = (text: string): string => contentHashOf(attachmentOf("", JSON.stringify(text)).reference);

export function approveLines(texts: readonly string[]): void {
  for (const hash of texts.map(hashOf)) {
    approved.delete(hash);
    approved.add(hash);
  }
  try {
    sessionStorage.setItem(KEY, [...approved].slice(-INPUT_LIMITS.inputs).join(" "));
  } catch {
    // Without storage, a reload asks again.
  }
}

export function isLineApproved(text: string): boolean {
  return approved.has(hashOf(text));
}
