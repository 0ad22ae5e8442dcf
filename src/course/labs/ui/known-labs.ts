/** Tells whether a lab file needs no approval, because it is or was built in, or the user has added it to the list. */

import { contentHashOf, fileNameOf } from "#beam/world/attachments.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";
import { labFileOf } from "./lab-library.ts";

/** The hashes of the built-in labs of earlier releases that have changed since. A link to a run contains its lab's file. */
const FORMER_LABS: readonly string[] = [
  // 0.3.0 and 0.4.0
  "4395aea6af84da2ab792618236b89ebd", // at-most-once-rpc
  // 0.3.0
  "da311e2d362e27533fb1ba5da1781f40", // fencing-lock
  "007f08ac08fd332cb05d06747f6f40c2", // primary-backup
];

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
