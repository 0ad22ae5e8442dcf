// The search of the manual, on each version's own example service.
import { realpathSync } from "node:fs";
import { dirname, join } from "node:path";
import { timeCommand } from "../processor-time.mjs";

/** @type {import("../../compare/report.mjs").Benchmark} */
export const BENCHMARK = {
  id: "search",
  title: "`measure --search` on the example service",
  needs: "package",
  figures: [
    { key: "seconds", title: "processor time of all threads, s", ratioMax: 0.5 },
    { key: "runs", title: "runs" },
    { key: "bad", title: "late or failed requests with the advice", moreMax: 0 },
  ],
  async measure({ binary }, { length }) {
    const example = join(dirname(realpathSync(binary)), "../examples/request-service.ts");
    const options = `--search --until ${Math.max(4, Math.round(16 * length))}s --seeds 1 --json`;
    const { ms, stdout } = timeCommand([process.execPath, binary, "measure", example, ...options.split(" ")]);
    const { runs, comparison } = JSON.parse(stdout);
    return { seconds: ms / 1_000, runs: runs.length, bad: comparison.at(-1).bad };
  },
};
