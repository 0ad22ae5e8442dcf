/** Tells whether a lab file needs no approval, because it is built in or the user has added it to the list. */

import { contentHashOf, fileNameOf } from "../../../engine/world/attachments.ts";
import { attachmentOf } from "../../../host/attachments/reference.ts";
import { labFileOf } from "./lab-library.ts";

export function labIdOf(reference: string): string {
  return fileNameOf(reference).split(".")[0] ?? "";
}

export function hashOf(text: string): string {
  return contentHashOf(attachmentOf("", text).reference);
}

export async function isKnownLab(reference: string): Promise<boolean> {
  const file = await labFileOf(labIdOf(reference));
  return file.ok && hashOf(file.value.text) === contentHashOf(reference);
}
