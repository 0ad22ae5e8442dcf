/** The platform's nodes with their agents, elections and faults. It reads no store, so two can stand side by side. */

import { memo, type ReactNode, useMemo } from "react";
import type { PictureRequests } from "../../../analysis/cluster/picture-data.ts";
import { Ring } from "../gauges.tsx";
import type { Point } from "../geometry.ts";
import { BALLOT_MARKS, InterestColour, InterestTag } from "../interest.tsx";
import { Link } from "../links.tsx";
import { type LegendEntry, Picture } from "../picture.tsx";
import { AgentShape, Badge, Box, Label } from "../shapes.tsx";
import { HEARTBEAT, Links, Moves, Requests, SideGrounds, VOTE_REQUEST, Votes } from "./cluster-links.tsx";
import { ClusterNode, fitsInNode, interestFill, type NodeProps } from "./cluster-node.tsx";
import { sidesOf } from "./cuts.ts";
import { Clients, hasLaneLabels, Lanes } from "./lanes.tsx";
import {
  type ClusterLayout,
  layoutBetween,
  layoutCluster,
  layoutLanes,
  layoutNotes,
  NOTE_HEIGHT,
  type Sides,
} from "./layout.ts";
import { TuningLayer } from "./tuning-layer.tsx";
import { useGlide } from "./use-glide.ts";
import { briefNotesOn, describeCluster, type Note, notesOn, stateOf } from "./wording.ts";
import "./cluster.css";

interface ClusterPictureProps extends Pick<NodeProps, "data" | "marks" | "selection" | "onNode" | "onAgent"> {
  readonly label?: string;
  readonly requests?: PictureRequests | undefined;
  readonly playing: boolean;
  readonly drawTimeUs: () => number;
  /** The run's speed, so that heartbeats and requests keep moving in slow motion. */
  readonly speed?: number;
  /** Without a legend. */
  readonly isCompact?: boolean;
  /** For a page whose cards and charts tell the details: the lanes have no figures, and the notes are short. */
  readonly isBrief?: boolean | undefined;
  /** Drawn above the links and below the nodes. */
  readonly ground?: ((layout: ClusterLayout) => ReactNode) | undefined;
  /** The caller's own notes on the node with this index. They come first. */
  readonly moreNotes?: ((index: number) => readonly Note[]) | undefined;
}

/** It fills the container that its parent gives to `.picture`. */
export const ClusterPicture = memo(function ClusterPicture(props: ClusterPictureProps): ReactNode {
  const { data, requests, playing, drawTimeUs, selection, onNode, onAgent, speed = 1 } = props;
  const marks = useShownMarks(props);
  const clients = requests?.clients;
  const sides = sidesOf(data.nodes.length, data.cuts);
  const glide = useGlide(sides);
  const hasHeartbeats = marks?.isVoting !== true;
  return (
    <Picture
      label={props.label ?? "Nodes and agents"}
      description={describeCluster(
        data,
        data.nodes.map((_, index) => [...trialNotesOn(marks, index), ...(marks?.notes[index] ?? [])]),
        clients,
      )}
      legend={props.isCompact ? [] : legendOf({ ...props, marks })}
      isFluid
      wide={{ width: 700, height: 340 }}
      {...{ playing, drawTimeUs }}
    >
      {(canvas) => {
        const layoutOf = (some: Sides): ClusterLayout =>
          clients
            ? layoutLanes(canvas, some)
            : layoutCluster(canvas, data.nodes.length, requests !== undefined, some);
        const layout =
          glide.share < 1
            ? layoutBetween(layoutOf(glide.from), layoutOf(sides), glide.share)
            : layoutOf(sides);
        const { lanes } = layout;
        return (
          <>
            <SideGrounds {...{ data, layout, sides }} />
            {requests && clients && lanes && (
              <Lanes
                {...{ data, layout, lanes, requests, clients, speed }}
                trials={marks?.trials}
                hasFigures={!props.isBrief && !props.isCompact}
              />
            )}
            <Links {...{ data, layout, speed, hasHeartbeats }} />
            {requests && !clients && <Requests {...{ data, layout, speed, requests, onNode }} />}
            {marks && <TuningLayer {...{ data, layout, marks, speed }} />}
            {sides.length === 1 && <Moves {...{ data, layout }} />}
            {props.ground?.(layout)}
            {clients && lanes && <Clients {...{ data, layout, lanes, onNode }} />}
            {data.nodes.map(({ name }, index) => (
              <ClusterNode key={name} {...{ data, layout, index, marks, selection, onNode, onAgent }} />
            ))}
            <g pointerEvents="none">
              <Notes {...{ data, layout, marks }} moreNotes={props.moreNotes} isBrief={props.isBrief} />
              <Votes {...{ data, layout }} />
            </g>
          </>
        );
      }}
    </Picture>
  );
});

