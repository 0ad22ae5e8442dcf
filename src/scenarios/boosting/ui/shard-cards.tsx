/** The shards, each with the agent that holds it and the histogram that the agent sent. Pressing one kills its holder. */

import type { ReactNode } from "react";
import { labelAgent } from "#beam/base/index.ts";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { translate } from "#dashboard/parts/picture/geometry.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { AgentShape, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { BoostingData, ShardRow } from "../view/boosting-view.ts";
import { type Area, Histogram } from "./histogram.tsx";

const CARD = { widthMin: 70, heightMin: 54, heightMax: 150, gap: 6, header: 28 };

export function isTakenOver({ owner, holder }: ShardRow): boolean {
  return holder !== null && holder !== owner;
}

/** The columns and rows that give cards the most useful size. If not all fit, `cells` is smaller than `count`. */
export function gridOf(
  count: number,
  width: number,
  height: number,
): { columns: number; rows: number; cells: number } {
  const most = (room: number, size: number): number =>
    Math.max(1, Math.floor((room + CARD.gap) / (size + CARD.gap)));
  const [columnsMax, rowsMax] = [most(width, CARD.widthMin), most(height, CARD.heightMin)];
  const cells = Math.max(1, Math.min(count, columnsMax * rowsMax));
  const sizeWith = (columns: number): number => {
    const rows = Math.ceil(cells / columns);
    return rows > rowsMax ? 0 : Math.min(width / columns / 1.8, height / rows);
  };
  const options = Array.from({ length: columnsMax }, (_, index) => index + 1);
  const columns = options.reduce((best, one) => (sizeWith(one) > sizeWith(best) ? one : best));
  return { columns, rows: Math.ceil(cells / columns), cells };
}

interface ShardCardsProps extends Area {
  readonly data: BoostingData;
  readonly onKill: (shard: ShardRow) => void;
}

export function ShardCards({
  data: { shards, tree, takeover },
  at,
  width,
  height,
  onKill,
}: ShardCardsProps): ReactNode {
  const { columns, rows, cells } = gridOf(shards.length, width, height);
  // Events count shards from 1.
  const wasMoved = ({ shard }: ShardRow): boolean =>
    takeover?.moves.some((move) => move.shard === shard + 1) ?? false;
  const isTroubled = (shard: ShardRow): number =>
    Number(shard.isLost || isTakenOver(shard) || wasMoved(shard));
  const shown = [...shards]
    .sort((a, b) => isTroubled(b) - isTroubled(a))
    .slice(0, cells < shards.length ? cells - 1 : cells)
    .sort((a, b) => a.shard - b.shard);
  const size = {
    width: (width + CARD.gap) / columns - CARD.gap,
    height: Math.min(CARD.heightMax, (height + CARD.gap) / rows - CARD.gap),
  };
  const top = (height + CARD.gap - rows * (size.height + CARD.gap)) / 2;
  const placeOf = (index: number): Area["at"] => ({
    x: (index % columns) * (size.width + CARD.gap),
    y: top + Math.floor(index / columns) * (size.height + CARD.gap),
  });
  const { shards: histograms = [], leftBars = null } = tree?.histograms ?? {};
  const range = shown.flatMap(({ shard }) => histograms[shard] ?? []);
  const plot = {
    at: { x: 6, y: CARD.header },
    width: size.width - 12,
    height: size.height - CARD.header - 5,
  };
  return (
    <g transform={translate(at)}>
      {shown.map((shard, index) => {
        const bars = histograms[shard.shard];
        return (
          <Control
            key={shard.shard}
            label={`Kill ${shard.holder ?? "the agent"}, which holds shard ${shard.shard + 1}`}
            onPress={() => onKill(shard)}
          >
            <Card at={placeOf(index)} {...size} shard={shard} wasMoved={wasMoved(shard)}>
              {bars ? (
                <Histogram {...plot} {...{ bars, leftBars, range }} />
              ) : (
                <Label at={{ x: size.width / 2, y: plot.at.y + plot.height / 2 }} size={12} tone="quiet">
                  shard {shard.shard + 1}
                </Label>
              )}
            </Card>
          </Control>
        );
      })}
      {shown.length === shards.length ? null : (
        <Box at={placeOf(shown.length)} {...size} tone="quiet" fill="dashed">
          <Label at={{ x: size.width / 2, y: size.height / 2 }} size={12}>
            {shards.length - shown.length} more
          </Label>
        </Box>
      )}
    </g>
  );
}

function Card(
  props: Area & {
    readonly shard: ShardRow;
    readonly wasMoved: boolean;
    readonly children: ReactNode;
  },
): ReactNode {
  const { shard, wasMoved, at, width, height, children } = props;
  const { owner, holder, holderNode, rows, isLost } = shard;
  const hasMoved = isTakenOver(shard);
  const tone = isLost ? "bad" : hasMoved || wasMoved ? "warning" : "neutral";
  const textX = hasMoved ? 72 : 32;
  const place = `${holderNode === null ? "" : `${holderNode}, `}${counted(rows, "row")}`;
  const texts = hasMoved
    ? [`took over shard ${shard.shard + 1}`, "took over"]
    : wasMoved
      ? [`restarted on ${holderNode}`, "restarted", "back"]
      : [place, holderNode ?? ""];
  return (
    <Box {...{ at, width, height, tone }} fill={tone === "neutral" ? "plain" : "tint"} radius={6}>
      {hasMoved ? (
        <>
          <Agent x={15} agent={owner} isGone />
          <Link from={{ x: 27, y: 15 }} to={{ x: 43, y: 15 }} tone="warning" hasArrow />
        </>
      ) : null}
      <Agent x={hasMoved ? 55 : 15} agent={holder ?? owner} isGone={isLost} />
      <Label
        at={{ x: textX, y: 15 }}
        anchor="start"
        size={12}
        isBold={tone === "warning"}
        tone={tone === "warning" ? tone : "neutral"}
      >
        {texts.find((text) => 6.8 * text.length < width - textX - 2)}
      </Label>
      {isLost ? (
        <Label at={{ x: width / 2, y: (height + CARD.header - 4) / 2 }} isBold tone="bad">
          lost
        </Label>
      ) : (
        children
      )}
    </Box>
  );
}

function Agent({
  x,
  agent,
  isGone,
}: {
  readonly x: number;
  readonly agent: string;
  readonly isGone: boolean;
}): ReactNode {
  return (
    <AgentShape
      at={{ x, y: 15 }}
      radius={13}
      tone={isGone ? "bad" : "accent"}
      fill={isGone ? "down" : "tint"}
    >
      <Label at={{ x: 0, y: 0 }} size={12} isBold>
        {labelAgent(agent)}
      </Label>
    </AgentShape>
  );
}
