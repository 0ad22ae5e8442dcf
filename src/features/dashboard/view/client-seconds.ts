/** What the clients got in each second, for the chart of a variable that is tuned for them. */

import type { Run } from "../../../analysis/run/run.ts";
import { SECOND_US } from "../../../engine/base/index.ts";
import {
  type ClientSecond,
  clientFiguresOf,
  readLiveStudy,
  readSource,
} from "../../../platform/cluster/index.ts";

export type ClientSeconds = readonly (ClientSecond & { readonly atS: number })[];

/**
 * The clients' figures for each second, or null unless the variable is live and has clients. The newest second
 * agrees with the tiles.
 */
export function readClientSeconds(
  { world, samples }: Run,
  variable: string,
  fromS: number,
): ClientSeconds | null {
  const { nodes, scenario } = world;
  const figures = clientFiguresOf(nodes, readLiveStudy(nodes, variable) ?? readLiveStudy(nodes));
  if (figures === undefined || readSource(nodes, variable) !== "live") return null;
  const present = {
    atUs: world.nowUs - (world.nowUs % SECOND_US),
    telemetry: scenario.sampleTelemetry?.(world),
  };
  const past = samples.filter(({ atUs }) => atUs >= fromS * SECOND_US && atUs < present.atUs);
  return [...past, present].map(({ atUs, telemetry }) => {
    return { atS: atUs / SECOND_US, ...figures.secondIn(telemetry) };
  });
}