/** The agents' interests decide routine votes, so they give way to a fault or a loss of accuracy, in the drawing and its legend alike. */
function useShownMarks({ data: { nodes, cuts }, marks, isCompact }: ClusterPictureProps): NodeProps["marks"] {
  const showsInterests =
    !isCompact &&
    cuts.length === 0 &&
    nodes.every(({ status }) => status === "up") &&
    marks?.lowScore === null;
  return useMemo(
    () => (showsInterests ? marks : marks && { ...marks, interests: [] }),
    [showsInterests, marks],
  );
}

function trialNotesOn(marks: NodeProps["marks"], index: number): readonly Note[] {
  return marks?.trials.flatMap(({ nodes, note }) => (nodes.includes(index) ? note : [])) ?? [];
}

const STATE_TONES: Readonly<Record<string, Note["tone"]>> = {
  leader: "accent",
  crashed: "bad",
  paused: "warning",
};

function Notes(
  props: Pick<NodeProps, "data" | "layout" | "marks"> & Pick<ClusterPictureProps, "moreNotes" | "isBrief">,
): ReactNode {
  const { data, layout, marks, moreNotes, isBrief } = props;
  // A state is written once: inside its node, or on the rim of one that is too small for it.
  const notes = data.nodes.map(({ name }, index) => {
    const state = stateOf(data, index);
    const [isInside, tone] = [fitsInNode(name, state, layout.radius), STATE_TONES[state]];
    return [
      ...(moreNotes?.(index) ?? []),
      ...(tone && !isInside ? [{ tone, text: state, short: state }] : []),
      ...(isBrief ? briefNotesOn : notesOn)(data, index).filter(({ text }) => !isInside || text !== state),
      ...(hasLaneLabels(layout.lanes) ? [] : trialNotesOn(marks, index)),
      ...(marks?.notes[index] ?? []),
    ];
  });
  return layoutNotes(layout, notes).map(({ key, at, width, text, note: { tone } }) => (
    <Box key={key} height={NOTE_HEIGHT} radius={9} {...{ at, width, tone }}>
      <Label at={{ x: width / 2, y: NOTE_HEIGHT / 2 }} tone={tone} isBold>
        {text}
      </Label>
    </Box>
  ));
}

const ORIGIN: Point = { x: 0, y: 0 };
const ACROSS = { from: { x: -10, y: 0 }, to: { x: 10, y: 0 } };

function agentEntries(marks: NodeProps["marks"]): readonly LegendEntry[] {
  const { interests = [] } = marks ?? {};
  if (interests.length === 0) return [{ text: "agent", mark: <AgentShape at={ORIGIN} radius={9} /> }];
  const markOf = (index: number): ReactNode =>
    interests.length > 2 ? (
      <InterestTag index={index} at={ORIGIN} radius={10.6} />
    ) : (
      <InterestColour index={index}>
        <AgentShape at={ORIGIN} radius={10} fill={interestFill(index)} />
      </InterestColour>
    );
  return [
    { text: "Agents’ interests:", mark: null },
    ...interests.map(({ title }, index) => ({ text: title, mark: markOf(index) })),
  ];
}

/** Only what the picture shows now and does not label itself. */
function legendOf({ data, requests, marks }: ClusterPictureProps): readonly LegendEntry[] {
  const { nodes, cuts, leader } = data;
  const entry = (isShown: boolean, text: string, mark: ReactNode): LegendEntry | [] =>
    isShown ? { text, mark } : [];
  const hasTimers = nodes.some(({ timer }) => timer !== null);
  const hasLanes = requests?.clients !== undefined;
  const isPartitionLabelled = hasLanes && sidesOf(nodes.length, cuts).length > 1;
  const ballots = new Set(Object.values(marks?.ballots ?? {}));
  return [
    agentEntries(marks),
    entry(
      requests !== undefined && !hasLanes,
      "request",
      <circle className="picture-dot" data-tone="accent" r={6} />,
    ),
    entry(leader !== null && !(hasLanes && marks), "heartbeat", <g data-tone="neutral">{HEARTBEAT}</g>),
    [...ballots]
      .flatMap((ballot) => (ballot ? BALLOT_MARKS[ballot] : []))
      .map(({ text, sign }) => ({ text, mark: <Badge at={ORIGIN} sign={sign} tone="vote" /> })),
    entry(
      hasTimers,
      "election timer",
      <Ring
        at={ORIGIN}
        radius={7}
        share={0.7}
        tone={nodes.some(({ term }) => term > 0) ? "warning" : "vote"}
      />,
    ),
    entry(
      leader === null && data.hasQuorum && nodes.some(({ ballot }) => ballot !== null),
      "vote request",
      <g data-tone="vote">{VOTE_REQUEST}</g>,
    ),
    entry(cuts.length > 0 && !isPartitionLabelled, "cut link", <Link {...ACROSS} isBroken />),
  ].flat();
}
