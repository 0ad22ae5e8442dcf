/** Compares the protocols: seats sold, buyers refused, cost, and each replica's count. */

import { defineTable, flagCell, formatCell, type PanelList } from "#dashboard/parts/panel-types.ts";
import { formatCount, formatNumber } from "#dashboard/parts/widgets/format.ts";
import type { SaleRow, SalesAssigns } from "../view/sales-assigns.ts";

const WORDS: Readonly<Record<string, readonly [name: string, how: string]>> = {
  two_phase_commit: ["Two-phase commit", "Sells only if every replica votes yes."],
  paxos: ["Paxos", "Two rounds with a majority. Any replica can propose."],
  raft_log: ["Raft", "The leader replicates each sale to a majority."],
  merged_counters: ["Merged counters (CRDT)", "Sells locally and merges the counts by gossip."],
  last_write_wins: ["Last write wins", "Sells locally; the count with the newest timestamp wins."],
};

export function declareSales({ stock, protocols, offices }: SalesAssigns): PanelList {
  const rows = Object.keys(WORDS).flatMap((id) => protocols[id] ?? []);
  const byProtocol = { rows, id: (row: SaleRow) => row.protocol, empty: "No customer has come yet." };
  const nameOf = ({ protocol }: SaleRow): string => WORDS[protocol]?.[0] ?? protocol;
  const counts = offices.map((office, index) => [office, (row: SaleRow) => row.known[index] ?? null]);
  return [
    {
      title: "Sales",
      hint: `${formatCount(stock)} seats, ${offices.length} box offices. Every protocol gets the same customers.`,
      table: defineTable({
        ...byProtocol,
        columns: {
          Protocol: nameOf,
          Sold: (row) => row.sold,
          Oversold: ({ tooMany }) => flagCell(tooMany, tooMany > 0),
          "Timed out": ({ left }) => flagCell(left, left > 0),
          // A wait below a millisecond is imperceptible.
          "Median latency": (row) =>
            formatCell(row.waitedMs, (ms) => (ms < 1 ? "none" : formatNumber(ms, "ms"))),
          "Messages per seat": (row) => formatCell(row.messagesPerSale, formatNumber),
        },
      }),
    },
    [
      {
        title: "Count on each replica",
        table: defineTable({ ...byProtocol, columns: { Protocol: nameOf, ...Object.fromEntries(counts) } }),
      },
      { title: "How each protocol sells", facts: { rows: Object.values(WORDS) } },
    ],
  ];
}
