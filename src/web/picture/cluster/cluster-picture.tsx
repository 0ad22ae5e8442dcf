/** The platform's nodes with their agents, elections and faults. It reads no store, so two can stand side by side. */
import { memo, type ReactNode } from "react";
import type { ClusterPictureData, PictureRequests } from "../../../analysis/cluster/picture-data.ts";
import { Ring } from "../gauges.tsx";
import type { Point } from "../geometry.ts";
import { Link } from "../links.tsx";
import { type LegendEntry, Picture } from "../picture.tsx";
import { AgentShape, Box, Label } from "../shapes.tsx";
import { HEARTBEAT, Links, Moves, Requests, VOTE_REQUEST, Votes } from "./cluster-links.tsx";
import { ClusterNode, type NodeProps } from "./cluster-node.tsx";
import { type ClusterLayout, layoutCluster, layoutNotes, NOTE_HEIGHT } from "./layout.ts";
import { describeCluster, type Note, notesOn } from "./wording.ts";
import "./cluster.css";

interface ClusterPictureProps extends Pick<NodeProps, "data" | "selection" | "onNode" | "onAgent"> {
  readonly label?: string;
  readonly requests?: PictureRequests | undefined;
  readonly playing: boolean;
  readonly drawTimeUs: () => number;
  /** The run's speed, so that heartbeats and requests keep moving in slow motion. */
  readonly speed?: number;
  /** Without a legend. */
  readonly isCompact?: boolean;
  /** Drawn above the links and below the nodes. */
  readonly ground?: ((layout: ClusterLayout) => ReactNode) | undefined;
  /** The caller's own notes on the node with this index. They come first. */
  readonly moreNotes?: ((index: number) => readonly Note[]) | undefined;
}

/** It fills the container that its parent gives to `.picture`. */
export const ClusterPicture = memo(function ClusterPicture(props: ClusterPictureProps): ReactNode {
  const { data, requests, playing, drawTimeUs, selection, onNode, onAgent, speed = 1 } = props;
  return (
    <Picture
      label={props.label ?? "Nodes and agents"}
      description={describeCluster(data)}
      legend={props.isCompact ? [] : legendOf(data, requests !== undefined)}
      isFluid
      {...{ playing, drawTimeUs }}
    >
      {(canvas) => {
        const layout = layoutCluster(canvas, data.nodes.length, requests !== undefined);
        return (
          <>
            <Links {...{ data, layout, speed }} />
            {requests && <Requests {...{ data, layout, speed, requests, onNode }} />}
            <Moves {...{ data, layout }} />
            {props.ground?.(layout)}
            {data.nodes.map(({ name }, index) => (
              <ClusterNode key={name} {...{ data, layout, index, selection, onNode, onAgent }} />
            ))}
            <g pointerEvents="none">
              <Notes {...{ data, layout }} moreNotes={props.moreNotes} />
              <Votes {...{ data, layout }} />
            </g>
          </>
        );
      }}
    </Picture>
  );
});

function Notes(
  props: Pick<NodeProps, "data" | "layout"> & Pick<ClusterPictureProps, "moreNotes">,
): ReactNode {
  const { data, layout, moreNotes } = props;
  const notes = data.nodes.map((_, index) => [...(moreNotes?.(index) ?? []), ...notesOn(data, index)]);
  return layoutNotes(layout, notes).map(({ key, at, width, text, note: { tone } }) => (
    <Box key={key} height={NOTE_HEIGHT} radius={9} {...{ at, width, tone }}>
      <Label at={{ x: width / 2, y: NOTE_HEIGHT / 2 }} size={11} tone={tone} isBold>
        {text}
      </Label>
    </Box>
  ));
}

const ORIGIN: Point = { x: 0, y: 0 };
const ACROSS = { from: { x: -10, y: 0 }, to: { x: 10, y: 0 } };

/** Only what the picture shows now. */
function legendOf(
  { metric, nodes, agents, cuts, leader }: ClusterPictureData,
  hasRequests: boolean,
): readonly LegendEntry[] {
  const entry = (isShown: boolean, text: string, mark: ReactNode): LegendEntry | [] =>
    isShown ? { text, mark } : [];
  return [
    entry(true, `agent, ${metric === "r2" ? "R²" : metric}`, <AgentShape at={ORIGIN} radius={9} />),
    entry(hasRequests, "request", <circle className="picture-dot" data-tone="accent" r={6} />),
    entry(leader !== null, "heartbeat", <g data-tone="neutral">{HEARTBEAT}</g>),
    entry(
      nodes.some(({ timer }) => timer !== null),
      "election timer",
      <Ring at={ORIGIN} radius={7} share={0.7} tone="warning" />,
    ),
    entry(
      leader === null && nodes.some(({ timer }) => timer !== null),
      "vote request",
      <g data-tone="vote">{VOTE_REQUEST}</g>,
    ),
    entry(cuts.length > 0, "cut link", <Link {...ACROSS} isBroken />),
    entry(
      agents.some(({ movedFrom }) => movedFrom !== null),
      "agent moved",
      <Link {...ACROSS} tone="accent" hasArrow />,
    ),
    entry(
      agents.some(({ staleCopies }) => staleCopies.length > 0),
      "stale copy",
      <AgentShape at={ORIGIN} radius={9} tone="warning" fill="dashed" />,
    ),
  ].flat();
}
