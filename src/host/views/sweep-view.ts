/** What the Sweep page can vary in the open run. The sweep itself runs in pool workers. */

import { readFactors } from "../../analysis/experiments/factors.ts";
import { memoizeByObject } from "../../engine/base/index.ts";
import type { World } from "../../engine/world/world.ts";
import type { AssignsByView } from "../assigns/views.ts";
import type { LiveView } from "../live-view.ts";

/** A list with commas cannot hold free text, so the page offers only what has values to suggest. */
const assignsOf = memoizeByObject(({ scenario, parameters, resources }: World): AssignsByView["sweep"] => {
  const factors = readFactors(scenario, parameters, resources);
  return { factors: factors.ok ? factors.value.filter(({ suggested }) => suggested.length > 1) : [] };
});

export function createSweepView(): LiveView<"sweep"> {
  return { name: "sweep", render: ({ world }) => assignsOf(world) };
}
