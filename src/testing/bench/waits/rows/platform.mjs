// The largest platform, 20 nodes with 10 agents each, from the landing page's preset: on the command line and in the page.
import { openMeter } from "../../compare/processor.mjs";
import { LANDING_LINK, runTo, withTab } from "../../compare/tab.mjs";
import { timeCommand } from "../processor-time.mjs";

const SECONDS = 12;
/** The page is timed from here on, when all agents have started. */
const STARTED_US = 2e6;

/** @type {import("../../compare/report.mjs").Benchmark} */
export const BENCHMARK = {
  id: "platform",
  title: `${SECONDS} s of 20 nodes with 10 agents each`,
  needs: "package",
  figures: [
    { key: "commandS", title: "`run`, processor time of all threads, s", ratioMax: 0.5 },
    { key: "workerMs", title: "the page's worker, processor time for a virtual second, ms", max: 1_000 },
    { key: "pageMs", title: "the page itself, the same" },
  ],
  async measure({ binary, dist }, { length }) {
    const untilS = Math.max(3, Math.round(SECONDS * length));
    const line = `run platform --preset --set nodes=20,agentsPerNode=10 --until ${untilS}s`;
    const { ms } = timeCommand([process.execPath, binary, ...line.split(" ")]);
    return withTab(dist, `${LANDING_LINK};nodes:20;agentsPerNode:10`, async (page) => {
      await runTo(page, STARTED_US);
      const meter = await openMeter(page);
      const { workerMs, mainMs } = await meter.cost(() => runTo(page, untilS * 1e6));
      const seconds = untilS - STARTED_US / 1e6;
      return { commandS: ms / 1_000, workerMs: workerMs / seconds, pageMs: mainMs / seconds };
    });
  },
};
