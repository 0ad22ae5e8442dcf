/** Where the registry keeps its names, and what two processes get that ask for the same one. */

import type { ReactNode } from "react";
import type { Point } from "#dashboard/parts/picture/geometry.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { Badge, Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { RegistryFacts } from "../../../index.ts";
import { type DrawingProps, NARROW_WIDTH, Note, type Size, Tag } from "./parts.tsx";

const CELLS_PER_ROW = 12;
const GAP = 8;
/** The shares of the height that the backend and the registry's own two stores take. */
const SHARES = [0.37, 0.37, 0.26] as const;

export function RegistryDrawing({ facts, width, height }: DrawingProps<RegistryFacts>): ReactNode {
  const { namesInBackend, namesInOwnStores } = facts;
  const isNarrow = width < NARROW_WIDTH;
  const pad = Math.max(8, (height - 200) / 7);
  const [x, left] = isNarrow ? [83, 176] : [width * 0.19, width * 0.46];
  const hasCaption = height > 250;
  const registry = { x, y: height / 2 - (hasCaption ? 2 : 12) };
  const names = namesInOwnStores.reduce((sum, count) => sum + count, namesInBackend);
  const [inner, storeWidth] = [height - 2 * pad - 2 * GAP, width - left - (isNarrow ? 8 : 16)];
  const topOf = (index: number): number =>
    SHARES.slice(0, index).reduce((top, share) => top + share * inner + GAP, pad);
  const stores = [namesInBackend, ...namesInOwnStores].map((count, index) => ({
    title: index === 0 ? "Backend" : `Own store ${index}`,
    tone: index === 0 ? ("good" as const) : ("bad" as const),
    at: { x: left, y: topOf(index) },
    height: (SHARES[index] ?? 0) * inner,
    count,
  }));
  const cell = Math.min(
    (storeWidth - 18) / CELLS_PER_ROW,
    (SHARES[0] * inner - 32) / Math.ceil(names / CELLS_PER_ROW),
  );
  const reach = (left - x - 52) / 2;
  return (
    <>
      {stores.map(({ title, tone, at, height: storeHeight, count }) =>
        count === 0 ? null : (
          <g key={title} opacity={0.35}>
            <Link
              from={{ x: x + 52, y: registry.y }}
              to={{ x: left, y: at.y + storeHeight / 2 }}
              reach={[reach, -reach]}
              width={3 + (11 * count) / names}
              tone={tone}
            />
          </g>
        ),
      )}
      {stores.map((store) => (
        <Store key={store.title} {...store} width={storeWidth} cell={cell} places={store.count || names} />
      ))}
      {namesInOwnStores.length > 0 ? null : (
        <Box at={{ x: left, y: topOf(1) }} width={storeWidth} height={height - pad - topOf(1)} tone="quiet">
          <Label at={{ x: storeWidth / 2, y: (height - pad - topOf(1)) / 2 }} size={14} tone="quiet">
            no stores of its own
          </Label>
        </Box>
      )}
      {hasCaption && (
        <Label at={{ x, y: pad + 2 }} tone="quiet">
          the setting
        </Label>
      )}
      <Setting {...facts} at={{ x, y: pad + (hasCaption ? 27 : 14) }} toY={registry.y - 21} />
      <Claims {...facts} at={{ x, y: height - pad - 52 }} toY={registry.y + 21} />
      <Tag at={{ x: x - 54, y: registry.y }} width={108} height={42} tone="accent">
        Registry
      </Tag>
    </>
  );
}

interface StoreProps extends Size {
  readonly at: Point;
  readonly title: string;
  readonly tone: "good" | "bad";
  readonly count: number;
  /** An empty store shows the room for all names. */
  readonly places: number;
  readonly cell: number;
}

function Store({ at, width, height, title, tone, count, places, cell }: StoreProps): ReactNode {
  const top = Math.max(0, (height - 28 - cell * Math.ceil(places / CELLS_PER_ROW)) / 2 - 1);
  return (
    <Box {...{ at, width, height }} tone={count === 0 ? "quiet" : tone} fill="pale">
      <Label at={{ x: 10, y: top + 14 }} anchor="start" size={width < 200 ? 13 : 14} isBold>
        {title}
      </Label>
      <Label
        at={{ x: width - 10, y: top + 14 }}
        anchor="end"
        size={width < 200 ? 13 : 14}
        tone={count === 0 ? "bad" : tone}
        isBold
      >
        {count === 0 ? "empty" : counted(count, "name")}
      </Label>
      {Array.from({ length: places }, (_, place) => place).map((place) => (
        <rect
          key={place}
          className={place < count ? "picture-fill" : "picture-vacant"}
          x={10 + (place % CELLS_PER_ROW) * cell}
          y={top + 28 + Math.floor(place / CELLS_PER_ROW) * cell}
          width={cell * 0.86}
          height={cell * 0.86}
          rx={cell / 7}
        />
      ))}
    </Box>
  );
}

type ColumnProps = RegistryFacts & { readonly at: Point; readonly toY: number };

function Setting({ backend, namesInBackend, at, toY }: ColumnProps): ReactNode {
  const isFollowed = namesInBackend > 0;
  const [from, middle] = [
    { x: at.x, y: at.y + 14 },
    { x: at.x, y: (at.y + 14 + toY) / 2 },
  ];
  return (
    <>
      {isFollowed ? (
        <Link from={from} to={{ x: at.x, y: toY - 2 }} tone="good" width={2.5} hasArrow />
      ) : (
        <>
          <Link from={from} to={middle} tone="bad" width={2} isDashed />
          <Badge at={middle} sign="cross" radius={11} />
        </>
      )}
      <Note
        at={{ x: at.x - (isFollowed ? 10 : 17), y: middle.y }}
        anchor="end"
        tone={isFollowed ? "good" : "bad"}
      >
        {isFollowed ? "followed" : "ignored"}
      </Note>
      <Box at={{ x: at.x - 75, y: at.y - 14 }} width={150} height={28} tone="quiet">
        <Label at={{ x: 75, y: 14 }}>{`backend: ${backend}`}</Label>
      </Box>
    </>
  );
}

function Claims({ claims, at, toY }: ColumnProps): ReactNode {
  const owner = claims.filter(Boolean).length > 1 ? "bad" : "good";
  return (
    <>
      {claims.map((isGranted, index) => {
        const [name, x] = [String.fromCharCode(65 + index), at.x + 68 * (index - (claims.length - 1) / 2)];
        const tone = isGranted ? owner : "neutral";
        return (
          <g key={name}>
            <Link from={{ x, y: at.y - 15 }} to={{ x, y: toY + 2 }} hasArrow />
            <NodeShape at={{ x, y: at.y }} radius={15} tone={tone} fill={isGranted ? "tint" : "plain"}>
              <Label at={{ x: 0, y: 0 }} isBold>
                {name}
              </Label>
            </NodeShape>
            <Note at={{ x, y: at.y + 27 }} tone={tone}>
              {isGranted ? "gets it" : "refused"}
            </Note>
          </g>
        );
      })}
      <Label at={{ x: at.x, y: at.y + 46 }} tone="quiet">
        both ask for one name
      </Label>
    </>
  );
}
