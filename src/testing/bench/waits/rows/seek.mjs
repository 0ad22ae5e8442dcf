// Seeks in ten minutes of each version's own landing run.
import { quantileOf } from "../../../commands/measuring/statistics.ts";
import { openMeter } from "../../compare/processor.mjs";
import { runTo, timeToArrive, withTab } from "../../compare/tab.mjs";

const SEEKS = 41;
/** The worker has hashed the state by then, which it does after the exact state is shown. */
const REST_MS = 500;

/** @type {import("../../compare/report.mjs").Benchmark} */
export const BENCHMARK = {
  id: "seek",
  title: `${SEEKS} seeks in ten minutes of the landing run`,
  needs: "page",
  figures: [
    { key: "wallMs", title: "until the exact state is painted, p95, ms" },
    { key: "processorMs", title: "processor time of worker and page until then, p95, ms" },
    { key: "medianMs", title: "the same, median, ms" },
  ],
  measure: ({ dist }, { length }) =>
    withTab(dist, "", async (page) => {
      const endUs = Math.round(600e6 * length);
      await runTo(page, endUs);
      const meter = await openMeter(page);
      const [wallMs, processorMs] = /** @type {[number[], number[]]} */ ([[], []]);
      for (let i = 1; i <= SEEKS; i++) {
        await page.waitForTimeout(REST_MS);
        // The golden ratio spreads the moments evenly, with a long jump between any two.
        const us = Math.round(((i * 0.618034) % 1) * endUs);
        const before = meter.threads();
        wallMs.push(await timeToArrive(page, { kind: "seek", us }));
        const { mainMs, workerMs } = meter.threads();
        processorMs.push(mainMs + workerMs - before.mainMs - before.workerMs);
      }
      return {
        wallMs: quantileOf(wallMs, 0.95),
        processorMs: quantileOf(processorMs, 0.95),
        medianMs: quantileOf(processorMs, 0.5),
      };
    }),
};
