/** The platform's nodes as rows, with their requests, agents, elections and faults. It reads no store, so two can stand side by side. */

import { memo, type ReactNode, use, useEffect, useMemo, useState } from "react";
import type { ClusterPictureData } from "#analysis/cluster/picture-data.ts";
import { useMedia } from "../../widgets/use-media.ts";
import { Ring } from "../gauges.tsx";
import type { Path, Point } from "../geometry.ts";
import { BALLOT_MARKS, InterestColour, InterestTag } from "../interest.tsx";
import { Link } from "../links.tsx";
import { IsOffScreen } from "../motion.ts";
import { type LegendEntry, Picture } from "../picture.tsx";
import { AgentShape, Badge, Label, Scaled } from "../shapes.tsx";
import { interestFill } from "./agents.tsx";
import { Ballots, Crosses, HEARTBEAT, Links, Losses, Moves, VOTE_REQUEST, Votes } from "./cluster-links.tsx";
import { type Sides, sidesOf } from "./cuts.ts";
import type { TuningMarks } from "./marks.ts";
import { noteTrials, RowControls, type RowProps, RowSlab } from "./node-row.tsx";
import { measureNote, NOTE_HEIGHT, Notes } from "./notes.tsx";
import { Clients, measureStream, measuresPart } from "./requests.tsx";
import { type Column, layoutRows, mixRows, type RowLayout, routeLink, routeRequests } from "./row-layout.ts";
import { describeCluster, noteRequests } from "./wording.ts";
import "./cluster.css";

interface ClusterPictureProps extends Omit<RowProps, "layout" | "index"> {
  readonly playing: boolean;
  readonly drawTimeUs: () => number;
  /** The run's speed, so that heartbeats and requests keep moving in slow motion. */
  readonly speed?: number;
  /** Drawn above the links and below the controls. */
  readonly ground?: ((layout: RowLayout) => ReactNode) | undefined;
}

/** In a figure, each of many nodes gets this height. */
const FIGURE_ROW_HEIGHT = 24;

/** A lower picture shrinks as a whole. */
const HEIGHT_MIN = 230;

/** It fills the container that its parent gives to `.picture`. */
export const ClusterPicture = memo(function ClusterPicture(props: ClusterPictureProps): ReactNode {
  const { data, requests, playing, drawTimeUs } = props;
  const marks = useShownMarks(props);
  const count = data.nodes.length;
  const sides = sidesOf(count, data.cuts);
  const glide = useGlide(sides);
  const contents = {
    hasRequests: requests !== undefined,
    hasQueue: measuresPart(requests, "queues"),
    // The agents are not known at the very start, and most runs have two on a node.
    agentsPerNode: Math.ceil(data.agents.length / data.nodes.filter(({ isExtra }) => !isExtra).length) || 2,
  };
  return (
    <Picture
      label="Nodes and agents"
      description={describePlatform({ data, marks, requests })}
      legend={listLegend(data, marks)}
      isFluid
      wide={{ width: 700, height: Math.max(340, FIGURE_ROW_HEIGHT * count) }}
      playing={playing}
      drawTimeUs={drawTimeUs}
    >
      {(canvas) => {
        const scale = Math.min(1, canvas.height / HEIGHT_MIN);
        const size = { width: Math.round(canvas.width / scale), height: Math.max(HEIGHT_MIN, canvas.height) };
        const atRest = layoutRows(size, sides, contents);
        const layout =
          glide.share < 1 ? mixRows(layoutRows(size, glide.from, contents), atRest, glide.share) : atRest;
        return (
          <Scaled scale={scale}>
            <Drawing {...props} marks={marks} layout={layout} sides={sides} />
          </Scaled>
        );
      }}
    </Picture>
  );
});

/** The text alternative, with each node's trials, votes and requests. */
export function describePlatform({
  data,
  marks,
  requests,
}: Pick<RowProps, "data" | "marks" | "requests">): string {
  const { clients } = requests ?? {};
  const notes = data.nodes.map((_, index) => [
    ...noteTrials(marks, index),
    ...(marks?.notes[index] ?? []),
    ...(clients ? noteRequests(clients.queues[index], clients.objectiveMs) : []),
  ]);
  return describeCluster(data, notes, requests);
}

/** The agents' interests decide routine votes, so they give way to a fault or a loss of accuracy, in the drawing and its legend alike. */
function useShownMarks({ data: { nodes, cuts }, marks }: ClusterPictureProps): RowProps["marks"] {
  const showsInterests =
    cuts.length === 0 && nodes.every(({ status }) => status === "up") && marks?.lowScore === null;
  return useMemo(
    () => (showsInterests ? marks : marks && { ...marks, interests: [] }),
    [showsInterests, marks],
  );
}

