// What some work costs a tab, in CPU time of its threads, which other load on the machine changes little. Linux only.
import { spawn } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";

/**
 * @typedef {{ name: string, tid: number, tdur?: number }} TraceEvent
 * @typedef {{ mainMs: number, workerMs: number, layoutMs: number, events: readonly TraceEvent[] }} Cost
 * @typedef {Awaited<ReturnType<typeof openMeter>>} Meter
 */

const RIVALS_PER_CORE = 8;
/** Lighthouse's phone is this much slower, and a task blocks it from this length on. */
const PHONE = { slowdown: 4, longTaskMs: 50 };

/** @param {import("playwright").Page} page */
export async function openMeter(page) {
  const browser = /** @type {import("playwright").Browser} */ (page.context().browser());
  const { processInfo } = await (await browser.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
  const [renderer] = processInfo
    .filter(({ type }) => type === "renderer")
    .sort((a, b) => b.cpuTime - a.cpuTime);
  if (renderer === undefined) throw new Error("the page has no renderer");
  const { id } = renderer;
  /** @type {(thread: string | number, file: string) => string} */
  const read = (thread, file) => readFileSync(`/proc/${id}/task/${thread}/${file}`, "utf8");
  const msOf = (/** @type {string | number} */ thread) =>
    Number.parseInt(read(thread, "schedstat"), 10) / 1e6;
  const workers = readdirSync(`/proc/${id}/task`).filter((one) =>
    read(one, "comm").startsWith("DedicatedWorker"),
  );
  const threads = () => ({ mainMs: msOf(id), workerMs: workers.reduce((sum, one) => sum + msOf(one), 0) });
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  const layoutMs = async () =>
    (await session.send("Performance.getMetrics")).metrics
      .filter(({ name }) => /^(Layout|RecalcStyle)Duration$/.test(name))
      .reduce((sum, { value }) => sum + 1_000 * value, 0);
  return {
    threads,
    /** With a category, the work is traced. @type {(work: () => Promise<unknown>, category?: string) => Promise<Cost>} */
    async cost(work, category) {
      if (category) await browser.startTracing(page, { categories: ["-*", category] });
      const before = { layoutMs: await layoutMs(), ...threads() };
      await work();
      const { mainMs, workerMs } = threads();
      return {
        mainMs: mainMs - before.mainMs,
        workerMs: workerMs - before.workerMs,
        layoutMs: (await layoutMs()) - before.layoutMs,
        events: category ? JSON.parse(String(await browser.stopTracing())).traceEvents : [],
      };
    },
    /** A phone's total blocking time, from a trace of the timeline. @param {Cost} cost */
    blockingMs: ({ events }) =>
      events
        .filter(({ name, tid }) => name === "RunTask" && tid === id)
        .reduce(
          (sum, { tdur = 0 }) => sum + Math.max(0, (PHONE.slowdown * tdur) / 1_000 - PHONE.longTaskMs),
          0,
        ),
  };
}

/**
 * Does the work while busy processes compete for every core. Each ends by itself if the benchmark is killed.
 *
 * @type {<T>(work: () => Promise<T>) => Promise<T>}
 */
export async function whileStarved(work) {
  const rivals = Array.from({ length: RIVALS_PER_CORE * availableParallelism() }, () =>
    // Linux may share the processor between sessions, so each has its own.
    spawn("sh", ["-c", `while kill -0 ${process.pid}; do :; done`], { stdio: "ignore", detached: true }),
  );
  try {
    return await work();
  } finally {
    for (const rival of rivals) rival.kill();
  }
}
