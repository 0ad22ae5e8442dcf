/** Health and predictions in the form that several pages show them. */

import type { Node } from "#beam/kernel/index.ts";
import type { AgentReading, ClusterStatus } from "#mabeam/platform/index.ts";
import { readPredictions } from "#mabeam/platform/index.ts";
import type { HealthFigure, Predictions } from "./assigns.ts";

export function healthFigure({
  word,
  cause,
  causeKind,
  healthyServices,
  services,
}: ClusterStatus): HealthFigure {
  return { word, cause, causeKind, healthy: healthyServices, total: services.length };
}

/** Of the wanted agent; without one, of the first that has validated its model. */
export function predictionsOf(
  nodes: readonly Node[],
  agents: readonly AgentReading[],
  wanted: string,
  samplesWanted: { readonly count: number; readonly only?: "mistakes" },
): Predictions | null {
  const chosen =
    agents.find(({ agent }) => agent === wanted) ?? agents.find(({ accuracy }) => accuracy !== null);
  const reading = chosen && readPredictions(nodes, chosen.agent, samplesWanted.count, samplesWanted.only);
  if (reading === undefined) return null;
  const samples = reading.samples.map(({ pixels, ...sample }) => {
    return { ...sample, pixels: encodePixels(pixels) };
  });
  return { ...reading, samples };
}

/** One hexadecimal digit of ink for each pixel. */
export function encodePixels(pixels: readonly number[]): string {
  return pixels.map((ink) => Math.round(ink * 15).toString(16)).join("");
}