function Drawing(
  props: ClusterPictureProps & { readonly layout: RowLayout; readonly sides: Sides },
): ReactNode {
  const { data, layout, sides, requests, marks, onNode, speed = 1 } = props;
  // The clients' node comes after the last row.
  const route = (from: number, to: number): Path =>
    to < data.nodes.length
      ? routeLink(layout, from, to)
      : routeRequests(layout, from, requests ? measureStream({ layout, requests }) : 0);
  const struck = data.cuts.filter(([a, b]) => sides.some((side) => side.includes(a) && side.includes(b)));
  return (
    <>
      <Heads layout={layout} requests={requests} />
      {data.nodes.map(({ name }, index) => (
        <RowSlab key={name} {...props} index={index} speed={speed} />
      ))}
      <Links
        data={data}
        route={route}
        speed={speed}
        struck={struck}
        hasHeartbeats={marks?.isVoting !== true}
      />
      <Borders layout={layout} />
      {marks?.isVoting && <Ballots data={data} route={route} marks={marks} speed={speed} />}
      {sides.length === 1 && <Moves data={data} route={route} />}
      <Losses data={data} route={route} />
      <Votes data={data} route={route} />
      {props.ground?.(layout)}
      {requests && <Clients data={data} layout={layout} requests={requests} onNode={onNode} />}
      {data.nodes.map(({ name }, index) => (
        <RowControls key={name} {...props} index={index} />
      ))}
    </>
  );
}

function Heads({ layout, requests }: Pick<RowProps, "layout" | "requests">): ReactNode {
  const { queue, work, agents, node, right, linksWidth, ys, headY, isNarrow } = layout;
  const middle = (column: Column): number => (column.left + column.right) / 2;
  const batchHead = isNarrow ? "batch" : "serving batch";
  const workHead = measuresPart(requests, "batches") ? batchHead : isNarrow ? "req/s" : "answers/s";
  const heads = [
    measuresPart(requests, "queues") && (["queue", middle(queue)] as const),
    requests !== undefined && ([workHead, middle(work)] as const),
    ["agents", middle(agents)] as const,
    ["node", node.isNameInside ? node.x : node.x - 12] as const,
    ys.length > 1 && (["links", right + linksWidth / 2 + 3] as const),
  ].filter((head) => head !== false);
  return heads.map(([text, x]) => (
    <Label key={text} at={{ x, y: headY }} tone="quiet">
      {text}
    </Label>
  ));
}

/** A line through the gap between two sides of a partition, and through the links that it cuts. */
function Borders({ layout: { borders, left, right, linksWidth } }: Pick<RowProps, "layout">): ReactNode {
  const width = measureNote("partition");
  return borders.map(({ y, height }) => (
    <g key={y}>
      <Link from={{ x: left, y }} to={{ x: right + linksWidth + 4, y }} tone="bad" width={2.5} isDashed />
      {height > NOTE_HEIGHT && (
        <Notes
          notes={[
            { key: "0", text: "partition", tone: "bad", width, at: { x: left, y: y - NOTE_HEIGHT / 2 } },
          ]}
        />
      )}
    </g>
  ));
}

// Moves the nodes to their new places when a partition begins or ends, so that the eye can follow each.

const GLIDE_MS = 450;

/** The sides before the last change, and how far the nodes have come from there: 1 at rest. */
function useGlide(sides: Sides): { readonly from: Sides; readonly share: number } {
  const isOffScreen = use(IsOffScreen);
  const isReduced = useMedia("(prefers-reduced-motion: reduce)") || isOffScreen;
  const [glide, setGlide] = useState({ from: sides, to: sides, share: 1 });
  const key = sides.join("|");
  if (glide.to.join("|") !== key) {
    const isSameCluster = glide.to.flat().length === sides.flat().length;
    setGlide({ from: glide.to, to: sides, share: isReduced || !isSameCluster ? 1 : 0 });
  }
  const isMoving = glide.share < 1;
  // biome-ignore lint/correctness/useExhaustiveDependencies: other sides begin another glide.
  useEffect(() => {
    if (!isMoving) return undefined;
    const startMs = performance.now();
    let frame = requestAnimationFrame(function move() {
      const passed = Math.min(1, (performance.now() - startMs) / GLIDE_MS);
      setGlide((known) => ({ ...known, share: passed * (2 - passed) }));
      frame = requestAnimationFrame(move);
    });
    return () => cancelAnimationFrame(frame);
  }, [isMoving, key]);
  return glide;
}

// The legend of the cluster picture.

const ORIGIN: Point = { x: 0, y: 0 };
const ACROSS = { from: { x: -10, y: 0 }, to: { x: 10, y: 0 } };

function agentEntries(marks: TuningMarks | undefined): readonly LegendEntry[] {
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
function listLegend(data: ClusterPictureData, marks: TuningMarks | undefined): readonly LegendEntry[] {
  const { nodes, cuts, leader } = data;
  const entry = (isShown: boolean, text: string, mark: ReactNode): LegendEntry | [] =>
    isShown ? { text, mark } : [];
  const hasTimers = nodes.some(({ timer }) => timer !== null);
  const ballots = new Set(Object.values(marks?.ballots ?? {}));
  return [
    agentEntries(marks),
    entry(
      leader !== null && nodes.length > 1 && marks === undefined,
      "heartbeat",
      <g data-tone="neutral">{HEARTBEAT}</g>,
    ),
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
    entry(
      cuts.length > 0 && sidesOf(nodes.length, cuts).length === 1,
      "cut link",
      <Link {...ACROSS} isBroken />,
    ),
    entry(data.losses !== undefined, "lost message", <Crosses points={[ORIGIN]} />),
  ].flat();
}
