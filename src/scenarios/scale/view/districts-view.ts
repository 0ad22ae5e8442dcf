/** The districts of `million`, read from their keepers, so that a frame never walks the processes. */

import { serverStateOf } from "#beam/otp/index.ts";
import { processAt } from "#beam/world/process-at.ts";
import type { World } from "#beam/world/world.ts";
import type { LiveView } from "#worker/live-view.ts";
import { housesOf } from "../model/million-streets.ts";
import { isSuccessor, type KeeperState, keeperName, planOf } from "../model/million-town.ts";

export interface Town {
  readonly processes: number;
  /** By district, the percentage of its residents that run; null where it has no keeper. */
  readonly percents: readonly (number | null)[];
  /** The district whose keeper was replaced last, or else one in the middle. Null while there is none. */
  readonly focus: {
    readonly number: number;
    readonly keeper: string;
    readonly residents: number;
    readonly houses: number;
    readonly isReplaced: boolean;
  } | null;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly districts: { readonly town: Town | null };
  }
}

function townIn({ nodes: [node], parameters }: World): Town | null {
  if (node === undefined) return null;
  const plan = planOf(parameters);
  const districts = Array.from({ length: plan.districts }, (_, index) => {
    const process = processAt(node, keeperName(index + 1));
    const state = process && (serverStateOf(process)?.state as KeeperState | undefined);
    if (process === undefined || state === undefined) return null;
    const [residents, houses] = [state.born - state.died, housesOf(plan, index + 1)];
    const district = {
      number: index + 1,
      keeper: String(process.pid),
      residents,
      houses,
      isReplaced: isSuccessor(state),
    };
    return { district, sinceUs: process.spawnedAtUs };
  });
  const open = districts.filter((one) => one !== null);
  const replaced = open.filter(({ district }) => district.isReplaced).sort((a, b) => b.sinceUs - a.sinceUs);
  return {
    processes: node.processCount,
    percents: districts.map((one) => one && Math.floor((100 * one.district.residents) / one.district.houses)),
    focus: (replaced[0] ?? open[Math.floor((open.length - 1) / 2)])?.district ?? null,
  };
}

export function createDistrictsView(): LiveView<"districts"> {
  return {
    name: "districts",
    render: ({ world }) => ({ town: world.scenario.id === "million" ? townIn(world) : null }),
  };
}
