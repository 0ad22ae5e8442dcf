/** The last round as a column for each job, the highest bid first, beside what the agents have gained so far. */

import type { ReactNode } from "react";
import { percentText } from "#beam/base/index.ts";
import { type Point, translate } from "#dashboard/parts/picture/geometry.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { Panel } from "#dashboard/parts/picture/panel.tsx";
import {
  type Canvas,
  type LegendEntry,
  Picture,
  type PictureProps,
} from "#dashboard/parts/picture/picture.tsx";
import { Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { Tone } from "#dashboard/parts/picture/tone.ts";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { MarketAssigns, MarketRound, RoundTotal, UnitBid } from "../view/market-assigns.ts";
import { passedOver } from "../view/round-figures.ts";
import { ruleWords } from "./market-messages.ts";

const swatch = (tone: Tone, opacity = 1): ReactNode => (
  <rect className="picture-arrow" data-tone={tone} x={-4} y={-8} width={8} height={16} opacity={opacity} />
);
const PALE = 0.3;
const PASSED_OVER: LegendEntry = { mark: swatch("bad"), text: "gets none, though worth more" };
const LEGEND: readonly LegendEntry[] = [
  { mark: swatch("accent"), text: "job that gets GPU time" },
  { mark: swatch("quiet", PALE), text: "job that gets none" },
  { mark: swatch("second"), text: "bid below its value (pale: the true value)" },
];

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs" | "description"> {
  readonly market: MarketAssigns;
}

interface Area extends Pick<Props, "market"> {
  readonly at: Point;
  readonly width: number;
  readonly height: number;
}

/** No job is worth more, so the scale never jumps. */
const CREDITS_MAX = 100;

export function BidsPicture({ market, ...frame }: Props): ReactNode {
  const draw = ({ isNarrow }: Canvas): ReactNode => (
    <>
      <Bids market={market} at={{ x: 1, y: 1 }} width={isNarrow ? 358 : 478} height={isNarrow ? 236 : 298} />
      <Surplus
        market={market}
        at={isNarrow ? { x: 1, y: 243 } : { x: 487, y: 1 }}
        width={isNarrow ? 358 : 232}
        height={isNarrow ? 196 : 298}
      />
    </>
  );
  const legend = passedOver(market.round?.bids ?? []) > 0 ? [...LEGEND, PASSED_OVER] : LEGEND;
  return (
    <Picture label="Bids and allocation" legend={legend} wide={{ width: 720, height: 300 }} {...frame}>
      {draw}
    </Picture>
  );
}

function Bids({ market: { round, rule, order, agents }, ...area }: Area): ReactNode {
  const shader = round?.shading?.agent ?? "";
  const words = ruleWords(round?.rule ?? rule ?? "");
  const isWasteful = round !== null && passedOver(round.bids) > 0;
  const text = round?.efficiency == null ? "" : `efficiency ${percentText(round.efficiency)}`;
  return (
    <Panel
      {...area}
      title={words.name}
      note={round ? `round ${round.number}` : undefined}
      verdict={{ text, tone: isWasteful ? "warning" : "neutral" }}
    >
      <Label at={{ x: 10, y: 34 }} anchor="start" size={area.width < 400 ? 11 : 12} tone="neutral">
        {words.what}
      </Label>
      {round && (
        <Columns
          round={round}
          shader={order.indexOf(shader)}
          shadePercent={agents[shader]?.shadePercent ?? 0}
          {...area}
        />
      )}
    </Panel>
  );
}

interface ColumnsProps extends Pick<Area, "width" | "height"> {
  readonly round: MarketRound;
  /** The index of the agent that bids below its values, or -1. */
  readonly shader: number;
  readonly shadePercent: number;
}

