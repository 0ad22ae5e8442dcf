/**
 * Entry of every worker of the page. Its name selects its job: hosting the run on screen, or one of the others, whose
 * code is fetched. They share one copy of the engine.
 */

import { expose } from "comlink";
import { loadSimd } from "./load-simd.ts";
import { loadResource } from "./resources.ts";
import { RunHost } from "./run-host.ts";

const clock = (): number => performance.now();

/** Buffers the messages that arrive while the job's code loads, and dispatches them afterwards. */
async function become(load: () => Promise<{ readonly begin: () => void }>): Promise<void> {
  const early: MessageEvent[] = [];
  self.onmessage = (event: MessageEvent) => early.push(event);
  const [{ begin }] = await Promise.all([load(), loadSimd()]);
  self.onmessage = null;
  begin();
  for (const { data, ports } of early)
    self.dispatchEvent(new MessageEvent("message", { data, ports: [...ports] }));
}

if (self.name === "compare") void become(() => import("./become-compare.ts"));
else if (self.name === "experiment") void become(() => import("./become-experiment.ts"));
else if (self.name === "shard") void become(() => import("./become-shard.ts"));
else {
  expose(
    new RunHost({ clock, loadResource, defer: (callback, delayMs) => void setTimeout(callback, delayMs) }),
  );
  void loadSimd();
}
