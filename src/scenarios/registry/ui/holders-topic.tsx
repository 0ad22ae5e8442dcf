/** A row for each global name and a column for each node, with the sides of a partition drawn apart. */

import type { ReactNode } from "react";
import { listed, nodeName } from "#beam/base/index.ts";
import type { TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import type { Verdict } from "#dashboard/parts/picture/panel.tsx";
import { type Canvas, type LegendEntry, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Badge, Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { NameRow, SharedNames } from "../view/names-view.ts";

const HEIGHT = 284;
const NODES_Y = 52;
const ROW = { first: 112, step: 60 } as const;
const ORIGIN = { x: 0, y: 0 };
const MINORITY = ["n4", "n5"];
/** In the wide and the narrow layout. */
const ROLES = { first: ["had it first", "had it"], later: ["took it too", "took it"] } as const;

const LEGEND: readonly LegendEntry[] = [
  { mark: <Badge at={ORIGIN} sign="tick" tone="accent" />, text: "holds the name" },
  { mark: <Badge at={ORIGIN} sign="alert" tone="bad" />, text: "one of several holders" },
  { mark: <NodeShape at={ORIGIN} radius={4} />, text: "waits to take over" },
];

const sidesOf = ({ nodes }: SharedNames): readonly number[] => [...new Set(nodes.map(({ side }) => side))];

function verdictOf({ holders }: NameRow): Verdict {
  return { text: counted(holders.length, "holder"), tone: holders.length > 1 ? "bad" : "neutral" };
}

function outcomeOf(data: SharedNames): TopicOutcome {
  const isSplit = sidesOf(data).length > 1;
  const namesWith = (has: (row: NameRow) => boolean): string =>
    listed(data.names.filter(has).map(({ name }) => name));
  const [twice, resolved] = [
    namesWith(({ holders }) => holders.length > 1),
    namesWith(({ handover }) => handover !== null),
  ];
  if (twice !== "")
    return isSplit
      ? {
          tone: "bad",
          text: `Each side of the partition took the names that it could not reach: more than one process holds ${twice}.`,
        }
      : { tone: "pending", text: `The sides have met again, and more than one process holds ${twice}.` };
  if (isSplit)
    return { tone: "warning", text: "The network is split, and no side has taken a name from another yet." };
  if (resolved !== "")
    return {
      tone: "good",
      text: `The partition has healed. One holder of ${resolved} stepped down and handed over its work.`,
    };
  const free = namesWith(({ holders }) => holders.length === 0);
  if (free !== "") return { tone: "pending", text: `No process holds ${free} yet.` };
  return {
    tone: "neutral",
    text: "Every node has a candidate for each name, and exactly one of them holds it.",
  };
}

interface RowProps {
  readonly row: NameRow;
  readonly y: number;
  /** By node index; null for a node that is down. */
  readonly xs: readonly (number | null)[];
  readonly isNarrow: boolean;
}

function Row({ row, y, xs, isNarrow }: RowProps): ReactNode {
  const { name, holders, first, handover } = row;
  const { text, tone } = verdictOf(row);
  const isShared = holders.length > 1;
  const [from, to] = [xs[handover?.from ?? -1], xs[handover?.to ?? -1]];
  return (
    <>
      <Label at={{ x: 2, y: y - 8 }} anchor="start" isBold>
        {name}
      </Label>
      <Label at={{ x: 2, y: y + 9 }} anchor="start" size={12} tone={tone} isBold={isShared}>
        {text}
      </Label>
      {xs.map((x, node) =>
        x === null ? null : (
          <g key={x}>
            {holders.includes(node) ? (
              <Badge
                at={{ x, y }}
                radius={13}
                sign={isShared ? "alert" : "tick"}
                tone={isShared ? "bad" : "accent"}
              />
            ) : (
              <NodeShape at={{ x, y }} radius={4} />
            )}
            {holders.includes(node) ? (
              <Label at={{ x, y: y + 23 }} size={12} tone={isShared ? "bad" : "accent"}>
                {!isShared ? "holder" : (node === first ? ROLES.first : ROLES.later)[isNarrow ? 1 : 0]}
              </Label>
            ) : null}
          </g>
        ),
      )}
      {from && to ? (
        <>
          <Link
            from={{ x: from, y: y - 5 }}
            to={{ x: to + Math.sign(from - to) * 12, y: y - 8 }}
            bend={from < to ? 12 : -12}
            tone="good"
            hasArrow
          />
          <Label at={{ x: from, y: y + 23 }} size={12} tone="good">
            {isNarrow ? "yielded" : "stepped down"}
          </Label>
        </>
      ) : null}
    </>
  );
}

function Grid({
  data,
  canvas: { width, isNarrow },
}: {
  readonly data: SharedNames;
  readonly canvas: Canvas;
}): ReactNode {
  const sides = sidesOf(data);
  const left = isNarrow ? 68 : 90;
  const gap = (isNarrow ? 28 : 80) / Math.max(1, sides.length - 1);
  const column = (width - 2 - left - gap * (sides.length - 1)) / data.nodes.length;
  const order = data.nodes.toSorted((a, b) => a.side - b.side);
  const xOf = (node: (typeof order)[number]): number =>
    left + (order.indexOf(node) + 0.5) * column + sides.indexOf(node.side) * gap;
  return (
    <>
      {sides.map((side, index) => {
        const members = order.filter((node) => node.side === side);
        const x = Math.min(...members.map(xOf)) - column / 2;
        return (
          <Box
            key={side}
            at={{ x, y: 24 }}
            width={members.length * column}
            height={HEIGHT - 26}
            tone={sides.length > 1 ? "warning" : "quiet"}
          >
            {index === 0 ? null : (
              <Link from={{ x: -gap, y: NODES_Y - 24 }} to={{ x: 0, y: NODES_Y - 24 }} isBroken />
            )}
          </Box>
        );
      })}
      <Label at={{ x: (left + width) / 2, y: 11 }} tone="bad" isBold>
        {sides.length === 1
          ? ""
          : `partition: ${isNarrow ? "neither side sees the other" : "neither side can reach the other's holders"}`}
      </Label>
      {["unique", "names"].map((word, index) => (
        <Label key={word} at={{ x: 2, y: NODES_Y + 15 * index }} anchor="start" size={12} tone="neutral">
          {word}
        </Label>
      ))}
      {order.map((node) => (
        <NodeShape
          key={node.name}
          at={{ x: xOf(node), y: NODES_Y }}
          radius={18}
          fill={node.isUp ? "plain" : "down"}
        >
          <Label at={ORIGIN} isBold>
            {node.name}
          </Label>
        </NodeShape>
      ))}
      {data.names.map((row, index) => (
        <Row
          key={row.name}
          {...{ row, isNarrow }}
          y={ROW.first + index * ROW.step}
          xs={data.nodes.map((node) => (node.isUp ? xOf(node) : null))}
        />
      ))}
    </>
  );
}

export function holdersTopic(
  data: SharedNames,
  { act, playing, drawTimeUs }: TopicInput<"names">,
): TopicParts {
  const holdersText = ({ name, holders }: NameRow): string =>
    `${name} is held on ${listed(holders.map(nodeName)) || "no node"}.`;
  return {
    outcome: { ...outcomeOf(data), isSteady: true },
    action:
      sidesOf(data).length > 1
        ? { label: "Heal the partition", onPress: () => act({ kind: "heal_all", target: "network" }) }
        : {
            label: `Cut off ${listed(MINORITY)}`,
            onPress: () => act({ kind: "partition", target: "network", group: MINORITY }),
          },
    picture: (
      <Picture
        label="Holders of global names"
        description={data.names.map(holdersText).join(" ")}
        legend={LEGEND}
        wide={{ width: 720, height: HEIGHT }}
        narrow={{ width: 360, height: HEIGHT }}
        {...{ playing, drawTimeUs }}
      >
        {(canvas) => <Grid {...{ data, canvas }} />}
      </Picture>
    ),
  };
}
