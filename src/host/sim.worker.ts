/**
 * Entry of every worker of the page. Its name selects its job: hosting the run on screen, or one of the others, whose
 * code is fetched. They share one copy of the engine.
 */

import { expose } from "comlink";
import { loadCode } from "./load-code.ts";
import { loadSimd } from "./load-simd.ts";
import { loadResource } from "./resources.ts";
import { RunHost } from "./run-host.ts";
import { createYield } from "./ticker.ts";

const clock = (): number => performance.now();

/** Buffers the messages that arrive while the job's code loads, and dispatches them afterwards. */
async function become(loading: Promise<{ readonly begin: () => void }>): Promise<void> {
  const early: MessageEvent[] = [];
  self.onmessage = (event: MessageEvent) => early.push(event);
  const [{ begin }] = await Promise.all([loading, loadSimd()]);
  self.onmessage = null;
  begin();
  for (const { data, ports } of early)
    self.dispatchEvent(new MessageEvent("message", { data, ports: [...ports] }));
}

if (self.name === "compare") become(loadCode(() => import("./become-compare.ts"))).catch(reportError);
else if (self.name === "experiment")
  become(loadCode(() => import("./become-experiment.ts"))).catch(reportError);
else if (self.name === "shard") become(loadCode(() => import("./become-shard.ts"))).catch(reportError);
else {
  expose(
    new RunHost({
      clock,
      loadResource,
      defer: (callback, delayMs) => void setTimeout(callback, delayMs),
      yieldTo: createYield(),
    }),
  );
  void loadSimd();
}
