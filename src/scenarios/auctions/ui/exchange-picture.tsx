/** The latest trades against the equilibrium price, beside the waiting offers on the same scale of prices. */

import type { ReactNode } from "react";
import { TimeAxis, ValueAxis } from "#dashboard/parts/picture/axes.tsx";
import type { Point } from "#dashboard/parts/picture/geometry.ts";
import { Link, Polyline } from "#dashboard/parts/picture/links.tsx";
import {
  type Canvas,
  type LegendEntry,
  Picture,
  type PictureProps,
} from "#dashboard/parts/picture/picture.tsx";
import { Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { ExchangeAssigns } from "../view/market-assigns.ts";
import { randomTraders } from "./outcome.ts";

const dot = ({ x, y }: Point, key?: number): ReactNode => (
  <circle key={key} className="picture-dot" data-tone="neutral" cx={x.toFixed(1)} cy={y.toFixed(1)} r={3.5} />
);
const SWATCH = { at: { x: -8, y: -2 }, width: 16, height: 4, radius: 1, fill: "solid" } as const;
const LEGEND: readonly LegendEntry[] = [
  { mark: dot({ x: 0, y: 0 }), text: "trade" },
  {
    mark: <Link from={{ x: -10, y: 0 }} to={{ x: 10, y: 0 }} tone="good" width={2} />,
    text: "equilibrium price, where demand meets supply; no trader knows it",
  },
  { mark: <Box {...SWATCH} tone="second" />, text: "offer to sell" },
  { mark: <Box {...SWATCH} tone="accent" />, text: "offer to buy" },
];

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs" | "description"> {
  readonly exchange: ExchangeAssigns;
}

const [LEFT, TOP, CREDITS_STEP] = [30, 62, 20];

const PRICE_LABEL_WIDTH = 150;

function highestPrice({ trades, equilibria }: ExchangeAssigns): number {
  const prices = [...trades.map(({ price }) => price), ...equilibria.map(({ price }) => 1.5 * price)];
  return CREDITS_STEP * Math.max(2, Math.ceil(Math.max(0, ...prices) / CREDITS_STEP));
}

export function ExchangePicture({ exchange, ...frame }: Props): ReactNode {
  const { trades, equilibria, fromUs, toUs, changesUs, order } = exchange;
  const most = highestPrice(exchange);
  const [random, latest] = [randomTraders(exchange), equilibria.at(-1)];
  const draw = ({ width, height, isNarrow }: Canvas): ReactNode => {
    const [right, bottom] = [width - (isNarrow ? 84 : 150), height - 20];
    const xOf = (atUs: number): number => LEFT + ((right - LEFT) * (atUs - fromUs)) / (toUs - fromUs);
    const yOf = (price: number): number => bottom - ((bottom - TOP) * price) / most;
    const steps = equilibria.flatMap(({ fromUs: startUs, toUs: endUs, price }) =>
      [startUs, endUs].map((us) => ({ x: xOf(us), y: yOf(price) })),
    );
    return (
      <>
        <Label at={{ x: 2, y: 9 }} anchor="start" isBold>
          {random === 0
            ? "All traders move towards the last price"
            : `${random} of ${order.length} traders quote at random`}
        </Label>
        <Label at={{ x: 2, y: 27 }} anchor="start" size={12} tone="neutral">
          Price of each trade, in credits per GPU hour
        </Label>
        <ValueAxis left={LEFT} top={TOP} texts={["0", `${most}`]} {...{ right, bottom }} />
        <TimeAxis left={LEFT} right={right} y={bottom} fromS={fromUs / 1_000_000} toS={toUs / 1_000_000} />
        {changesUs.map(({ atUs, text }) => (
          <g key={`${atUs} ${text}`}>
            <ChangeLine
              x={xOf(atUs)}
              top={text === "new jobs" ? TOP + 14 : TOP - 8}
              bottom={bottom}
              labelY={latest && xOf(atUs) > right - PRICE_LABEL_WIDTH ? yOf(latest.price) - 10 : undefined}
              tone={text === "new jobs" ? "quiet" : "vote"}
            />
            <Label
              at={{ x: Math.max(LEFT + 30, xOf(atUs)), y: text === "new jobs" ? TOP + 8 : TOP - 15 }}
              size={11}
              tone={text === "new jobs" ? "neutral" : "vote"}
              isBold
            >
              {text}
            </Label>
          </g>
        ))}
        <Polyline points={steps} tone="good" width={2} />
        {latest && (
          <Label at={{ x: right, y: yOf(latest.price) - 10 }} anchor="end" size={12} tone="good" isBold>
            {`equilibrium price: ${latest.price}`}
          </Label>
        )}
        {trades.map(({ id, atUs, price }) => dot({ x: xOf(atUs), y: yOf(price) }, id))}
        <Book left={right + 14} width={width - right - 16} {...{ exchange, most, bottom, yOf }} />
      </>
    );
  };
  return (
    <Picture
      label="Trades and order book"
      legend={LEGEND}
      wide={{ width: 720, height: 300 }}
      narrow={{ width: 360, height: 360 }}
      {...frame}
    >
      {draw}
    </Picture>
  );
}

interface ChangeLineProps {
  readonly x: number;
  readonly top: number;
  readonly bottom: number;
  /** The middle of a label in the line's way, for which the line leaves a gap. */
  readonly labelY: number | undefined;
  readonly tone: "quiet" | "vote";
}

function ChangeLine({ x, top, bottom, labelY, tone }: ChangeLineProps): ReactNode {
  return (
    <>
      <Link
        from={{ x, y: top }}
        to={{ x, y: labelY === undefined ? bottom : labelY - 9 }}
        tone={tone}
        isDashed
      />
      {labelY !== undefined && (
        <Link from={{ x, y: labelY + 9 }} to={{ x, y: bottom }} tone={tone} isDashed />
      )}
    </>
  );
}

interface BookProps extends Pick<Props, "exchange"> {
  readonly left: number;
  readonly width: number;
  readonly bottom: number;
  /** The highest price on the scale. */
  readonly most: number;
  readonly yOf: (price: number) => number;
}

function Book({ exchange: { bids, asks, pid }, left, width, bottom, most, yOf }: BookProps): ReactNode {
  const unit = (width - 10) / Math.max(5, ...[...bids, ...asks].map(({ units }) => units));
  const sides = [
    { levels: asks, tone: "second", text: "sell", y: TOP + 12 },
    { levels: bids, tone: "accent", text: "buy", y: bottom - 12 },
  ] as const;
  return (
    <>
      <Label
        at={{ x: left + width / 2, y: TOP - 15 }}
        size={12}
        isBold
        tone={pid === null ? "bad" : undefined}
      >
        {pid === null ? "down" : width < 100 ? "Offers" : "Order book"}
      </Label>
      <Box at={{ x: left, y: TOP - 4 }} width={width} height={bottom - TOP + 8} tone="quiet" radius={5} />
      {sides.map(({ levels, tone, text, y }) => (
        <g key={text}>
          {levels.map(({ price, units }) =>
            price > most ? null : (
              <Box
                key={price}
                at={{ x: left + 4, y: yOf(price) - 1 }}
                width={unit * units}
                height={2}
                radius={1}
                tone={tone}
                fill="solid"
              />
            ),
          )}
          <Label at={{ x: left + width - 6, y }} anchor="end" size={12} tone={tone} isBold>
            {text}
          </Label>
        </g>
      ))}
    </>
  );
}
