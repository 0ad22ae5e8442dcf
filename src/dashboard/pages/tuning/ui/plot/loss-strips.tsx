/** The bottom of the plot: a strip for each run, which is red as far as it lost a second's requests, and one for trials if tuning lost more. */

import type { ReactNode } from "react";
import { formatCount } from "#analysis/figures/numbers.ts";
import { fitted, placeText } from "../../../../parts/picture/search/scales.ts";
import { Label } from "../../../../parts/picture/shapes.tsx";
import type { Tone } from "../../../../parts/picture/tone.ts";
import type { LiveTrials } from "../../view/assigns.ts";
import { losesMoreThanUntuned, type Standing } from "../standings.ts";
import { findTuner } from "../verdict.ts";
import type { Layout, Scene } from "./layout.ts";

/** A run's losses, or the times of trials. */
type Strip = { readonly title: string; readonly tone: Tone } & (
  | { readonly run: Standing | null }
  | { readonly trials: LiveTrials; readonly nowS: number }
);

interface Span {
  readonly fromS: number;
  readonly toS: number;
}

/** A smaller share of a second's requests is not drawn, and a larger one is at least `HEIGHT_MIN` high. */
const SHARE_MIN = 0.01;
const HEIGHT_MIN = 1.5;
const GAP = 3;

/** A run that is still being computed has its strip already, so that the plot does not move. */
export function listStrips({ standings, data }: Scene): readonly Strip[] {
  if (standings === null) return [];
  const { agents, best, chosen, untuned, builtIn } = standings;
  const trials = { title: "on trial", tone: "vote", trials: data.liveTrials, nowS: data.spanS[1] } as const;
  return [
    ...(data.tuner === "built-in" && losesMoreThanUntuned(standings) ? [trials] : []),
    { title: findTuner(data) === "off" ? "this run" : "agents", tone: "vote", run: agents },
    ...(builtIn ? [{ title: "built-in", tone: "neutral", run: builtIn } as const] : []),
    {
      title: best?.value == null ? "best fixed" : `fixed ${placeText([best.value])}`,
      tone: "neutral",
      run: best,
    },
    ...(chosen ? [{ title: "you", tone: "accent", run: chosen } as const] : []),
    { title: "no tuning", tone: "neutral", run: untuned },
  ];
}

interface LossStripsProps {
  readonly strips: readonly Strip[];
  readonly layout: Layout;
  readonly hasTotals: boolean;
}

/** The time that a strip covers, and its bars, each with its share of the strip's height. */
function measureStrip(
  strip: Strip,
): Span & { readonly bars: readonly (Span & { readonly share: number })[] } {
  if ("trials" in strip) {
    const { trials, nowS } = strip;
    const bars = trials.spans.map(({ fromS, toS }) => ({ fromS, toS: toS ?? nowS, share: 1 }));
    return { fromS: trials.sinceS, toS: nowS, bars };
  }
  const seconds = strip.run?.seconds ?? [];
  const bars = seconds
    .map(({ atS, sent, lost }) => ({
      fromS: atS - 1,
      toS: atS,
      share: Math.min(1, lost / Math.max(1, sent)),
    }))
    .filter(({ share }) => share >= SHARE_MIN);
  return { fromS: 0, toS: seconds.at(-1)?.atS ?? 0, bars };
}

export function LossStrips({
  strips,
  layout: { values, stripsTop, timeAxisY, xOf },
  hasTotals,
}: LossStripsProps): ReactNode {
  const { left, right } = values;
  const pitch = (timeAxisY - stripsTop) / strips.length;
  const height = pitch - GAP;
  return strips.map((strip, at) => {
    const { title, tone } = strip;
    const top = stripsTop + at * pitch;
    const [middle, bottom] = [top + height / 2, (top + height).toFixed(1)];
    const { fromS, toS, bars } = measureStrip(strip);
    const outline = bars.map(
      (bar) =>
        `M${xOf(bar.fromS).toFixed(1)} ${bottom}v-${Math.max(HEIGHT_MIN, bar.share * height).toFixed(1)}H${xOf(bar.toS).toFixed(1)}V${bottom}z`,
    );
    return (
      <g key={title}>
        <rect
          className="tuning-slab"
          x={xOf(fromS)}
          y={top}
          width={Math.max(0, xOf(toS) - xOf(fromS))}
          height={height}
          rx={2}
        />
        <path className={"run" in strip ? "tuning-loss" : "tuning-on-trial"} d={outline.join("")} />
        <Label at={{ x: left - 10, y: middle }} anchor="end" tone={tone}>
          {fitted(title, left - 4)}
        </Label>
        {hasTotals && "run" in strip && (
          <Label at={{ x: right + 56, y: middle }} anchor="end" tone={tone} isBold>
            {strip.run?.lost == null ? "…" : formatCount(strip.run.lost)}
          </Label>
        )}
      </g>
    );
  });
}
