/** The states of the nodes over time, from the run's samples and from what it noted before each action. */

import { readQuorumStatus } from "#foundation/consensus/index.ts";
import { nodeStatesOf, type TelemetrySample } from "#mabeam/platform/index.ts";
import type { Run } from "../run/run.ts";

export type NodeStates = TelemetrySample["nodes"];

export interface NodeObservation {
  readonly atUs: number;
  readonly nodes: NodeStates;
  /** Whether a leader reached a majority. */
  readonly isLed: boolean;
}

export interface NodeHistory {
  /** In order of time, up to the present. */
  readonly observations: readonly NodeObservation[];
  /** For each of the run's `actionEffects`, the index of the first observation after it. */
  readonly placesAfter: readonly number[];
}

export function hasMajority(nodes: NodeStates): boolean {
  return 2 * nodes.filter((state) => state === "up").length > nodes.length;
}

export function readNodeHistory({ world, samples, actionEffects }: Run): NodeHistory {
  const [observations, placesAfter]: [NodeObservation[], number[]] = [[], []];
  let next = 1;
  const addSamplesBefore = (untilUs: number): void => {
    for (let sample = samples[next]; sample && sample.atUs < untilUs; sample = samples[++next]) {
      const { nodes, leader } = sample.telemetry as TelemetrySample;
      observations.push({ atUs: sample.atUs, nodes, isLed: leader !== null });
    }
  };
  for (const { note, nodesBefore: nodes } of actionEffects) {
    const { atUs } = note.record;
    addSamplesBefore(atUs);
    const isLed = nodes[note.leaderNode ?? -1] === "up" && hasMajority(nodes);
    placesAfter.push(observations.push({ atUs, nodes, isLed }));
  }
  addSamplesBefore(Infinity);
  const quorum = readQuorumStatus(world);
  observations.push({ atUs: world.nowUs, nodes: nodeStatesOf(world, quorum), isLed: quorum?.leader != null });
  return { observations, placesAfter };
}
