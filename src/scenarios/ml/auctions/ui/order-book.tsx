/**
 * The order book as a price ladder: one row per price, highest at the top, with asks on the right and bids on the left as bars
 * scaled by quantity. The spread stays in the middle. The equilibrium price, which no trader knows, is marked; it lies
 * within the spread once the market has found it.
 */
import type { ReactNode } from "react";
import { formatCount, formatNumber } from "../../../../web/widgets/format.ts";
import type { ExchangeAssigns, PriceLevel } from "../view/market-assigns.ts";

/** Prices shown on each side, the best ones. */
const LEVELS = 7;

interface Rung extends PriceLevel {
  readonly side: "bid" | "ask";
}

export function OrderBook({ exchange }: { readonly exchange: ExchangeAssigns }) {
  const { competitivePrice } = exchange;
  const asks = exchange.asks.slice(0, LEVELS).map((level): Rung => ({ ...level, side: "ask" }));
  const bids = exchange.bids.slice(0, LEVELS).map((level): Rung => ({ ...level, side: "bid" }));
  const most = Math.max(1, ...[...asks, ...bids].map(({ units }) => units));
  const marked = markedRung(asks, bids, competitivePrice);
  const mark =
    competitivePrice === null ? null : (
      <span className="market-true">equilibrium {formatNumber(competitivePrice)}</span>
    );
  const row = (rung: Rung) => (
    <LadderRow key={rung.price} rung={rung} most={most}>
      {rung === marked ? mark : null}
    </LadderRow>
  );
  const [bid, ask] = [bids[0]?.price, asks[0]?.price];
  return (
    <figure className="chart market-book" aria-label="Order book">
      <figcaption className="chart-head">
        <h3 className="chart-title">Order book</h3>
        <span className="chart-hint">
          Bids on the left and asks on the right, in hours. The best prices, in the middle, trade first.
          Supply meets demand at the equilibrium price, which no trader knows.
        </span>
      </figcaption>
      <table>
        <thead>
          <tr>
            <th scope="col">Bids</th>
            <th scope="col">Price</th>
            <th scope="col">Asks</th>
          </tr>
        </thead>
        <tbody>
          <Blank rows={LEVELS - asks.length} />
          {[...asks].reverse().map(row)}
          <tr className="market-spread">
            <td colSpan={3}>
              {bid === undefined || ask === undefined
                ? "one side is empty"
                : `spread ${formatNumber(ask - bid)}`}
              {marked === null ? mark : null}
            </td>
          </tr>
          {bids.map(row)}
          <Blank rows={LEVELS - bids.length} />
        </tbody>
      </table>
    </figure>
  );
}

interface LadderRowProps {
  readonly rung: Rung;
  readonly most: number;
  readonly children: ReactNode;
}

function LadderRow({ rung: { side, price, units }, most, children }: LadderRowProps) {
  const bar = (
    <span className={`market-bar market-${side}`} style={{ width: `${(100 * units) / most}%` }}>
      {formatCount(units)}
    </span>
  );
  return (
    <tr>
      <td>{side === "bid" ? bar : children}</td>
      <th scope="row">{formatNumber(price)}</th>
      <td>{side === "ask" ? bar : children}</td>
    </tr>
  );
}

/** Padding that keeps the spread in place while a side has fewer price levels than rows. */
function Blank({ rows }: { readonly rows: number }) {
  return <tr style={{ height: `calc(${rows} * var(--rung))` }} />;
}

/** The ask, or else the bid, next to which the price is marked; null if it lies within the spread. */
function markedRung(asks: readonly Rung[], bids: readonly Rung[], price: number | null): Rung | null {
  if (price === null) return null;
  return (
    asks.findLast((level) => level.price <= price) ?? bids.findLast((level) => level.price >= price) ?? null
  );
}
