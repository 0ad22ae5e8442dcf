// The row of a goal that limits a time.
import { medianOf } from "../../commands/measuring/statistics.ts";

/**
 * @param {string} name
 * @param {readonly number[]} timesMs
 * @param {number} maxMs
 * @returns {import("./main.mjs").Row}
 */
export function timeRow(name, timesMs, maxMs) {
  const ms = medianOf(timesMs);
  return { table: "Goals", name, cells: [`≤ ${maxMs} ms`, `${Math.round(ms)} ms`], holds: ms <= maxMs };
}
