/** The users' files of this tab, by content. They are in memory; `dashboard/state/saved` keeps them over a reload. */

import { contentHashOf } from "#beam/world/attachments.ts";
import type { Attachment } from "./reference.ts";

const stored = new Map<string, Uint8Array>();

/** For an attachment that was hashed elsewhere, such as in a worker that read a large file. */
export function storeAttachment({ reference, bytes }: Attachment): string {
  stored.set(contentHashOf(reference), bytes);
  return reference;
}

export function storedBytes(reference: string): Uint8Array | undefined {
  return stored.get(contentHashOf(reference));
}
