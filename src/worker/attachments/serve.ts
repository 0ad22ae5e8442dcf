/** The page's side of delivering users' files: it answers a worker that asks for one. */

import type { AttachmentRequest } from "./request.ts";
import { storedBytes } from "./store.ts";

/** Call it before anything else listens to the worker: other listeners do not see these requests. */
export function serveAttachments(worker: Worker): Worker {
  worker.addEventListener("message", (event: MessageEvent<Partial<AttachmentRequest> | null>) => {
    const reference = event.data?.wantsAttachment;
    if (typeof reference !== "string") return;
    event.stopImmediatePropagation();
    event.ports[0]?.postMessage(storedBytes(reference));
  });
  return worker;
}
