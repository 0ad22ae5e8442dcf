// Opening a link to a late moment of each version's own landing run. A reload opens the same link.
import { openMeter } from "../../compare/processor.mjs";
import { timeToArrive, withTab } from "../../compare/tab.mjs";

/** @type {import("../../compare/report.mjs").Benchmark} */
export const BENCHMARK = {
  id: "link",
  title: "a link to 60 s of the landing run",
  needs: "page",
  figures: [
    { key: "wallMs", title: "until that moment is shown, ms" },
    { key: "workerMs", title: "processor time of the worker, ms", ratioMax: 0.67 },
    { key: "pageMs", title: "processor time of the page, ms" },
    { key: "backMs", title: "then a seek to the middle, processor time of the worker, ms" },
  ],
  async measure({ dist }, { length }) {
    const link = await withTab(dist, "", async (page) => {
      await timeToArrive(page, { kind: "seek", us: 1e6 });
      await page.waitForURL(/[?&]t=1(&|$)/);
      return new URL(page.url()).hash.replace(/([?&]t=)1/, `$1${60 * length}`);
    });
    return withTab(dist, link, async (page) => {
      const wallMs = await page.evaluate(() => performance.now());
      const meter = await openMeter(page);
      const { mainMs, workerMs } = meter.threads();
      await page.waitForTimeout(5_000);
      const back = await meter.cost(() => timeToArrive(page, { kind: "seek", us: 31e6 * length }));
      return { wallMs, workerMs, pageMs: mainMs, backMs: back.workerMs };
    });
  },
};
