/** An exchange: how well it does, its order book beside the newest trades, and its traders. */
import type { ReactNode } from "react";
import type { PageProps } from "../../../../web/page.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { formatCount, formatNumber } from "../../../../web/widgets/format.ts";
import type { ExchangeAssigns, TradeRow } from "../view/market-assigns.ts";
import { percentText } from "./market-messages.ts";
import { OrderBook } from "./order-book.tsx";
import { TraderTable } from "./trader-table.tsx";
import "./exchange.css";

export interface ExchangeProps extends Pick<PageProps<"market">, "selection" | "select" | "act"> {
  readonly exchange: ExchangeAssigns;
}

interface ExchangePanelsProps extends ExchangeProps {
  /** The exchange's charts, shown beside the order book. */
  readonly children: ReactNode;
}

export function ExchangePanels({ children, ...props }: ExchangePanelsProps) {
  const { exchange, act } = props;
  const { pid, target } = exchange;
  return (
    <>
      <header className="market-head">
        <p>
          GPU hours trade continuously. New jobs arrive in {exchange.newJobsInS} s and change the traders'
          values.
        </p>
        <Button disabled={pid === null} onPress={() => act({ kind: "kill_process", target, reason: "kill" })}>
          Kill the exchange
        </Button>
      </header>
      <Standing exchange={exchange} />
      <div className="market-floor">
        <OrderBook exchange={exchange} />
        {children}
        <TraderTable {...props} />
        <Trades trades={exchange.trades} />
      </div>
    </>
  );
}

function Standing({ exchange }: Pick<ExchangeProps, "exchange">) {
  const { trades, competitivePrice, gainShare, unanswered, orderCount, tradeCount, pid } = exchange;
  const figures = [
    ["Last price", formatNumber(trades[0]?.price ?? null)],
    ["Equilibrium price", formatNumber(competitivePrice)],
    ["Efficiency", percentText(gainShare)],
    ["Unacknowledged orders", formatCount(unanswered)],
  ] as const;
  return (
    <div className="market-standing">
      <p>
        {pid === null ? "The exchange is down; its order book is on disk. " : ""}
        {`${formatCount(orderCount)} orders and ${formatCount(tradeCount)} trades so far.`}
      </p>
      <dl>
        {figures.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}

function Trades({ trades }: { readonly trades: readonly TradeRow[] }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="market-agents market-tape" aria-label="Recent trades" tabIndex={0}>
      <h3 className="chart-title">Last trades</h3>
      <table>
        <thead>
          <tr>
            <th scope="col">Time</th>
            <th scope="col">Seller, buyer</th>
            <th scope="col">Hours</th>
            <th scope="col">Price</th>
          </tr>
        </thead>
        <tbody>
          {trades.map(({ id, atUs, seller, buyer, units, price }) => (
            <tr key={id}>
              <td>{(atUs / 1_000_000).toFixed(1)} s</td>
              <td>
                {seller} → {buyer}
              </td>
              <td>{formatCount(units)}</td>
              <td className="market-got">{formatNumber(price)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
