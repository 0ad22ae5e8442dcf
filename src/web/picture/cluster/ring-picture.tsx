/** The platform's nodes on a ring, each with its agents inside. It has no requests and no controls, and two fit side by side. */

import type { ReactNode } from "react";
import type { ClusterPictureData, PictureNode } from "../../../analysis/cluster/picture-data.ts";
import { type Path, type Point, translate } from "../geometry.ts";
import { Picture } from "../picture.tsx";
import { Badge, Label } from "../shapes.tsx";
import { Agents } from "./agents.tsx";
import { Links, Moves, Votes } from "./cluster-links.tsx";
import { type Sides, sidesOf } from "./cuts.ts";
import { NodeDisc } from "./node-disc.tsx";
import { Notes } from "./notes.tsx";
import {
  layoutAgents,
  layoutRing,
  linkPath,
  mixRings,
  movePath,
  placeRingNotes,
  type RingLayout,
} from "./ring-layout.ts";
import { useGlide } from "./use-glide.ts";
import { describeCluster, type Note, noteState, notesOn, stateOf } from "./wording.ts";
import "./cluster.css";

interface RingPictureProps {
  readonly data: ClusterPictureData;
  readonly label: string;
  readonly playing: boolean;
  readonly drawTimeUs: () => number;
  /** The caller's own notes on the node with this index. They come first. */
  readonly moreNotes: (index: number) => readonly Note[];
}

interface PartProps {
  readonly data: ClusterPictureData;
  readonly layout: RingLayout;
}

const ORIGIN: Point = { x: 0, y: 0 };

export function RingPicture({ data, label, playing, drawTimeUs, moreNotes }: RingPictureProps): ReactNode {
  const sides = sidesOf(data.nodes.length, data.cuts);
  const glide = useGlide(sides);
  return (
    <Picture
      description={describeCluster(data)}
      isFluid
      wide={{ width: 700, height: 340 }}
      {...{ label, playing, drawTimeUs }}
    >
      {(canvas) => {
        const atRest = layoutRing(canvas, sides);
        const layout =
          glide.share < 1 ? mixRings(layoutRing(canvas, glide.from), atRest, glide.share) : atRest;
        const route = (from: number, to: number): Path => linkPath(layout, from, to);
        // A state is written once: inside its node, or on the rim of one that is too small for it.
        const notes = data.nodes.map(({ name }, index) => {
          const state = stateOf(data, index);
          const all = [...moreNotes(index), ...noteState(data, index), ...notesOn(data, index)];
          return fitsInNode(name, state, layout.radius) ? all.filter(({ text }) => text !== state) : all;
        });
        return (
          <>
            <SideGrounds {...{ data, layout, sides }} />
            <Links {...{ data, route }} struck={data.cuts} hasHeartbeats />
            {sides.length === 1 && <Moves data={data} route={(from, to) => movePath(layout, from, to)} />}
            {data.nodes.map(({ name }, index) => (
              <RingNode key={name} {...{ data, layout, index }} />
            ))}
            <Notes notes={placeRingNotes(layout, notes)} />
            <Votes {...{ data, route }} />
          </>
        );
      }}
    </Picture>
  );
}

/** Whether a node's state fits beside its name. */
function fitsInNode(name: string, state: string, radius: number): boolean {
  return 7 * `${name} ${state}`.length <= 1.62 * radius;
}

function RingNode({ data, layout, index }: PartProps & { readonly index: number }): ReactNode {
  const { name, status } = data.nodes[index] as PictureNode;
  const [{ radius }, state] = [layout, stateOf(data, index)];
  const isNamed = state !== "" && state !== "follower" && fitsInNode(name, state, radius);
  return (
    <g data-node={name} data-state={state} transform={translate(layout.points[index] as Point)}>
      <NodeDisc {...{ data, index, radius }} at={ORIGIN} timerRadius={radius + 4} leaderFill="tint">
        <Label
          at={{ x: 0, y: 0.52 * radius }}
          size={Math.max(9, Math.min(13, 0.7 * radius))}
          isBold={!isNamed || fitsInNode(name, state, 0.88 * radius)}
        >
          {isNamed ? `${name} ${state}` : name}
        </Label>
      </NodeDisc>
      <Agents {...{ data, index }} place={(count) => layoutAgents(radius, count)} />
      {status === "up" ? null : (
        <Badge
          at={{ x: 0.8 * radius, y: -0.6 * radius }}
          sign={status === "down" ? "cross" : "pause"}
          radius={Math.max(6, 0.21 * radius)}
        />
      )}
    </g>
  );
}

/** A pale ground under each side of a partition. */
function SideGrounds({ data, layout, sides }: PartProps & { readonly sides: Sides }): ReactNode {
  if (sides.length === 1) return null;
  return sides.map((side) => {
    const points = side.map((node) => layout.points[node] as Point);
    const d = points.flatMap((a) => points.map((b) => `M${a.x} ${a.y}L${b.x} ${b.y}`)).join("");
    const hasLeader = data.leader !== null && side.includes(data.leader);
    return (
      <path
        key={side.join()}
        className="cluster-side"
        data-tone={hasLeader ? "neutral" : "warning"}
        d={d}
        strokeWidth={2 * layout.radius + 18}
      />
    );
  });
}
