/** The PBFT page: who claims what for one request, with the message sequence and the tables below. */

import type { ReactNode } from "react";
import { percentText } from "#beam/base/index.ts";
import { markPress } from "#beam/world/press.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import {
  type CardPanel,
  defineTable,
  formatCell,
  listActionForms,
  type PanelList,
  type Sections,
} from "#dashboard/parts/panel-types.ts";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { betweenRims, type Point } from "#dashboard/parts/picture/geometry.ts";
import { Flow, Link } from "#dashboard/parts/picture/links.tsx";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { type Canvas, type LegendEntry, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import { TimedSequence } from "#dashboard/parts/timed-sequence.tsx";
import { formatDuration } from "#dashboard/parts/widgets/format.ts";
import { quorumSize, toleratedFaults } from "#mabeam/pbft/index.ts";
import type { Claims, Value } from "../view/claims.ts";
import type { PbftAssigns, ReplicaRow } from "../view/pbft-view.ts";
import {
  type Change,
  changeOf,
  faultyText,
  inputsFromStart,
  isBroken,
  isByzantine,
  overlapOf,
  primaryChange,
  turnsFor,
} from "./changes.ts";
import { outcomeOf, STALLED_S, verdictOf } from "./outcome.ts";
import { layOut, type QuorumLayout, sideOf } from "./quorum-layout.ts";
import "./quorum-picture.css";

export function PageComponent(props: PageProps<"pbft">): ReactNode {
  return (
    <Page label="PBFT">
      <PageTopic of={topicOf} page={props} />
      <PanelSections of={declareDetails(props)} />
    </Page>
  );
}

export function topicOf(input: TopicInput<"pbft">): TopicParts {
  const { assigns, setParams, act, transport, rerun, playing, drawTimeUs } = input;
  const onChange = (change: Change): void => {
    setParams({});
    // Replicas that have disagreed never agree again, so after a safety violation the run starts afresh.
    if (isBroken(assigns)) {
      rerun({ faulty: 0 }, { inputs: markPress(inputsFromStart(assigns, change)) });
      return;
    }
    for (const action of turnsFor(assigns, change)) act(action);
    transport({ kind: "play" });
  };
  const primary = primaryChange(assigns);
  return {
    outcome: outcomeOf(assigns),
    action: { label: primary.label, onPress: () => onChange(primary) },
    picture: (
      <QuorumPicture assigns={assigns} playing={playing} drawTimeUs={drawTimeUs} onChange={onChange} />
    ),
  };
}

// Below the quorums: the requests, the cost of a decision, and each replica.

function declareDetails(page: PageProps<"pbft">): Sections {
  const { assigns, setParams } = page;
  return {
    "Messages of one request": () => [
      declareSequence(page),
      {
        title: "Requests",
        hint: "select one to see its messages",
        table: defineTable({
          rows: assigns.requests,
          id: (row) => row.version,
          selected: assigns.shown?.version,
          onSelect: (row) => setParams({ request: row.version }),
          columns: {
            Model: (row) => row.version,
            Accuracy: (row) => formatCell(row.accuracy, (share) => percentText(share, 1)),
            Latency: (row) => formatCell(row.waitedUs, formatDuration),
            Messages: (row) => row.messages,
            Result: (row) => row.outcome,
          },
          empty: "The trainer has submitted no model, or is not running.",
        }),
      },
    ],
    "Figures and replicas": () => declareReplicas(page),
  };
}

function declareSequence({
  assigns: { summary, lanes, shown },
  params,
  setParams,
}: PageProps<"pbft">): CardPanel {
  const isPinned = params["request"] !== undefined;
  return {
    title: shown === null ? "Messages" : `Messages for model ${shown.version}`,
    hint: `a replica that lacks a quorum asks for the votes again${summary.replicas >= lanes.length ? "; the last lane merges the remaining replicas" : ""}`,
    controls: [
      {
        label: isPinned ? "Follow the newest" : "Hold this request",
        onPress: () => setParams(isPinned ? {} : { request: shown?.version }),
      },
    ],
    diagram: (
      <TimedSequence
        label="PBFT messages"
        lanes={lanes}
        messages={shown?.messages ?? []}
        phases={shown?.phases ?? []}
        empty="No message has arrived yet."
      />
    ),
  };
}

function declareReplicas({ assigns, selection, select }: PageProps<"pbft">): PanelList {
  const { replicas, tolerated, byzantine, view, primary, decisions, messagesPerDecision } = assigns.summary;
  const isTooMany = byzantine.length > (tolerated ?? replicas);
  return [
    {
      title: "Summary",
      stats: [
        {
          label: "Byzantine replicas",
          value: `${byzantine.length} of ${replicas}`,
          detail: `${isTooMany ? "more than" : "tolerates"} f = ${tolerated ?? "–"}`,
          hint: "f is fewer than a third of the replicas, and a quorum is ⌈(n + f + 1) / 2⌉",
          tone: isTooMany ? "bad" : undefined,
        },
        { label: "Decisions", value: `${decisions}`, detail: `view ${view}, primary ${primary ?? "–"}` },
        {
          label: "Messages per decision",
          value: `${messagesPerDecision ?? "–"}`,
          detail: `2n(n − 1) = ${2 * replicas * (replicas - 1)}`,
          hint: "Pre-prepare, prepare and commit messages between replicas. The formula holds without faults.",
        },
      ],
    },
    {
      title: "Replicas",
      hint: "Replicas that have executed equally far must have the same history digest. Tools → Parameters sets their number",
      controls: listActionForms(
        { turn_replica: "Change a replica's behaviour" },
        { targets: assigns.replicas.map(({ node }) => node), values: { behaviour: "silent" } },
      ),
      table: defineTable({
        rows: assigns.replicas,
        id: (row) => row.node,
        selected: selection,
        onSelect: (row) => select(row.node),
        columns: {
          Replica: (row) => row.node,
          Behaviour: (row) => row.behaviour,
          Status: (row) => row.status,
          View: (row) => row.view,
          Executed: (row) => row.executed,
          "History digest": (row) => row.history,
          Checkpoint: (row) => row.lowWatermark,
          "Forgeries seen": (row) => row.rejected,
        },
        empty: "No replica is running.",
      }),
    },
  ];
}

// The replicas, coloured by the value that they back, inside the quorum that each value gathers.

const VALUES = ["A", "B"] as const;
const TONES = { A: "accent", B: "second" } as const;
const ORIGIN = { x: 0, y: 0 };

const LEGEND: readonly LegendEntry[] = [
  {
    text: "backs A, the real model",
    mark: <NodeShape at={ORIGIN} radius={8} tone="accent" fill="solid" />,
  },
  { text: "backs B, a false value", mark: <NodeShape at={ORIGIN} radius={8} tone="second" fill="solid" /> },
  { text: "To commit is to make a value final.", mark: null },
  { text: "Byzantine. Click a replica to corrupt it.", mark: <circle className="quorum-liar" r={8} /> },
];

function describe(assigns: PbftAssigns): string {
  const { backers, committed } = assigns.claims;
  const sides = VALUES.filter((value) => backers[value].length > 0).map(
    (value) =>
      `${backers[value].join(", ")} back ${value}; ${committed[value].join(", ") || "no honest replica"} committed it.`,
  );
  return [outcomeOf(assigns).text, ...sides].join(" ");
}

interface PictureProps extends Pick<PageProps<"pbft">, "assigns" | "playing" | "drawTimeUs"> {
  readonly onChange: (change: Change) => void;
}

function QuorumPicture({ assigns, playing, drawTimeUs, onChange }: PictureProps): ReactNode {
  const { replicas, claims } = assigns;
  const names = replicas.map(({ node }) => node);
  return (
    <Picture
      label="Quorums"
      description={describe(assigns)}
      legend={LEGEND}
      playing={playing}
      drawTimeUs={drawTimeUs}
    >
      {(canvas) => {
        const scene = { assigns, canvas, layout: layOut(names, claims, canvas) };
        return (
          <>
            {VALUES.map((value) => (
              <Quorum key={value} {...scene} value={value} />
            ))}
            <Lies {...scene} />
            {replicas.map((row) => {
              const { radius, ...at } = scene.layout.places.get(row.node) ?? { ...ORIGIN, radius: 0 };
              const change = changeOf(row);
              return (
                <Control key={row.node} label={change.label} onPress={() => onChange(change)}>
                  <Replica row={row} claims={claims} at={at} radius={radius} isNarrow={canvas.isNarrow} />
                </Control>
              );
            })}
            <Verdict {...scene} />
          </>
        );
      }}
    </Picture>
  );
}

interface SceneProps {
  readonly assigns: PbftAssigns;
  readonly canvas: Canvas;
  readonly layout: QuorumLayout;
}

function Quorum({ assigns, canvas, layout, value }: SceneProps & { readonly value: Value }): ReactNode {
  const { claims, summary } = assigns;
  const area = layout.areas[value];
  if (area === undefined) return null;
  const [count, needed] = [claims.backers[value].length, summary.quorum ?? quorumSize(summary.replicas)];
  const name = value === "A" && !canvas.isNarrow ? "A, the real model" : value;
  const short = canvas.isNarrow
    ? `${count} of ${summary.replicas}`
    : `${count} of ${summary.replicas}, ${needed} needed`;
  // The outlines differ a little, so that both show where they overlap.
  const inset = value === "A" ? 0 : 3;
  return (
    <>
      <rect
        className="quorum-area"
        data-tone={TONES[value]}
        x={area.x + (canvas.isNarrow ? inset : 0)}
        y={area.y + (canvas.isNarrow ? 0 : inset)}
        width={area.width}
        height={area.height}
        rx={22}
        strokeDasharray={count >= needed ? undefined : "6 5"}
      />
      <Label
        at={{ x: value === "A" ? 12 : canvas.width - 12, y: 12 }}
        anchor={value === "A" ? "start" : "end"}
        size={canvas.isNarrow ? 12 : 16}
        tone={TONES[value]}
        isBold
      >
        {`${count >= needed ? "Quorum" : "No quorum"} for ${name}: ${short}`}
      </Label>
    </>
  );
}

function Lies({ assigns: { claims, waitingS }, layout: { places }, canvas }: SceneProps): ReactNode {
  return claims.lies.map(({ from: liar, to: listener, value }) => {
    const [from, to] = [places.get(liar), places.get(listener)];
    if (from === undefined || to === undefined) return null;
    const path = betweenRims({ from, to }, from.radius + 6, to.radius + 3);
    const isProposal = liar === claims.proposer;
    return (
      <g key={`${liar} ${listener}`} opacity={isProposal ? 1 : 0.4}>
        <Link {...path} tone={TONES[value]} width={isProposal ? 2 : 1.2} hasArrow />
        <Flow {...path} count={isProposal && !canvas.isNarrow && waitingS < STALLED_S ? 1 : 0}>
          <Box at={{ x: -8, y: -8 }} width={16} height={16} radius={3} tone={TONES[value]} fill="solid">
            <Label at={{ x: 8, y: 8 }} size={13} isBold>
              {value}
            </Label>
          </Box>
        </Flow>
      </g>
    );
  });
}

function captionOf(row: ReplicaRow, claims: Claims, isNarrow: boolean): string {
  const { node, status, behaviour } = row;
  const side = sideOf(claims, node);
  const role = (claims.proposer === null ? status === "primary" : claims.proposer === node)
    ? "primary, "
    : "";
  if (status === "down") return "down";
  if (isByzantine(row))
    return `${role}${behaviour === "silent" || behaviour === "delayed" ? behaviour : "liar"}`;
  const value = VALUES.find((one) => claims.committed[one].includes(node));
  const isMisled = side === "B" && value === "A" && !isNarrow;
  if (value !== undefined) return `honest, ${isMisled ? "told B, " : ""}commits ${value}`;
  return status === "changing view" ? status : `${role}honest`;
}

interface ReplicaProps {
  readonly row: ReplicaRow;
  readonly claims: Claims;
  readonly at: Point;
  readonly radius: number;
  readonly isNarrow: boolean;
}

function Replica({ row, claims, at, radius, isNarrow }: ReplicaProps): ReactNode {
  const side = sideOf(claims, row.node);
  const isDown = row.status === "down";
  const tone = isDown ? "bad" : side === "none" ? "neutral" : side === "B" ? "second" : "accent";
  const value = side === "none" || isDown ? "" : side === "both" ? "A\u2002B" : side;
  const isLarge = radius > 16;
  // In a narrow room the arrows reach this side from below.
  const captionY = isNarrow && side === "A" && claims.lies.length > 0 ? -radius - 9 : radius + 13;
  return (
    <>
      <NodeShape
        at={at}
        radius={radius}
        tone={tone}
        fill={isDown ? "down" : side === "none" ? "plain" : "solid"}
      >
        {side === "both" && !isDown ? (
          <path
            className="quorum-half"
            data-tone="second"
            d={`M0 ${-radius - 0.7}a${radius} ${radius} 0 0 1 0 ${2 * radius + 1.4}z`}
          />
        ) : null}
        {isByzantine(row) ? <circle className="quorum-liar" r={radius + (isLarge ? 4 : 2)} /> : null}
        {radius < 11 ? null : (
          <Label at={{ x: 0, y: isLarge && value !== "" ? -0.34 * radius : 0 }} size={isLarge ? 13 : 9}>
            {row.node}
          </Label>
        )}
        {isLarge ? (
          <Label at={{ x: 0, y: 0.27 * radius }} size={0.55 * radius} isBold>
            {value}
          </Label>
        ) : null}
      </NodeShape>
      {isLarge ? (
        <Label
          at={{ x: at.x, y: at.y + captionY }}
          size={isNarrow ? 11 : 13}
          isBold
          tone={isByzantine(row) ? "bad" : undefined}
        >
          {captionOf(row, claims, isNarrow)}
        </Label>
      ) : null}
    </>
  );
}

function Verdict({ assigns, canvas: { width, height, isNarrow } }: SceneProps): ReactNode {
  const { replicas, claims } = assigns;
  const [text, tone] = verdictOf(assigns);
  const [liars, tolerated] = [replicas.filter(isByzantine).length, toleratedFaults(replicas.length)];
  const limit = `${faultyText(replicas.filter(isByzantine))}; the limit is f = ${tolerated}, under a third.`;
  const overlap = overlapOf(assigns);
  const why =
    liars < overlap ? ` Any two quorums share ${overlap} replicas, and one of those must be honest.` : "";
  return (
    <>
      <Label at={{ x: width / 2, y: height - 29 }} size={isNarrow ? 13 : 17} tone={tone} isBold>
        {text}
      </Label>
      <Label at={{ x: width / 2, y: height - 9 }} tone={liars > tolerated ? "bad" : "neutral"}>
        {claims.version === 0 ? "" : isNarrow ? limit : `${limit}${why}`}
      </Label>
    </>
  );
}
