/** What each protocol has made of the same stock and the same buyers. */

import type { World } from "#beam/world/world.ts";
import { readSales, type SaleReading } from "../readings/box-offices.ts";
import type { LastSeatsParameters } from "../scenarios/last-seats.ts";
import type { SaleRow, SalesAssigns } from "./sales-assigns.ts";

const US_PER_MS = 1_000;

/** Null in a run without box offices. */
export function salesOf({ nodes, scenario, parameters }: World): SalesAssigns | null {
  if (scenario.id !== "last-seats") return null;
  const stock = Number((parameters as LastSeatsParameters).seats);
  return {
    stock,
    protocols: Object.fromEntries(readSales(nodes).map((sale) => [sale.protocol, rowOf(sale, stock)])),
    offices: nodes.map(({ name }) => name),
  };
}

function rowOf(sale: SaleReading, stock: number): SaleRow {
  const { protocol, left, medianWaitUs, sent, known } = sale;
  const sold = sale.sold + sale.late;
  return {
    protocol,
    sold,
    tooMany: Math.max(0, sold - stock),
    left,
    waitedMs: medianWaitUs === null ? null : medianWaitUs / US_PER_MS,
    messagesPerSale: sold === 0 ? null : sent / sold,
    known,
  };
}
