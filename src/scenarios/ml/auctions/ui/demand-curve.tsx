/**
 * Demand against supply: every unit that somebody wants as a column as high as the bid for it, the highest at the left. What is
 * won is filled, what is not has only its upper edge, so that a gap among the high ones is waste one can see. Where the
 * line of the supply cuts the curve, the price is made.
 */
import { useMemo } from "react";
import { ChartFigure } from "../../../../web/charts/chart-figure.tsx";
import type { XyData, XyRule, XySeries } from "../../../../web/charts/chart-types.ts";
import { ValueTable } from "../../../../web/charts/value-table.tsx";
import { XyChart } from "../../../../web/charts/xy-chart.tsx";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import { formatCount, formatNumber } from "../../../../web/widgets/format.ts";
import type { MarketRound, UnitBid } from "../view/market-assigns.ts";
import { bidBands } from "./market-messages.ts";

const TITLE = "Demand curve and allocation";
/** Bids end at round numbers, so that the scale does not jump. */
const SCALE_STEP = 20;
const HEIGHT = 238;

export interface DemandCurveProps {
  /** Null before one is over: the picture keeps its place. */
  readonly round: MarketRound | null;
  readonly order: readonly string[];
  /** The agent whose bids stand out; null: all alike. */
  readonly chosen: string | null;
}

export function DemandCurve({ round, order, chosen }: DemandCurveProps) {
  const data = useMemo(() => round && demandData(round, order, chosen), [round, order, chosen]);
  return (
    <ChartFigure
      title={TITLE}
      hint="One bar per unit demanded; its height is the bid. Filled bars won, outlined bars lost."
      table={round && <BidTable bids={round.bids} />}
    >
      {data === null ? (
        <div style={{ minHeight: HEIGHT }}>
          <EmptyState title="No bids yet" reason="A new round starts every second." />
        </div>
      ) : (
        <XyChart data={data} height={HEIGHT} />
      )}
    </ChartFigure>
  );
}

function demandData(
  { bids, supply, price }: MarketRound,
  order: readonly string[],
  chosen: string | null,
): XyData {
  const top = Math.max(SCALE_STEP, Math.ceil((bids[0]?.credits ?? 0) / SCALE_STEP) * SCALE_STEP);
  const rules: XyRule[] = [{ axis: "x", at: supply, label: `supply ${formatCount(supply)}`, dashed: false }];
  if (price !== null)
    rules.push({ axis: "y", at: price, label: `price ${formatNumber(price)}`, dashed: true });
  return {
    x: {
      title: `${formatCount(bids.length)} units demanded, highest bid first`,
      domain: [0, Math.max(bids.length, supply, 1)],
    },
    y: { title: "credits", domain: [0, top], ticks: [0, top / 2, top] },
    series: order.flatMap((name, agent): XySeries[] => {
      const style = {
        colour: `var(--series-${agent + 1})`,
        opacity: chosen === null || chosen === name ? 1 : 0.2,
      };
      return [
        { ...style, id: `${name} won`, kind: "area", points: columnsOf(bids, agent, true) },
        { ...style, id: `${name} lost`, kind: "line", widthPx: 2, points: columnsOf(bids, agent, false) },
      ];
    }),
    rules,
  };
}

/** The upper edges of one agent's columns, each followed by a gap. */
function columnsOf(bids: readonly UnitBid[], agent: number, won: boolean): XySeries["points"] {
  return bids.flatMap((bid, x) =>
    bid.agent === agent && bid.won === won
      ? [
          { x, y: bid.credits },
          { x: x + 1, y: bid.credits },
          { x: x + 1, y: null },
        ]
      : [],
  );
}

function BidTable({ bids }: { readonly bids: readonly UnitBid[] }) {
  const rows = bidBands(bids).map(({ from, to, wanted, won }) => [`${from} to ${to}`, `${wanted}`, `${won}`]);
  return (
    <ValueTable
      title={TITLE}
      height={HEIGHT}
      columns={["credits bid", "units demanded", "units won"]}
      rows={rows}
    />
  );
}