function Columns({ round, shader, shadePercent, width, height }: ColumnsProps): ReactNode {
  const { bids, supply, price } = round;
  const [left, right, top, bottom] = [34, width - 10, 54, height - 24];
  const step = (right - left) / Math.max(bids.length, supply, 1);
  const yOf = (credits: number): number => bottom - ((bottom - top) * credits) / CREDITS_MAX;
  const lowestWon = bids.findLast(({ won }) => won)?.credits ?? CREDITS_MAX;
  const columns = (
    tone: Tone,
    opacity: number,
    span: (bid: UnitBid) => readonly [number, number] | false,
  ): ReactNode => {
    const d = bids.map((bid, index) => {
      const [from, to] = span(bid) || [0, 0];
      return to > from
        ? `M${(left + index * step).toFixed(1)} ${yOf(from).toFixed(1)}V${yOf(to).toFixed(1)}h${(0.8 * step).toFixed(1)}V${yOf(from).toFixed(1)}z`
        : "";
    });
    return <path className="picture-arrow" data-tone={tone} opacity={opacity} d={d.join("")} />;
  };
  const [supplyX, skipped] = [left + supply * step, passedOver(round.bids)];
  return (
    <>
      {columns("accent", 1, ({ won, agent, credits }) => won && agent !== shader && [0, credits])}
      {columns("second", 1, ({ won, agent, credits }) => won && agent === shader && [0, credits])}
      {columns("second", PALE, ({ agent, credits, value }) => agent === shader && [credits, value])}
      {columns("bad", 1, ({ won, credits }) => !won && credits > lowestWon && [0, credits])}
      {columns("quiet", PALE, ({ won, credits }) => !won && credits <= lowestWon && [0, credits])}
      {[0, 50, CREDITS_MAX].map((credits) => (
        <Label key={credits} at={{ x: left - 4, y: yOf(credits) }} anchor="end" size={11} tone="quiet">
          {credits}
        </Label>
      ))}
      <Link from={{ x: supplyX, y: top + 40 }} to={{ x: supplyX, y: bottom }} tone="neutral" isDashed />
      <Label at={{ x: Math.min(supplyX, right - 60), y: top + 30 }} size={12} isBold>
        {`room for ${counted(supply, "job")}`}
      </Label>
      {price !== null && (
        <>
          <Link from={{ x: left, y: yOf(price) }} to={{ x: right, y: yOf(price) }} tone="neutral" />
          <Label at={{ x: right, y: yOf(price) - 10 }} anchor="end" size={12} isBold>
            {`all pay ${price}`}
          </Label>
        </>
      )}
      <Label
        at={{ x: right, y: top + 4 }}
        anchor="end"
        size={12}
        isBold
        tone={skipped > 0 ? "bad" : "second"}
      >
        {skipped > 0
          ? `${counted(skipped, "job")} passed over for less valuable ones`
          : round.shading
            ? `${round.shading.agent} bids ${shadePercent}% below its values`
            : ""}
      </Label>
      <Label at={{ x: (left + right) / 2, y: bottom + 12 }} size={11} tone="quiet">
        {`${counted(bids.length, "job")}, each as high as its ${round.revenue === 0 ? "value" : "bid"} in credits`}
      </Label>
    </>
  );
}

function Surplus({ market: { agents, order, round, total }, ...area }: Area): ReactNode {
  const { width, height } = area;
  const rows = order.flatMap((name) => agents[name] ?? []);
  const most = Math.max(1, ...rows.map(({ surplus }) => surplus ?? 0));
  const isLow = height < 250;
  const rowHeight = (isLow ? 102 : 168) / Math.max(1, rows.length);
  const lines = round?.shading && total ? shadingLines(total) : [];
  return (
    <Panel {...area} title="Surplus so far" verdict={{ text: "", tone: "neutral" }}>
      <Label
        at={isLow ? { x: width - 10, y: 15 } : { x: 10, y: 34 }}
        anchor={isLow ? "end" : "start"}
        size={12}
        tone="neutral"
      >
        value won minus credits paid
      </Label>
      {rows.map(({ name, surplus, shadePercent }, index) => {
        const tone = shadePercent > 0 ? "second" : "accent";
        return (
          <g key={name} transform={translate({ x: 10, y: (isLow ? 30 : 48) + (index + 0.5) * rowHeight })}>
            <Label
              at={{ x: 0, y: 0 }}
              anchor="start"
              size={12}
              isBold={shadePercent > 0}
              tone={shadePercent > 0 ? tone : undefined}
            >
              {name}
            </Label>
            <Box
              at={{ x: 60, y: -6 }}
              width={((width - 130) * (surplus ?? 0)) / most}
              height={12}
              radius={2}
              tone={tone}
              fill="solid"
            />
            {surplus === 0 && shadePercent === 0 && round?.rule === "pay_as_bid" && (
              <Label at={{ x: 60, y: 0 }} anchor="start" size={11} tone="quiet">
                pays its full value
              </Label>
            )}
            <Label at={{ x: width - 20, y: 0 }} anchor="end" size={12}>
              {surplus === null ? "down" : formatCount(surplus)}
            </Label>
          </g>
        );
      })}
      {lines.map(([text, tone], index) => (
        <Label
          key={text}
          at={{ x: 10, y: height - 14 - (2 - index) * (isLow ? 17 : 22) }}
          anchor="start"
          size={12}
          tone={tone}
          isBold={index === 2}
        >
          {text}
        </Label>
      ))}
    </Panel>
  );
}

function shadingLines({
  shader,
  rounds,
  surplus,
  truthfulSurplus,
}: RoundTotal): readonly (readonly [text: string, tone: Tone])[] {
  if (shader === null) return [];
  const gain = surplus - truthfulSurplus;
  const effect =
    gain === 0 ? "changed nothing" : `${gain > 0 ? "gained" : "cost"} it ${formatCount(Math.abs(gain))}`;
  return [
    [`${shader.agent} in ${counted(rounds, "round")}: ${formatCount(surplus)}`, "second"],
    [`with truthful bids: ${formatCount(truthfulSurplus)}`, "neutral"],
    [`Bidding less ${effect}`, gain > 0 ? "warning" : gain < 0 ? "good" : "neutral"],
  ];
}
