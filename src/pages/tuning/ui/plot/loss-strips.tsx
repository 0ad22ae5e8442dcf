/** The bottom of the plot: a strip for each run, which is red as far as that run lost the requests of a second. */

import type { ReactNode } from "react";
import { formatCount } from "../../../../analysis/figures/numbers.ts";
import { fitted, placeText } from "../../../../web/picture/search/scales.ts";
import { Label } from "../../../../web/picture/shapes.tsx";
import type { Tone } from "../../../../web/picture/tone.ts";
import type { Standing } from "../standings.ts";
import { type Layout, type Scene, STRIP } from "./layout.ts";

interface Strip {
  readonly title: string;
  readonly tone: Tone;
  readonly run: Standing | null;
}

/** A smaller share of a second's requests is not drawn, and a larger one is at least `HEIGHT_MIN` high. */
const SHARE_MIN = 0.01;
const HEIGHT_MIN = 1.5;

/** A run that is still being computed has its strip already, so that the plot does not move. */
export function listStrips({ standings, data }: Scene): readonly Strip[] {
  if (standings === null) return [];
  const { agents, best, chosen, untuned, builtIn } = standings;
  return [
    { title: data.tuner === "off" ? "this run" : "agents", tone: "vote", run: agents },
    ...(builtIn ? [{ title: "built-in", tone: "neutral", run: builtIn } as const] : []),
    {
      title: best?.value == null ? "best fixed" : `fixed ${placeText([best.value])}`,
      tone: "neutral",
      run: best,
    },
    { title: "you", tone: "accent", run: chosen },
    { title: "no tuning", tone: "neutral", run: untuned },
  ];
}

interface LossStripsProps {
  readonly strips: readonly Strip[];
  readonly layout: Layout;
  readonly hasTotals: boolean;
}

export function LossStrips({
  strips,
  layout: { values, stripsTop, xOf },
  hasTotals,
}: LossStripsProps): ReactNode {
  const { left, right } = values;
  return strips.map(({ title, tone, run }, at) => {
    const [top, seconds] = [stripsTop + at * STRIP.pitch, run?.seconds ?? []];
    const [middle, bottom] = [top + STRIP.height / 2, top + STRIP.height];
    const bars = seconds.flatMap(({ atS, sent, lost }) => {
      const share = Math.min(1, lost / Math.max(1, sent));
      const height = Math.max(HEIGHT_MIN, share * STRIP.height).toFixed(1);
      return share < SHARE_MIN
        ? []
        : `M${xOf(atS - 1).toFixed(1)} ${bottom}v-${height}H${xOf(atS).toFixed(1)}V${bottom}z`;
    });
    return (
      <g key={title}>
        <rect
          className="tuning-slab"
          x={left}
          y={top}
          width={xOf(seconds.at(-1)?.atS ?? 0) - left}
          height={STRIP.height}
          rx={2}
        />
        <path className="tuning-loss" d={bars.join("")} />
        <Label at={{ x: left - 10, y: middle }} anchor="end" tone={tone}>
          {fitted(title, left - 4)}
        </Label>
        {hasTotals && (
          <Label at={{ x: right + 56, y: middle }} anchor="end" tone={tone} isBold>
            {run?.lost == null ? "…" : formatCount(run.lost)}
          </Label>
        )}
      </g>
    );
  });
}
