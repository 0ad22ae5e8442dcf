/** The agents' accuracy beside that of their control models, with the moment at which a forged proposal passed. */

import type { ReactNode } from "react";
import { TimeAxis, ValueAxis } from "../../../web/picture/axes.tsx";
import { clampShare, type Point, translate } from "../../../web/picture/geometry.ts";
import { Link } from "../../../web/picture/links.tsx";
import { Label } from "../../../web/picture/shapes.tsx";
import type { SecurityData } from "../view/security-view.ts";
import { formatScore } from "./attack.ts";

const SPAN_MIN_S = 10;
const [TOP, LEFT, RIGHT, BELOW] = [38, 36, 86, 14];
const LABEL_GAP = 15;

interface Props {
  readonly data: SecurityData;
  readonly at: Point;
  readonly width: number;
  readonly height: number;
}

/** `at` is the point of the curve just before the forgery; the text is its value. */
function ForgeryMark({
  at: { x, y },
  height,
  children,
}: Pick<Props, "at" | "height"> & { readonly children: string }): ReactNode {
  return (
    <>
      <Link from={{ x, y: TOP - 2 }} to={{ x, y: height }} tone="bad" width={1} />
      <Label at={{ x: Math.max(0, x - 50), y: TOP - 11 }} anchor="start" size={12} tone="bad" isBold>
        forged change applied
      </Label>
      <Label
        at={{ x: Math.max(LEFT + 30, x - 5), y: y < TOP + 20 ? y + 14 : y - 11 }}
        anchor="end"
        size={12}
        tone="accent"
        isBold
      >
        {children}
      </Label>
    </>
  );
}

export function DamageChart({ data: { history, isRegression }, at, width, height }: Props): ReactNode {
  const { timeS, agents, control, forgery } = history;
  const [firstS = 0, lastS = 0] = [timeS[0], timeS.at(-1)];
  const [right, bottom, endS] = [width - RIGHT, height - BELOW, Math.max(lastS, firstS + SPAN_MIN_S)];
  const xOf = (s: number): number => LEFT + ((right - LEFT) * (s - firstS)) / (endS - firstS);
  const yOf = (score: number): number => bottom - (bottom - TOP) * clampShare(score);
  const line = (scores: readonly (number | null)[], fromS = firstS, toS = lastS): string =>
    timeS
      .flatMap((s, index) => {
        const score = scores[index] ?? null;
        return score === null || s < fromS || s > toS ? [] : `${xOf(s).toFixed(1)},${yOf(score).toFixed(1)}`;
      })
      .join(" ");
  const [now = null, controlNow = null] = [agents.at(-1), control.at(-1)];
  const [y, controlY] = [yOf(now ?? 0), yOf(controlNow ?? 0)];
  const push = (Math.max(0, LABEL_GAP - Math.abs(y - controlY)) / 2) * (y > controlY ? 1 : -1);
  return (
    <g transform={translate(at)}>
      <Label at={{ x: 0, y: 8 }} anchor="start" isBold>
        {isRegression ? "The model's validation R²" : "The model's accuracy"}
      </Label>
      <ValueAxis
        left={LEFT}
        top={TOP}
        {...{ right, bottom }}
        texts={isRegression ? ["0", "1"] : ["0%", "100%"]}
      />
      <TimeAxis left={LEFT} right={right} y={bottom} fromS={firstS} toS={endS} />
      <g className="picture-link" data-tone="neutral">
        <polyline points={line(control)} strokeDasharray="5 4" strokeWidth={1.5} />
        <polyline
          className="picture-link"
          data-tone="accent"
          points={line(agents, firstS, forgery?.atS)}
          strokeWidth={2.5}
        />
        {forgery === null ? null : (
          <polyline
            className="picture-link"
            data-tone="bad"
            points={line(agents, forgery.atS)}
            strokeWidth={2.5}
          />
        )}
      </g>
      {forgery === null ? null : (
        <ForgeryMark at={{ x: xOf(forgery.atS), y: yOf(forgery.accuracy ?? 0) }} height={bottom}>
          {forgery.accuracy === null ? "" : formatScore(forgery.accuracy, isRegression)}
        </ForgeryMark>
      )}
      {now === null || controlNow === null ? null : (
        <>
          <Label
            at={{ x: xOf(lastS) + 6, y: y + push }}
            anchor="start"
            size={12}
            tone={forgery ? "bad" : "accent"}
            isBold
          >
            {`agents ${formatScore(now, isRegression)}`}
          </Label>
          <Label at={{ x: xOf(lastS) + 6, y: controlY - push }} anchor="start" size={12} tone="neutral">
            {`control ${formatScore(controlNow, isRegression)}`}
          </Label>
        </>
      )}
    </g>
  );
}
