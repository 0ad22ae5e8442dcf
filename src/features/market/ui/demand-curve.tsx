/**
 * Demand against supply: every unit that somebody wants as a column as high as the bid for it, the highest at the left. What is
 * won is filled, what is not has only its upper edge, so that a gap among the high ones is waste one can see. Where the
 * line of the supply cuts the curve, the price is made.
 */
import { useMemo, useState } from "react";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { formatCount, formatNumber } from "../../../web/widgets/format.ts";
import type { MarketRound, UnitBid } from "../view/market-assigns.ts";
import { bidBands } from "./market-words.ts";

const TITLE = "What was bid, and who got it";
/** Bids end at round numbers, so that the scale does not jump. */
const SCALE_STEP = 20;

export interface DemandCurveProps {
  /** Null before one is over: the picture keeps its place. */
  readonly round: MarketRound | null;
  readonly order: readonly string[];
  /** The agent whose bids stand out; null: all alike. */
  readonly chosen: string | null;
}

export function DemandCurve({ round, order, chosen }: DemandCurveProps) {
  const [isTable, setIsTable] = useState(false);
  return (
    <figure className="chart market-bids" aria-label={TITLE}>
      <figcaption className="chart-head">
        <h3 className="chart-title">{TITLE}</h3>
        {round === null ? null : (
          <span className="chart-twin">
            <Button onPress={() => setIsTable(!isTable)}>
              {isTable ? "Show as chart" : "Show as table"}
              <span className="visually-hidden">: {TITLE}</span>
            </Button>
          </span>
        )}
        <span className="chart-hint">
          One column for each unit wanted, as high as the credits bid for it. Filled: won. Only an edge: not.
        </span>
      </figcaption>
      {round === null ? (
        <div className="market-curve-to-come">
          <EmptyState title="No bids yet" reason="A round begins with every second and takes a part of it." />
        </div>
      ) : isTable ? (
        <BidTable bids={round.bids} />
      ) : (
        <Curve {...{ round, order, chosen }} />
      )}
    </figure>
  );
}

function Curve({ round, order, chosen }: DemandCurveProps & { readonly round: MarketRound }) {
  const { bids, supply, price } = round;
  const top = Math.max(SCALE_STEP, Math.ceil((bids[0]?.credits ?? 0) / SCALE_STEP) * SCALE_STEP);
  const width = Math.max(bids.length, supply, 1);
  const paths = useMemo(() => order.map((_, agent) => pathsOf(bids, agent, top)), [bids, order, top]);
  const supplyAt = `${(100 * supply) / width}%`;
  return (
    <div className="market-curve">
      <span className="market-scale" aria-hidden="true">
        <span>{formatNumber(top)}</span>
        <span>0</span>
      </span>
      <div className="market-plot">
        <svg viewBox={`0 0 ${width} ${top}`} preserveAspectRatio="none" aria-hidden="true">
          {paths.map(({ won, lost }, agent) => {
            const name = order[agent] ?? "";
            const colour = `var(--series-${agent + 1})`;
            return (
              <g key={name} data-dim={chosen !== null && chosen !== name}>
                <path d={won} fill={colour} />
                <path d={lost} stroke={colour} className="market-lost" />
              </g>
            );
          })}
          <path className="market-supply" d={`M${supply} 0V${top}`} />
          {price === null ? null : <path className="market-price" d={`M0 ${top - price}H${width}`} />}
        </svg>
        <span className="market-supply-label" data-left={supply > 0.7 * width} style={{ left: supplyAt }}>
          supply {formatCount(supply)}
        </span>
        {price === null ? null : (
          <span className="market-price-label" style={{ bottom: `${(100 * price) / top}%` }}>
            price {formatNumber(price)}
          </span>
        )}
      </div>
      <span className="market-axis" aria-hidden="true">
        <span>highest bid</span>
        <span>{formatCount(bids.length)} units wanted</span>
      </span>
    </div>
  );
}

/** Columns of one agent: whole ones where it won, upper edges where it did not. */
function pathsOf(bids: readonly UnitBid[], agent: number, top: number) {
  let won = "";
  let lost = "";
  for (const [x, bid] of bids.entries()) {
    if (bid.agent !== agent) continue;
    const y = top - bid.credits;
    if (bid.won) won += `M${x} ${y}h1V${top}h-1z`;
    else lost += `M${x} ${y}h1`;
  }
  return { won, lost };
}

function BidTable({ bids }: { readonly bids: readonly UnitBid[] }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="chart-table" aria-label={`${TITLE}, as a table`} tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th scope="col">credits bid</th>
            <th scope="col">units wanted</th>
            <th scope="col">units won</th>
          </tr>
        </thead>
        <tbody>
          {bidBands(bids).map(({ from, to, wanted, won }) => (
            <tr key={from}>
              <th scope="row">{`${from} to ${to}`}</th>
              <td>{wanted}</td>
              <td>{won}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
