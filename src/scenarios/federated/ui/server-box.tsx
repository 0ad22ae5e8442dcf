/** The server: the updates of the last round as arrows from the global model, and the step that the rule made of them. */

import type { ReactNode } from "react";
import { lowerMedian } from "#beam/numeric/index.ts";
import type { Path, Point } from "#dashboard/parts/picture/geometry.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { Badge, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { Arrow } from "../model/projection.ts";
import type { FederatedData } from "../view/federated-view.ts";
import { isPulledBackwards, RULES, tallyOf } from "./outcome.ts";

interface Props {
  readonly data: FederatedData;
  readonly at: Point;
  readonly width: number;
  readonly height: number;
  readonly isNarrow: boolean;
}

export function ServerBox({ data, at, width, height, isNarrow }: Props): ReactNode {
  const { last, summary } = data;
  const { name, method } = RULES[last?.rule ?? summary.aggregator];
  const updates = data.clients.flatMap(({ update }) => update ?? []);
  const origin = { x: width / 2, y: height / 2 + 3 };
  const radii = { x: Math.min(250, width / 2 - 10), y: height / 2 - 32 };
  const usualNorm = lowerMedian(updates.map(({ norm }) => norm)) || 1;
  const towards = ({ x, y }: Arrow, share: number): Point => {
    const scale = share / (Math.hypot(x, y) || 1);
    return { x: origin.x + radii.x * x * scale, y: origin.y - radii.y * y * scale };
  };
  // A fourth root, so that updates of ten times the usual length fit and short ones can still be seen.
  const tipOf = (arrow: Arrow): Point => towards(arrow, Math.min(1, 0.58 * (arrow.norm / usualNorm) ** 0.25));
  return (
    <Box {...{ at, width, height }} radius={14}>
      <Label at={{ x: width / 2, y: 19 }} size={isNarrow ? 10.5 : 13}>
        <tspan fontWeight={700}>{isNarrow ? name : `Server: ${name.replace("The", "the")}`}</tspan> {method}
      </Label>
      {updates.map((update) => (
        <Link
          key={update.agent}
          from={origin}
          to={tipOf(update)}
          tone={update.isPoisoned ? "bad" : update.isRejected ? "quiet" : "accent"}
          width={update.isPoisoned ? 2 : 1.3}
          isDashed={update.isRejected}
          hasArrow={!(update.isRejected && update.isPoisoned)}
        />
      ))}
      {updates.map((update) =>
        update.isRejected && update.isPoisoned ? (
          <Badge key={update.agent} at={tipOf(update)} sign="cross" />
        ) : null,
      )}
      {last === null ? null : (
        <Aggregate
          from={origin}
          to={tipOf(last.step)}
          tips={updates.map(tipOf)}
          isBackwards={isPulledBackwards(data)}
          {...{ width, height, isNarrow }}
        />
      )}
      <circle className="picture-dot" data-tone="neutral" cx={origin.x} cy={origin.y} r={5} />
      {last === null ? null : <Counts {...{ data, width, isNarrow }} y={height - 19} />}
    </Box>
  );
}

interface AggregateProps extends Path, Pick<Props, "width" | "height" | "isNarrow"> {
  /** The heads of the updates' arrows. */
  readonly tips: readonly Point[];
  readonly isBackwards: boolean;
}

/** The label stands beyond the arrowheads in its row, or else at its own. It stays between the box's title and its counts. */
function Aggregate({ from, to, tips, isBackwards, width, height, isNarrow }: AggregateProps): ReactNode {
  const [tone, text] = isBackwards
    ? (["bad", "aggregate pulled backwards"] as const)
    : (["good", "aggregate"] as const);
  const size = isNarrow ? 11 : 13;
  const margin = 0.33 * size * text.length + 6;
  const side = to.x < from.x ? -1 : 1;
  const inRow = [to, ...tips].filter(({ y }) => Math.abs(y - to.y) < size + 2);
  const beyondX = side * (Math.max(...inRow.map(({ x }) => side * x)) + margin);
  const hasRoom = beyondX > margin && beyondX < width - margin;
  const at = {
    x: hasRoom ? beyondX : Math.min(width - margin, Math.max(margin, to.x + 16 * side)),
    y: Math.min(height - 36, Math.max(37, hasRoom ? to.y : to.y + (to.y > from.y ? 16 : -16))),
  };
  return (
    <g className="federated-aggregate">
      <Link {...{ from, to, tone }} width={4.5} hasArrow />
      <Label {...{ at, size, tone }} isBold>
        {text}
      </Label>
    </g>
  );
}

function Counts({
  data,
  width,
  isNarrow,
  y,
}: Pick<Props, "data" | "width" | "isNarrow"> & { readonly y: number }): ReactNode {
  const { kept, rejected, poisonedKept, poisonedRejected } = tallyOf(data);
  const honestRejected = rejected - poisonedRejected;
  const parts = [
    ...(poisonedKept > 0 ? [`${poisonedKept} poisoned let in`] : []),
    ...(poisonedRejected > 0
      ? [`${poisonedRejected} poisoned rejected${poisonedKept > 0 || isNarrow ? "" : " as outliers"}`]
      : []),
  ];
  const size = isNarrow ? 11 : 14;
  return (
    <>
      <Label at={{ x: 14, y }} anchor="start" size={size} tone="bad" isBold>
        {parts.join(", ")}
      </Label>
      <Label at={{ x: width - 14, y }} anchor="end" size={size} tone="accent" isBold>
        {kept - poisonedKept} honest kept
        {honestRejected > 0 && !(isNarrow && parts.length > 0) ? `, ${honestRejected} left out` : ""}
      </Label>
    </>
  );
}
