/**
 * Compares the protocols: units sold, buyers refused, cost, and each replica's count. The bars share one scale; anything beyond
 * the stock is oversold.
 */

import { formatCount, formatNumber } from "../../../../web/widgets/format.ts";
import type { SaleRow, SalesAssigns } from "../view/sales-assigns.ts";
import "./sales.css";

const WORDS: Readonly<Record<string, readonly [name: string, how: string]>> = {
  two_phase_commit: ["Two-phase commit", "Sells only if every replica votes yes."],
  paxos: ["Paxos", "Two rounds with a majority. Any replica can propose."],
  raft_log: ["Raft", "The leader replicates each sale to a majority."],
  merged_counters: ["Merged counters (CRDT)", "Sells locally and merges the counts by gossip."],
  last_write_wins: ["Last write wins", "Sells locally; the count with the newest timestamp wins."],
};

export function Sales({ sales }: { readonly sales: SalesAssigns }) {
  const { stock, protocols, offices } = sales;
  const rows = Object.keys(WORDS).flatMap((id) => protocols[id] ?? []);
  const scale = Math.max(stock, ...rows.map(({ sold }) => sold));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="part-page sales" aria-label="Protocols" tabIndex={0}>
      <p className="sales-what">
        {formatCount(stock)} seats, {offices.length} box offices. Every protocol gets the same customers.
      </p>
      <ul className="card sales-rows">
        {rows.map((row) => (
          <Sale key={row.protocol} row={row} offices={offices} stock={stock} scale={scale} />
        ))}
      </ul>
    </section>
  );
}

interface SaleProps extends Pick<SalesAssigns, "offices" | "stock"> {
  readonly row: SaleRow;
  readonly scale: number;
}

function Sale({ row, offices, stock, scale }: SaleProps) {
  const [name, how] = WORDS[row.protocol] ?? [row.protocol, ""];
  const { sold, tooMany, left, waitedMs, messagesPerSale, known } = row;
  const percent = (seats: number) => `${(100 * seats) / scale}%`;
  return (
    <li>
      <div className="sales-name">
        <h3>{name}</h3>
        <p>{how}</p>
      </div>
      <div className="sales-hall" aria-hidden="true">
        <span className="sales-sold" style={{ width: percent(sold - tooMany) }} />
        <span className="sales-twice" style={{ width: percent(tooMany) }} />
        <span className="sales-full" style={{ left: percent(stock) }} />
      </div>
      <dl className="sales-facts">
        <Fact name="sold" value={formatCount(sold)} />
        <Fact name="oversold" value={formatCount(tooMany)} isAlarming={tooMany > 0} />
        <Fact name="timed out" value={formatCount(left)} isAlarming={left > 0} />
        <Fact name="median latency" value={waitText(waitedMs)} />
        <Fact
          name="messages per seat"
          value={messagesPerSale === null ? "–" : formatNumber(messagesPerSale)}
        />
      </dl>
      <p className="sales-known" data-agree={new Set(known.filter((sum) => sum !== null)).size <= 1}>
        <span>Count on each replica</span>
        {offices.map((office, i) => (
          <span key={office}>
            {office} <b>{formatCount(known[i] ?? null)}</b>
          </span>
        ))}
      </p>
    </li>
  );
}

/** A wait below a millisecond is imperceptible, so it is shown as none. */
function waitText(waitedMs: number | null): string {
  if (waitedMs === null) return "–";
  return waitedMs < 1 ? "none" : formatNumber(waitedMs, "ms");
}

interface FactProps {
  readonly name: string;
  readonly value: string;
  readonly isAlarming?: boolean;
}

function Fact({ name, value, isAlarming = false }: FactProps) {
  return (
    <div data-alarming={isAlarming}>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  );
}
