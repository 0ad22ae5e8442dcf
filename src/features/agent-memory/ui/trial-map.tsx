/** The remembered trials as points, in a row for each kind of change, with one query and its nearest neighbours. */

import type { ReactNode } from "react";
import { Control } from "../../../web/picture/control.tsx";
import { type Point, translate } from "../../../web/picture/geometry.ts";
import { Link } from "../../../web/picture/links.tsx";
import { Box, Label } from "../../../web/picture/shapes.tsx";
import { RADIUS } from "../model/vector-store.ts";
import type { Remembered } from "../view/memory-view.ts";
import { hasGained, pointOf, type TrialPoint } from "../view/trial-points.ts";
import type { Lookup } from "./outcome.ts";

const CHANGES = ["learning rate", "momentum", "batch size"].flatMap((name) => [`${name} ↑`, `${name} ↓`]);
/** Rows that are drawn once such a change has been tried. */
const NETWORK_CHANGES = ["to Adam", "to SGD", "width ↑", "width ↓"];

export const QUERY = <path className="picture-dot" data-tone="accent" d="M0-10l10 10-10 10-10-10z" />;

export function Dot({
  at,
  hasGained: isGain,
  radius = 4.5,
}: {
  readonly at: Point;
  readonly hasGained: boolean;
  readonly radius?: number;
}): ReactNode {
  return (
    <circle
      className="memory-trial"
      data-gained={isGain}
      cx={at.x.toFixed(1)}
      cy={at.y.toFixed(1)}
      r={radius}
    />
  );
}

/** From −1 to 1, and always the same for an entry, so that equal trials do not hide each other. */
function jitterOf(id: string, salt: number): number {
  const hash = [...id].reduce((sum, char) => Math.imul(sum ^ char.charCodeAt(0), 0x9e3779b1), salt);
  return (hash >>> 8) / 2 ** 23 - 1;
}

interface Props {
  readonly points: readonly Remembered[];
  readonly lookup: Lookup | undefined;
  readonly chosen: number | undefined;
  readonly onChoose: (change: number | undefined) => void;
  readonly width: number;
  readonly height: number;
  /** Where the line from the query to its card ends. */
  readonly card: Point;
}

export function TrialMap({ points, lookup, chosen, onChoose, width, height, card }: Props): ReactNode {
  const isNarrow = width < 400;
  const [left, top, size] = isNarrow ? [92, 20, 10.5] : [126, 24, 13];
  const query = lookup && pointOf(lookup.situation);
  const hasNetwork = [...points, query].some((point) => (point?.change ?? 0) >= CHANGES.length);
  const names = hasNetwork ? [...CHANGES, ...NETWORK_CHANGES] : CHANGES;
  const rowHeight = (height - top - 22) / names.length;
  const doublingsOf = ({ loss }: TrialPoint): number => Math.log2(Math.max(0.000_1, loss));
  const all = [...points, ...(query ? [query] : [])].map(doublingsOf);
  // Rounded, so that the axis seldom changes.
  const high = Math.ceil(2 * Math.max(...all, -13)) / 2;
  const low = Math.min(high - 3, Math.floor(Math.min(...all, high) - 0.2));
  const unit = (width - left - 24) / (high - low);
  const placeOf = (point: TrialPoint, id?: string): Point => ({
    x: left + 12 + (high - doublingsOf(point)) * unit + (id ? 5 * jitterOf(id, 1) : 0),
    y: top + ((point.change ?? 0) + 0.5 + (id ? 0.36 * jitterOf(id, 2) : 0)) * rowHeight,
  });
  const similar = lookup?.neighbours.filter(({ distance }) => distance <= RADIUS) ?? [];
  const centre = query && placeOf(query);
  const [from, to] = centre
    ? [Math.max(left, centre.x - RADIUS * unit), Math.min(width - 2, centre.x + RADIUS * unit)]
    : [0, 0];
  return (
    <>
      <Label at={{ x: 2, y: 9 }} anchor="start" size={Math.max(12, size)}>
        <tspan fontWeight={700}>Memory:</tspan> each point is a past trial of a training setting
      </Label>
      <Rows {...{ names, chosen, onChoose, width, top, rowHeight, size }} queried={query?.change} />
      <Label at={{ x: (left + width) / 2, y: height - 10 }} size={isNarrow ? 11 : 12} tone="neutral">
        early in training → later ({isNarrow ? "" : "validation "}loss {Number((2 ** high).toPrecision(2))} →{" "}
        {Number((2 ** low).toPrecision(2))})
      </Label>
      <g pointerEvents="none">
        {centre && (
          <Box
            at={{ x: from, y: centre.y - rowHeight / 2 }}
            width={to - from}
            height={rowHeight}
            radius={14}
            tone="accent"
            fill="tint"
          />
        )}
        {centre && !isNarrow && <Link from={{ x: to, y: centre.y }} to={card} tone="accent" isDashed />}
        {points.map((point) =>
          point.change === null ? null : (
            <Dot
              key={point.id}
              at={placeOf(point, point.id)}
              hasGained={point.hasGained}
              radius={isNarrow ? 3 : 4.5}
            />
          ),
        )}
        {centre &&
          similar.map(({ entry }) => {
            const at = placeOf(pointOf(entry), entry.id);
            return (
              <g key={entry.id} className="memory-neighbour">
                <Link from={centre} to={at} tone="accent" width={2} />
                <Dot at={at} hasGained={hasGained(entry)} radius={isNarrow ? 4.5 : 6.5} />
              </g>
            );
          })}
        {centre && <g transform={`${translate(centre)} scale(${isNarrow ? 0.7 : 1})`}>{QUERY}</g>}
      </g>
    </>
  );
}

interface RowsProps extends Pick<Props, "chosen" | "onChoose" | "width"> {
  readonly names: readonly string[];
  readonly queried: number | null | undefined;
  readonly top: number;
  readonly rowHeight: number;
  readonly size: number;
}

function Rows({ names, chosen, onChoose, queried, width, top, rowHeight, size }: RowsProps): ReactNode {
  return (
    <>
      {names.map((name, change) => (
        <Control
          key={name}
          label={
            change === chosen
              ? "Follow all lookups"
              : `Follow the lookups for ${name.replace("↑", "up").replace("↓", "down")}`
          }
          onPress={() => onChoose(change === chosen ? undefined : change)}
        >
          <Box
            at={{ x: 1, y: top + change * rowHeight + 1 }}
            width={width - 2}
            height={rowHeight - 2}
            radius={6}
            tone={change === chosen ? "accent" : "quiet"}
          >
            <Label at={{ x: 6, y: rowHeight / 2 - 1 }} anchor="start" size={size} isBold={change === queried}>
              {name}
            </Label>
          </Box>
        </Control>
      ))}
    </>
  );
}
