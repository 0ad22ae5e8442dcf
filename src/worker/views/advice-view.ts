/** What Find good values can search in the open run. The search itself runs in pool workers. */

import { readSearchSpace } from "#analysis/experiments/search-space.ts";
import { memoizeByObject } from "#beam/base/index.ts";
import type { World } from "#beam/world/world.ts";
import type { AssignsByView } from "../assigns/views.ts";
import type { LiveView } from "../live-view.ts";

const assignsOf = memoizeByObject(({ scenario, parameters, resources }: World): AssignsByView["advice"] => ({
  space: readSearchSpace(scenario, parameters, resources),
}));

export function createAdviceView(): LiveView<"advice"> {
  return { name: "advice", render: ({ world }) => assignsOf(world) };
}
