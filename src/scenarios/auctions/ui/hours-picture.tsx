/** The hours of one night under both rules: which each agent needs, which it got, and whether its job can run. */

import type { ReactNode } from "react";
import type { Point } from "#dashboard/parts/picture/geometry.ts";
import { Panel } from "#dashboard/parts/picture/panel.tsx";
import {
  type Canvas,
  type LegendEntry,
  Picture,
  type PictureProps,
} from "#dashboard/parts/picture/picture.tsx";
import { Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import { HOURS } from "../auction/package.ts";
import { PACKAGE_RULES } from "../auction/rule-names.ts";
import type { HoursRow, HoursSale, MarketAssigns } from "../view/market-assigns.ts";
import { isWasted, worthOfSale } from "../view/round-figures.ts";

const SWATCH = { at: { x: -8, y: -6 }, width: 16, height: 12, radius: 2 };
const LEGEND: readonly LegendEntry[] = [
  {
    mark: <Box {...SWATCH} tone="neutral" fill="dashed" />,
    text: "one of the blocks of hours that suit the job",
  },
  { mark: <Box {...SWATCH} tone="accent" fill="solid" />, text: "won, and the job runs" },
  { mark: <Box {...SWATCH} tone="bad" fill="solid" />, text: "won, but too few to run it" },
];
const TITLES: Readonly<Record<string, string>> = { hour_by_hour: "Hour by hour", together: "Whole bundles" };

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs" | "description"> {
  readonly market: MarketAssigns;
}

export function HoursPicture({ market: { round, rule }, ...frame }: Props): ReactNode {
  const sales = round?.sales ?? PACKAGE_RULES.map((one) => ({ rule: one, rows: [] }));
  const draw = ({ isNarrow }: Canvas): ReactNode =>
    sales.map((sale, index) => (
      <Sale
        key={sale.rule}
        sale={sale}
        note={
          sale.rule === (round?.rule ?? rule)
            ? `In use${round ? `: round ${round.number}` : ""}`
            : "The same jobs, for comparison"
        }
        isBest={sales.every((other) => other === sale || worthOfSale(other) < worthOfSale(sale))}
        at={isNarrow ? { x: 2, y: 1 + 222 * index } : { x: 1 + 362 * index, y: 1 }}
        height={isNarrow ? 216 : 268}
      />
    ));
  return (
    <Picture label="Allocation of hours" legend={LEGEND} wide={{ width: 720, height: 270 }} {...frame}>
      {draw}
    </Picture>
  );
}

const [WIDTH, LEFT, HOUR_WIDTH, TOP] = [356, 64, 22, 62];

interface SaleProps {
  readonly sale: HoursSale;
  readonly note: string;
  readonly isBest: boolean;
  readonly at: Point;
  readonly height: number;
}

function Sale({ sale, note, isBest, at, height }: SaleProps): ReactNode {
  const { rule, rows } = sale;
  const rowHeight = (height - TOP - 6) / Math.max(1, rows.length);
  const text = rows.length === 0 ? "" : `value: ${counted(worthOfSale(sale), "credit")}`;
  const tone = isBest ? "good" : rows.some(isWasted) ? "warning" : "neutral";
  return (
    <Panel {...{ at, height }} width={WIDTH} title={TITLES[rule] ?? rule} verdict={{ text, tone }}>
      <Label at={{ x: 10, y: 33 }} anchor="start" size={12} tone="neutral">
        {note}
      </Label>
      {["GPU hour", ...Array.from({ length: HOURS }, (_, hour) => `${hour + 1}`)].map((title, index) => (
        <Label
          key={title}
          at={{ x: index === 0 ? 10 : LEFT + (index - 0.5) * HOUR_WIDTH, y: TOP - 8 }}
          anchor={index === 0 ? "start" : "middle"}
          size={11}
          tone="quiet"
        >
          {title}
        </Label>
      ))}
      {rows.map((row, index) => (
        <Job key={row.agent} row={row} y={TOP + (index + 0.5) * rowHeight} height={rowHeight - 6} />
      ))}
    </Panel>
  );
}

function Job({
  row,
  y,
  height,
}: {
  readonly row: HoursRow;
  readonly y: number;
  readonly height: number;
}): ReactNode {
  const { agent, needed, places, worth, payment } = row;
  const tone = isWasted(row) ? "bad" : worth > 0 ? "accent" : "neutral";
  const result = isWasted(row)
    ? `paid ${payment} in vain`
    : worth > 0
      ? `worth ${worth}`
      : needed.length > 0
        ? "outbid"
        : "no bid";
  return (
    <>
      <Label at={{ x: 10, y }} anchor="start" size={12}>
        {agent}
      </Label>
      <Box
        at={{ x: LEFT + (needed[0] ?? 0) * HOUR_WIDTH, y: y - height / 2 }}
        width={needed.length * HOUR_WIDTH}
        height={height}
        radius={4}
        tone={tone}
        fill="dashed"
      />
      {places.map((hour) => (
        <Box
          key={hour}
          at={{ x: LEFT + hour * HOUR_WIDTH + 3, y: y - height / 2 + 3 }}
          width={HOUR_WIDTH - 6}
          height={height - 6}
          radius={2}
          tone={tone}
          fill="solid"
        />
      ))}
      <Label at={{ x: WIDTH - 8, y }} anchor="end" size={11.5} tone={tone} isBold={places.length > 0}>
        {result}
      </Label>
    </>
  );
}
