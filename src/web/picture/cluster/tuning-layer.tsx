/** The agents' votes on their way to the leader. */
import type { ReactNode } from "react";
import type { ClusterPictureData } from "../../../analysis/cluster/picture-data.ts";
import { Flow, Link } from "../links.tsx";
import { VOTE_REQUEST } from "./cluster-links.tsx";
import { type ClusterLayout, linkPath } from "./layout.ts";
import type { TuningMarks } from "./marks.ts";

interface TuningLayerProps {
  readonly data: ClusterPictureData;
  readonly layout: ClusterLayout;
  readonly marks: TuningMarks;
  readonly speed: number;
}

export function TuningLayer({ data, layout, marks, speed }: TuningLayerProps): ReactNode {
  const { leader, agents, nodes } = data;
  if (leader === null || !marks.isVoting) return null;
  const votesFrom = (node: number, stages: readonly string[]): number =>
    marks.votes.filter(
      ({ agent, stage }) =>
        stages.includes(stage) && agents.some((one) => one.name === agent && one.node === node),
    ).length;
  return nodes.map(({ name, status, isCutOff }, node) => {
    if (node === leader || status !== "up" || isCutOff) return null;
    const path = linkPath(layout, node, leader);
    if (votesFrom(node, ["sent", "counted", "late"]) === 0) return null;
    return (
      <g key={name}>
        <Link {...path} tone="vote" width={2} hasArrow />
        <Flow {...path} count={Math.min(2, votesFrom(node, ["sent"]))} tone="vote" speed={speed}>
          {VOTE_REQUEST}
        </Flow>
      </g>
    );
  });
}
