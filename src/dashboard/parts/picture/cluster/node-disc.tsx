/** The circle of a node in a cluster picture, in the colours of its state, with its election timer. */

import type { ReactNode } from "react";
import type { ClusterPictureData, PictureNode } from "#analysis/cluster/picture-data.ts";
import { Ring } from "../gauges.tsx";
import type { Point } from "../geometry.ts";
import { type Fill, NodeShape } from "../shapes.tsx";
import type { Tone } from "../tone.ts";
import { stateOf } from "./wording.ts";

interface NodeDiscProps {
  readonly data: ClusterPictureData;
  readonly index: number;
  readonly at: Point;
  readonly radius: number;
  readonly timerRadius: number;
  /** A circle that holds the agents cannot be solid. */
  readonly leaderFill: Fill;
  readonly children: ReactNode;
}

const LOOKS: Readonly<Record<string, readonly [Tone, Fill?]>> = {
  crashed: ["bad", "down"],
  paused: ["warning", "tint"],
  leader: ["accent"],
  "old leader": ["warning", "tint"],
  candidate: ["vote", "tint"],
};

export function NodeDisc({
  data,
  index,
  at,
  radius,
  timerRadius,
  leaderFill,
  children,
}: NodeDiscProps): ReactNode {
  const { term, timer, status, isCutOff } = data.nodes[index] as PictureNode;
  const state = stateOf(data, index);
  const [tone, fill] = isCutOff && status === "up" ? (["warning", "plain"] as const) : (LOOKS[state] ?? []);
  return (
    <>
      {timer === null ? null : (
        <Ring
          at={at}
          radius={timerRadius}
          share={timer.leftUs / timer.timeoutUs}
          tone={(state === "candidate" || term === 0) && !isCutOff ? "vote" : "warning"}
        />
      )}
      <NodeShape {...{ at, radius, tone }} fill={tone === "accent" ? leaderFill : fill}>
        {children}
      </NodeShape>
    </>
  );
}
