/** Tells whether a lab file needs no approval, because it is or was built in, or the user has added it to the list. */

import { contentHashOf, fileNameOf } from "#beam/world/attachments.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";
import { FORMER_LABS } from "../../migrations/model/former-labs.ts";
import { labFileOf } from "./lab-library.ts";

export function labIdOf(reference: string): string {
  return fileNameOf(reference).split(".")[0] ?? "";
}

export function hashOf(text: string): string {
  return contentHashOf(attachmentOf("", text).reference);
}

export async function isKnownLab(reference: string): Promise<boolean> {
  if (FORMER_LABS.includes(contentHashOf(reference))) return true;
  const file = await labFileOf(labIdOf(reference));
  return file.ok && hashOf(file.value.text) === contentHashOf(reference);
}
