/**
 * Entry of every worker of the page. Its name selects its job: hosting the run on screen, or one of the others, whose
 * code is fetched. They share one copy of the engine.
 */

import { expose } from "comlink";
import type { Run } from "#analysis/run/run.ts";
import type { Timeline } from "#analysis/timeline/timeline.ts";
import type { ResumeCache } from "./checkpoint-cache/resume-cache.ts";
import { loadCode, prefetchCode } from "./load-code.ts";
import { loadSimd } from "./load-simd.ts";
import { loadResource } from "./resources.ts";
import { RunHost } from "./run-host.ts";
import { createYield } from "./ticker.ts";

const clock = (): number => performance.now();
const defer = (callback: () => void, delayMs: number): void => void setTimeout(callback, delayMs);

/** A figure's run is short, so it needs no disk, and no more memory for checkpoints than the dashboard has beside its disk. */
const FIGURE_BUDGET_BYTES = 8 * 1024 * 1024;

let newest: Timeline | undefined;

/** The run starts without waiting, and stays in memory if the code does not arrive. */
async function cacheCheckpoints(timeline: Timeline): Promise<void> {
  // Browsers offer storage in secure contexts only.
  if (globalThis.navigator?.storage === undefined) return;
  newest = timeline;
  const code = await prefetchCode(() => import("./checkpoint-cache/in-worker.ts"));
  if (timeline === newest) code?.cacheOnDisk(timeline, clock);
}

/** The name of this script has a hash of all the worker's code and data, except on the development server. */
async function openResumeCache(run: Run): Promise<ResumeCache | undefined> {
  if (!import.meta.env.PROD || globalThis.navigator?.storage === undefined) return undefined;
  const code = await prefetchCode(() => import("./checkpoint-cache/in-worker.ts"));
  return code && new code.ResumeCache(run, { build: import.meta.url, clock, defer });
}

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
else if (self.name === "program")
  become(loadCode(() => import("./program/become-program.ts"))).catch(reportError);
else {
  expose(
    new RunHost({
      clock,
      loadResource,
      defer,
      ...(self.name === "figure"
        ? { budgetBytes: FIGURE_BUDGET_BYTES }
        : { cacheCheckpoints, openResumeCache }),
      yieldTo: createYield(),
    }),
  );
  void loadSimd();
}
