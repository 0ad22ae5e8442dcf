/** What the Sweep page can vary in the open run. The sweep itself runs in pool workers. */

import { readFactors } from "#analysis/experiments/factors.ts";
import { memoizeByObject } from "#beam/base/index.ts";
import type { World } from "#beam/world/world.ts";
import type { AssignsByView } from "../assigns/views.ts";
import type { LiveView } from "../live-view.ts";

/** Only factors with several suggested values are offered. That leaves out free text, which the form's comma-separated list cannot hold. */
const assignsOf = memoizeByObject(({ scenario, parameters, resources }: World): AssignsByView["sweep"] => {
  const factors = readFactors(scenario, parameters, resources);
  return { factors: factors.ok ? factors.value.filter(({ suggested }) => suggested.length > 1) : [] };
});

export function createSweepView(): LiveView<"sweep"> {
  return { name: "sweep", render: ({ world }) => assignsOf(world) };
}
