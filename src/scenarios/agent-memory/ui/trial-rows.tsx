/** The remembered trials in a row for each kind of change, oldest first, with the next one that an agent asks about. */

import type { ReactNode } from "react";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { type Point, translate } from "#dashboard/parts/picture/geometry.ts";
import { Link, Polyline } from "#dashboard/parts/picture/links.tsx";
import { Badge, Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import { RADIUS } from "../model/vector-store.ts";
import type { Remembered } from "../view/memory-view.ts";
import { changeIn } from "../view/trial-points.ts";
import type { Lookup } from "./outcome.ts";

const CHANGES = ["learning rate", "momentum", "batch size"].flatMap((name) => [
  `raise ${name}`,
  `lower ${name}`,
]);
/** Rows that are drawn once such a change has been tried. */
const NETWORK_CHANGES = ["switch to Adam", "switch to SGD", "wider network", "narrower network"];

export const QUERY = <path className="picture-dot" data-tone="accent" d="M0-10l10 10-10 10-10-10z" />;

export function TrialMark(props: {
  readonly at: Point;
  readonly hasGained: boolean;
  readonly radius: number;
}): ReactNode {
  const { at, hasGained, radius } = props;
  return (
    <Badge {...{ at, radius }} sign={hasGained ? "tick" : "cross"} tone={hasGained ? "good" : "quiet"} />
  );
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

export function TrialRows({ points, lookup, chosen, onChoose, width, height, card }: Props): ReactNode {
  const isNarrow = width < 400;
  const queried = lookup && changeIn(lookup.situation);
  const hasNetwork = [...points.map(({ change }) => change), queried].some(
    (change) => (change ?? 0) >= CHANGES.length,
  );
  const names = hasNetwork ? [...CHANGES, ...NETWORK_CHANGES] : CHANGES;
  const rowHeight = (height - 24) / names.length;
  const yOf = (change: number): number => 22 + change * rowHeight;
  return (
    <>
      <Label at={{ x: 2, y: 9 }} anchor="start" size={isNarrow ? 12 : 13}>
        <tspan fontWeight={700}>Memory:</tspan> what each change has brought, oldest first
      </Label>
      {names.map((name, change) => (
        <Control
          key={name}
          label={change === chosen ? "Follow all lookups" : `Follow the lookups for “${name}”`}
          onPress={() => onChoose(change === chosen ? undefined : change)}
        >
          <Box
            at={{ x: 1, y: yOf(change) }}
            width={width - 2}
            height={rowHeight - 3}
            radius={6}
            tone={change === chosen || change === queried ? "accent" : "quiet"}
            fill={change === queried ? "tint" : "plain"}
          >
            <Label
              at={{ x: 6, y: rowHeight / 2 - 1 }}
              anchor="start"
              size={isNarrow ? 10.5 : 13}
              isBold={change === queried}
            >
              {name}
            </Label>
            <Trials
              trials={points.filter((point) => point.change === change)}
              lookup={change === queried ? lookup : undefined}
              y={rowHeight / 2 - 1.5}
              {...{ width, isNarrow }}
            />
          </Box>
        </Control>
      ))}
      {typeof queried === "number" && !isNarrow && (
        <Elbow from={{ x: width, y: yOf(queried) + rowHeight / 2 }} to={card} />
      )}
    </>
  );
}

function Elbow({ from, to }: { readonly from: Point; readonly to: Point }): ReactNode {
  const x = from.x + 12;
  return (
    <>
      <Polyline points={[from, { x, y: from.y }, { x, y: to.y }]} tone="accent" />
      <Link from={{ x, y: to.y }} to={to} tone="accent" hasArrow />
    </>
  );
}

interface TrialsProps extends Pick<Props, "lookup" | "width"> {
  readonly trials: readonly Remembered[];
  readonly y: number;
  readonly isNarrow: boolean;
}

/** The newest that fit, and always those that the lookup found similar. */
function Trials({ trials, lookup, y, width, isNarrow }: TrialsProps): ReactNode {
  const [left, step, queryWidth] = isNarrow ? [130, 14, 24] : [170, 21, 92];
  const similar = new Set(
    lookup?.neighbours.flatMap(({ entry, distance }) => (distance <= RADIUS ? entry.id : [])),
  );
  const room = Math.floor((width - left - queryWidth) / step) - similar.size;
  const newest = new Set(trials.filter(({ id }) => !similar.has(id)).slice(-room));
  const shown = trials.filter((trial) => similar.has(trial.id) || newest.has(trial));
  const endX = left + shown.length * step + 4;
  return (
    <>
      {shown.map(({ id, hasGained }, index) => {
        const at = { x: left + index * step, y };
        return (
          <g key={id}>
            {similar.has(id) && <NodeShape at={at} radius={0.54 * step} tone="accent" fill="solid" />}
            <TrialMark {...{ at, hasGained }} radius={0.42 * step} />
          </g>
        );
      })}
      {lookup && <g transform={`${translate({ x: endX, y })} scale(${isNarrow ? 0.7 : 1})`}>{QUERY}</g>}
      {lookup && !isNarrow && (
        <Label at={{ x: endX + 15, y }} anchor="start" tone="accent" isBold>
          {lookup.isSkipped ? "skipped" : "run"}
        </Label>
      )}
    </>
  );
}
