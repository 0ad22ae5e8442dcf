/** The newest burst on a time axis, and which of its requests each algorithm allowed. */

import type { ReactNode } from "react";
import type { TopicInput } from "../../../../web/picture/contract.ts";
import { Link } from "../../../../web/picture/links.tsx";
import { type Canvas, Picture } from "../../../../web/picture/picture.tsx";
import { Box, Label } from "../../../../web/picture/shapes.tsx";
import type { GatewayRow } from "../view/rate-limits-view.ts";

const LANE_HEIGHT = 54;
const TOP = 26;

interface LaneProps {
  readonly row: GatewayRow;
  readonly y: number;
  readonly width: number;
  readonly xOf: (atUs: number) => number;
}

function Lane({ row, y, width, xOf }: LaneProps): ReactNode {
  const { algorithm, allowedUs, limit } = row;
  const isOver = allowedUs.length > limit;
  return (
    <Box at={{ x: 1, y }} width={width - 2} height={LANE_HEIGHT - 6} tone="quiet">
      <Label at={{ x: 10, y: 14 }} anchor="start" isBold>
        {algorithm}
      </Label>
      <Label at={{ x: width - 12, y: 14 }} anchor="end" isBold tone={isOver ? "warning" : "neutral"}>
        {`${allowedUs.length} allowed, limit ${limit}`}
      </Label>
      <Link from={{ x: 10, y: 35 }} to={{ x: width - 12, y: 35 }} width={0.5} />
      {allowedUs.map((atUs, index) => (
        <g key={atUs} data-tone={index < limit ? "accent" : "warning"}>
          <circle className="picture-dot" cx={xOf(atUs)} cy={35} r={width < 500 ? 4 : 6} />
        </g>
      ))}
    </Box>
  );
}

export function RateLimitsPicture(
  props: Pick<TopicInput<"rate-limits">, "assigns" | "playing" | "drawTimeUs"> & {
    readonly description: string;
  },
): ReactNode {
  const { assigns, ...frame } = props;
  const { rows, boundaryUs, burstUs } = assigns;
  const height = TOP + 3 * LANE_HEIGHT;
  const draw = ({ width }: Canvas): ReactNode => {
    const xOf = (atUs: number): number => width / 2 + ((atUs - boundaryUs) / burstUs) * (width - 40);
    return (
      <>
        {rows.map((row, index) => (
          <Lane key={row.node} y={TOP + index * LANE_HEIGHT} {...{ row, width, xOf }} />
        ))}
        <Link from={{ x: width / 2, y: 4 }} to={{ x: width / 2, y: height - 4 }} isDashed tone="neutral" />
        <Label at={{ x: width / 2 - 8, y: 12 }} anchor="end" tone="neutral">
          {`last ${burstUs / 2_000} ms of a second`}
        </Label>
        <Label at={{ x: width / 2 + 8, y: 12 }} anchor="start" tone="neutral">
          {`first ${burstUs / 2_000} ms of the next`}
        </Label>
      </>
    );
  };
  return (
    <Picture label="Rate limiters" wide={{ width: 720, height }} narrow={{ width: 360, height }} {...frame}>
      {draw}
    </Picture>
  );
}
