/** Starts the comparison worker. In its own file, so that the page loads it only on demand. */

import { serveAttachments } from "./attachments/serve.ts";
import { type CompareClient, createCompareClient } from "./compare-client.ts";

export function startComparing(): CompareClient {
  return createCompareClient(() =>
    serveAttachments(
      new Worker(new URL("./sim.worker.ts", import.meta.url), { type: "module", name: "compare" }),
    ),
  );
}
