/** Makes a user's text available to the runs of this tab. Load it on demand: it brings the hash function. */

import { attachmentOf } from "./reference.ts";
import { storeAttachment } from "./store.ts";

/** Returns the value for the file parameter. */
export function attach(fileName: string, text: string): string {
  return storeAttachment(attachmentOf(fileName, text));
}
