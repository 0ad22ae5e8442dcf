/** Reads the price metrics for observers. */

import type { Node } from "#beam/kernel/index.ts";
import { PRICE_FIGURES, type PriceFigures } from "../model/price-figures.ts";

/** By build; empty before the first read. */
export function readPriceFigures(nodes: readonly Node[]): ReadonlyMap<string, PriceFigures> {
  const rows = nodes.flatMap((node) => Array.from(node.tables.get(PRICE_FIGURES)?.rows ?? []));
  return new Map(rows.map(([build, row]) => [String(build), row as unknown as PriceFigures]));
}
