/**
 * The latency and price tables of `multi-region` are parameters. Rows end at a line break or a semicolon, and slashes,
 * blanks or commas separate cells. `--set` splits at commas, so use slashes there:
 *
 * ```text
 * --set clientRegion=paris --set placement=paris_a/paris_b/tokyo_a
 * --set "latency=paris/paris/1.5;tokyo/tokyo/2;paris/tokyo/220"
 * --set "prices=paris/0.05/0.04/0.01/0.02;tokyo/0.06/0.05/0.01/0.09"
 * ```
 *
 * | parameter | content |
 * |---|---|
 * | `prices` | For each region: its name, a node per hour, an on-demand agent per hour, a GB between its zones, a GB to another region. The page writes prices as $, and its comparison adds regions in this table's order. |
 * | `latency` | For each pair of regions: the round trip, from 0.5 to 400 ms. A region with itself means between its zones. |
 * | `placement` | The zones of n1, n2 and so on; a shorter list repeats. A zone's name is its region's and up to four more characters. |
 *
 * In a plan, put a name with a hyphen in quotes.
 *
 * @format Region tables
 */

import { err, nearestName, ok, type Result } from "#beam/base/index.ts";
import { quoted } from "#beam/world/faults/tokens.ts";

/** Made-up examples, like the prices. */
export const DEFAULT_LATENCY =
  "virginia/virginia/2;ohio/ohio/2;oregon/oregon/2;ireland/ireland/2;virginia/ohio/12;virginia/oregon/66;" +
  "virginia/ireland/76;ohio/oregon/52;ohio/ireland/86;oregon/ireland/126";
export const DEFAULT_PRICES =
  "virginia/0.04/0.03/0.01/0.05;ohio/0.04/0.03/0.01/0.05;oregon/0.045/0.035/0.01/0.05;ireland/0.05/0.04/0.01/0.06";

export const LATENCY_COLUMNS = "region, region, round trip in ms";
export const PRICE_COLUMNS =
  "region, node per hour, on-demand agent per hour, GB between zones, GB to another region";

export const SAME_ZONE_ROUND_TRIP_MS = 0.5;
/** Raft's shortest election timeout is 500 ms. */
const ROUND_TRIP_MAX_MS = 400;
const PRICE_MAX = 1_000_000;
/**
 * Regions in the tables of `multi-region`.
 *
 * @limit Features
 */
const REGIONS_MAX = 12;
const TEXT_LENGTH_MAX = 5_000;

const NAME = /^[a-z][a-z0-9_-]{0,39}$/;
const DECIMAL = /^(\d+\.?\d*|\.\d+)$/;

export interface Prices {
  readonly nodeHour: number;
  readonly agentHour: number;
  readonly zoneGb: number;
  readonly regionGb: number;
}

export interface Tables {
  /** By region, in the order of the table. */
  readonly prices: ReadonlyMap<string, Prices>;
  /** Of a region with itself: between two of its zones. */
  readonly roundTripMs: (a: string, b: string) => number;
}

export function rowsOf(text: string): readonly (readonly string[])[] {
  return text
    .toLowerCase()
    .split(/[;\r\n]/)
    .map((row) => row.split(/[\s,/]+/).filter((cell) => cell !== ""))
    .filter((cells) => cells.length > 0);
}

/** The form in which a table is a parameter: without blanks, which reading a link removes. */
export function compact(text: string): string {
  return rowsOf(text)
    .map((cells) => cells.join("/"))
    .join(";");
}

/** Calls `take` for each row, until it or the shape of a row is refused. */
function readRows(
  [table, columns]: readonly [string, string],
  text: string,
  take: (cells: readonly string[]) => string | undefined,
): string | undefined {
  if (text.length > TEXT_LENGTH_MAX)
    return `${table}: the table is longer than ${TEXT_LENGTH_MAX} characters`;
  const count = columns.split(",").length;
  for (const [index, cells] of rowsOf(text).entries()) {
    const problem =
      cells.length === count ? take(cells) : `expected ${count} cells (${columns}), found ${cells.length}`;
    if (problem !== undefined) return `${table}, row ${index + 1} (${quoted(cells.join(" "))}): ${problem}`;
  }
  return undefined;
}

function whyNotNumber(cell: string, min: number, max: number): string | undefined {
  const isValid = DECIMAL.test(cell) && Number(cell) >= min && Number(cell) <= max;
  return isValid ? undefined : `${quoted(cell)} is not a number from ${min} to ${max}`;
}

export function whyUnknownRegion(region: string, prices: Tables["prices"]): string | undefined {
  if (prices.has(region)) return undefined;
  return `the price table has no region ${quoted(region)}; the nearest is ${nearestName(region, prices.keys())}`;
}

function readPrices(text: string): Result<Tables["prices"]> {
  const prices = new Map<string, Prices>();
  const problem = readRows(["prices", PRICE_COLUMNS], text, ([region = "", ...cells]) => {
    if (!NAME.test(region)) return "a region's name is a letter and up to 39 letters, digits, - and _";
    if (prices.has(region)) return `${region} has a row already`;
    if (prices.size === REGIONS_MAX) return `there can be at most ${REGIONS_MAX} regions`;
    const [nodeHour = 0, agentHour = 0, zoneGb = 0, regionGb = 0] = cells.map(Number);
    prices.set(region, { nodeHour, agentHour, zoneGb, regionGb });
    return cells.map((cell) => whyNotNumber(cell, 0, PRICE_MAX)).find(Boolean);
  });
  if (problem !== undefined) return err(problem);
  return prices.size === 0 ? err(`prices: the table needs a row (${PRICE_COLUMNS})`) : ok(prices);
}

function pairOf(a: string, b: string): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}

export function readTables(latencyText: string, pricesText: string): Result<Tables> {
  const prices = readPrices(pricesText);
  if (!prices.ok) return prices;
  const roundTrips = new Map<string, number>();
  const problem = readRows(["latency", LATENCY_COLUMNS], latencyText, ([a = "", b = "", ms = ""]) => {
    const earlier = roundTrips.get(pairOf(a, b));
    roundTrips.set(pairOf(a, b), Number(ms));
    return (
      whyUnknownRegion(a, prices.value) ??
      whyUnknownRegion(b, prices.value) ??
      whyNotNumber(ms, SAME_ZONE_ROUND_TRIP_MS, ROUND_TRIP_MAX_MS) ??
      (earlier === undefined || earlier === Number(ms)
        ? undefined
        : `an earlier row gives this pair ${earlier} ms`)
    );
  });
  if (problem !== undefined) return err(problem);
  const regions = [...prices.value.keys()];
  const missing = regions
    .flatMap((a) => regions.map((b) => pairOf(a, b)))
    .find((pair) => !roundTrips.has(pair));
  if (missing !== undefined)
    return err(`latency: the table needs a row for "${missing}" (${LATENCY_COLUMNS})`);
  return ok({ prices: prices.value, roundTripMs: (a, b) => roundTrips.get(pairOf(a, b)) ?? 0 });
}
