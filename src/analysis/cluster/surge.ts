/** The traffic surge that the traffic button starts, and that a search tests under when a run has no plan. */

import type { Action } from "#beam/world/input.ts";
import type { World } from "#beam/world/world.ts";
import { readClientFigures } from "#mabeam/platform/index.ts";

/** The preset's own traffic stays below this multiple of the normal rate. */
const SURGE_FACTOR = 2;

interface Surge {
  readonly factor: number;
  /** Null for a user's service, whose traffic setting has a unit of its own. */
  readonly perSecond: { readonly normal: number; readonly surge: number } | null;
  readonly isOn: boolean;
  readonly start: Action;
  /** Sets the normal rate, and keeps it steady. */
  readonly end: Action;
}

/** Undefined where nothing sets the traffic, or the normal rate leaves no room for a surge. */
export function readSurge(nodes: World["nodes"]): Surge | undefined {
  const { readLoad, setLoad, service } = readClientFigures(nodes) ?? {};
  const load = readLoad?.(nodes);
  if (load === undefined || setLoad === undefined) return undefined;
  const rounded = (rate: number): number => (service ? rate : Math.round(rate));
  const [normal, surge] = [rounded(load.normal), Math.min(load.max, rounded(10 * load.normal))];
  const calmMax = (service ? 1 : SURGE_FACTOR) * load.normal;
  if (surge <= calmMax) return undefined;
  return {
    factor: Number(rounded(surge / load.normal).toPrecision(3)),
    perSecond: service ? null : { normal, surge },
    isOn: load.perSecond > calmMax,
    start: setLoad(surge),
    end: setLoad(normal),
  };
}
