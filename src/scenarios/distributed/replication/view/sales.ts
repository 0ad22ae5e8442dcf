/** The view of one stock sold by several protocols, for the consensus page. */

import type { Run } from "../../../../analysis/run/run.ts";
import type { Sample } from "../../../../analysis/run/samples.ts";
import { scenarioSeries, shownSamples, timeOf } from "../../../../host/views/scenario-series.ts";
import { readSales } from "../readings/box-offices.ts";
import type { SaleRow, SalesAssigns } from "./sales-assigns.ts";

type Curves = Pick<SalesAssigns, "timeS" | "series">;

const US_PER_MS = 1_000;

/** Null in a run in which nothing is sold. */
export function createSales(): (run: Run) => SalesAssigns | null {
  let sampled: Sample | undefined;
  let curves: Curves = { timeS: [], series: {} };
  return (run) => {
    const { nodes } = run.world;
    const sales = readSales(nodes);
    if (sales.length === 0) return null;
    if (run.samples.at(-1) !== sampled) {
      sampled = run.samples.at(-1);
      const shown = shownSamples(run.samples);
      curves = { timeS: timeOf(shown), series: scenarioSeries(run, shown) };
    }
    return {
      stock: sales[0]?.stock ?? 0,
      order: sales.map(({ protocol }) => protocol),
      protocols: Object.fromEntries(sales.map((sale) => [sale.protocol, rowOf(sale)])),
      offices: nodes.map(({ name }) => name),
      ...curves,
    };
  };
}

export function rowOf(sale: ReturnType<typeof readSales>[number]): SaleRow {
  const { protocol, stock, left, medianWaitUs, sent, known } = sale;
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
