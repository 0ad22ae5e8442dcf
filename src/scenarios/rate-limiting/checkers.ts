/** The invariant of this folder. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { ALGORITHMS, readGateway } from "./model/gateway.ts";

export const burstBounded: Checker = {
  id: "rate_limit_burst_bounded",
  title: "Within one window, a sliding log allows at most the limit, and the others at most twice the limit",
  source: "the rate limiter's contract",
  create: () =>
    watch({
      memory: [],
      look(node, compared) {
        const gateway = readGateway(node);
        const algorithm = ALGORITHMS[node.index];
        if (gateway === undefined || algorithm === undefined) return undefined;
        compared();
        const most = algorithm.burstFactor * gateway.limit;
        if (gateway.peak <= most) return undefined;
        return `${algorithm.title} allowed ${gateway.peak} requests within one window; its bound is ${most}`;
      },
    }),
};
