/** Stored events and predictions in the form that several pages show them. */

import { formatTerm, type Node } from "../../../engine/kernel/index.ts";
import type { AgentReading, NodeEvent } from "../../../platform/cluster/index.ts";
import { describeAgentEvent, readPredictions } from "../../../platform/cluster/index.ts";
import type { Predictions, StoredEventRow } from "./assigns.ts";

export function storedEventRow(event: NodeEvent): StoredEventRow {
  const { sequence, atUs, node, type, correlation } = event;
  const text = describeAgentEvent(event) ?? describeServiceEvent(event);
  return { id: `${node}/${sequence}`, atUs, node, type, correlation, text };
}

function describeServiceEvent({ type, source, node, data }: NodeEvent): string {
  if (type !== "config.updated") return `${source}: ${formatTerm(data)}`;
  const { path, value } = data as Readonly<Record<string, unknown>>;
  return `Setting changed on ${node}: ${path} = ${value}`;
}

/** Of the wanted agent; without one, of the first that has validated its model. */
export function predictionsOf(
  nodes: readonly Node[],
  agents: readonly AgentReading[],
  wanted: string,
  sampleCount: number,
): Predictions | null {
  const chosen =
    agents.find(({ agent }) => agent === wanted) ?? agents.find(({ accuracy }) => accuracy !== null);
  const reading = chosen && readPredictions(nodes, chosen.agent, sampleCount);
  if (reading === undefined) return null;
  const samples = reading.samples.map(({ pixels, ...sample }) => {
    return { ...sample, pixels: pixels.map((ink) => Math.round(ink * 15).toString(16)).join("") };
  });
  return { ...reading, samples };
}
