/** The top of the plot: the traffic, with names for its steady periods, and the faults. */

import type { ReactNode } from "react";
import { formatCount } from "#analysis/figures/numbers.ts";
import { Label } from "../../../../parts/picture/shapes.tsx";
import type { RunSecond } from "../../view/assigns.ts";
import { Labels } from "./labels.tsx";
import { type Layout, type Scene, TITLE_ROW } from "./layout.ts";
import { placeLabels, type WantedLabel } from "./place-labels.ts";

interface Plateau {
  readonly fromS: number;
  readonly toS: number;
  readonly perSecond: number;
}

const PLATEAU = { tolerance: 0.2, secondsMin: 4 } as const;
/** Traffic is a peak if it is at least this multiple of the lowest steady traffic. */
const PEAK_FACTOR = 1.6;

/** The periods of steady traffic. The tolerance grows by the noise of a count, which matters at a low rate. */
export function findPlateaus(seconds: readonly RunSecond[]): readonly Plateau[] {
  const groups: { readonly fromS: number; readonly toS: number; readonly total: number }[] = [];
  const meanOf = ({ fromS, toS, total }: (typeof groups)[number]): number => total / (toS - fromS);
  for (const { atS, sent } of seconds) {
    const last = groups.at(-1);
    const mean = last ? meanOf(last) : 0;
    const isSteady = Math.abs(sent - mean) <= Math.max(PLATEAU.tolerance * mean, 3 * Math.sqrt(mean));
    const { fromS = atS - 1, total = 0 } = (isSteady ? groups.pop() : undefined) ?? {};
    groups.push({ fromS, toS: atS, total: total + sent });
  }
  return groups
    .filter(({ fromS, toS, total }) => toS - fromS >= PLATEAU.secondsMin && total > 0)
    .map((group) => ({
      fromS: group.fromS,
      toS: group.toS,
      perSecond: Number(meanOf(group).toPrecision(2)),
    }));
}

function listLabels(
  { data }: Scene,
  { conditions, xOf }: Layout,
  yOf: (sent: number) => number,
): readonly WantedLabel[] {
  const [titleY, nowS] = [TITLE_ROW / 2, data.spanS[1]];
  const plateaus = findPlateaus(data.seconds);
  const rates = plateaus.map(({ perSecond }) => perSecond);
  const peaks = plateaus.filter(
    ({ perSecond }) => perSecond >= Math.max(PEAK_FACTOR * Math.min(...rates), 0.7 * Math.max(...rates)),
  );
  const over = (fromS: number, toS: number, y: number): WantedLabel["places"] => [
    { x: (xOf(fromS) + xOf(toS)) / 2, y, anchor: "middle" },
    { x: xOf(fromS) + 4, y, anchor: "start" },
    { x: xOf(toS) - 4, y, anchor: "end" },
  ];
  const faults = data.conditions.map(({ fromS, toS, text }): WantedLabel => {
    const places = [titleY, titleY + 17].flatMap((y) => over(fromS, toS ?? nowS, y));
    return { texts: [text], tone: "warning", isBold: true, places };
  });
  const titles = plateaus.flatMap((plateau, at): readonly WantedLabel[] => {
    const peak = peaks.indexOf(plateau);
    const isQuiet = at === 0 && peaks.length > 0 && peak < 0;
    const texts = peak > 0 ? ["Peak again", "Peak"] : peak === 0 ? ["Peak"] : isQuiet ? ["Quiet"] : [];
    return [{ texts, isBold: true, places: over(plateau.fromS, plateau.toS, titleY) }];
  });
  const figures = plateaus.map(({ fromS, toS, perSecond }): WantedLabel => {
    const level = yOf(perSecond);
    const y = conditions.bottom - level >= 24 ? (level + conditions.bottom) / 2 + 1 : level - 12;
    const within = { ...conditions, left: xOf(fromS) - 8, right: xOf(toS) + 8 };
    const count = formatCount(perSecond);
    return { texts: [`${count} a second`, count], tone: "accent", within, places: over(fromS, toS, y) };
  });
  return [...faults, ...titles, ...figures];
}

export function Conditions({ scene, layout }: { readonly scene: Scene; readonly layout: Layout }): ReactNode {
  const { seconds, conditions: faults, spanS } = scene.data;
  const { conditions, xOf } = layout;
  const { left, top, bottom } = conditions;
  const most = Math.max(1, ...seconds.map(({ sent }) => sent));
  const yOf = (sent: number): number => bottom - ((bottom - TITLE_ROW - 2) * sent) / most;
  const line = seconds
    .map(({ atS, sent }) => `${xOf(atS - 0.5).toFixed(1)} ${yOf(sent).toFixed(1)}`)
    .join("L");
  return (
    <g>
      {faults.map(({ fromS, toS, text }) => (
        <rect
          key={`${fromS} ${text}`}
          className="tuning-fault"
          x={xOf(fromS)}
          width={Math.max(2, xOf(toS ?? spanS[1]) - xOf(fromS))}
          y={top}
          height={bottom - top}
        >
          <title>{text}</title>
        </rect>
      ))}
      {seconds.length > 0 && (
        <>
          <path
            className="tuning-traffic-area"
            d={`M${line}V${bottom}H${xOf((seconds[0]?.atS ?? 0) - 0.5)}z`}
          />
          <path className="tuning-traffic" d={`M${line}`} />
          <Label at={{ x: left - 10, y: (TITLE_ROW + bottom) / 2 }} anchor="end" tone="quiet">
            traffic
          </Label>
        </>
      )}
      <Labels labels={placeLabels(listLabels(scene, layout, yOf), conditions, [])} />
    </g>
  );
}
