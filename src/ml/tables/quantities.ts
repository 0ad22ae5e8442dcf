/** Reads numbers that carry a currency, a multiplier or a unit, such as `€95.5M` and `110.3 m2`. */

import { type Cell, isNumber, readCell } from "./cells.ts";

const CURRENCY = String.raw`(?:[A-Z]{0,2}\p{Sc}|USD|EUR|GBP|CHF|JPY|CNY|INR|CAD|AUD|BRL|SEK|NOK|DKK|PLN|Rs\.?)`;
const QUANTITY = new RegExp(
  String.raw`^([+\-−]?)(${CURRENCY}?)\s?([+\-−]?[.,]?\d(?:[\d.,'’\s]*\d)?)(\s?)((?:[\p{L}°℃℉%‰/"][\p{L}°²³^/.\s]{0,15}?[23]?)?)\s?(${CURRENCY}?)$`,
  "u",
);
const LENGTH_MAX = 48;
/** Multipliers that are no unit as well. */
const MULTIPLIER_WORD = /illion$|^(thousand|tsd|lakh|mio|mln|crore|bn|mrd)$/;

/** Each group holds units that convert to each other, with their sizes. The first holds the multipliers of a bare number. */
const UNITS: readonly ReadonlyMap<string, number>[] = [
  "=1 k=1e3 thousand=1e3 tsd=1e3 lakh=1e5 m=1e6 mn=1e6 mio=1e6 mln=1e6 million=1e6 cr=1e7 crore=1e7 b=1e9 bn=1e9 mrd=1e9 billion=1e9 t=1e12 trillion=1e12",
  "mm=1e-3 cm=1e-2 m=1 km=1e3 in=0.0254 ft=0.3048 mi=1609.344 mile=1609.344",
  "m2=1 sqm=1 ft2=0.09290304 sqft=0.09290304 ha=1e4 acre=4046.8564224 km2=1e6",
  "mg=1e-3 g=1 kg=1e3 t=1e6 oz=28.349523125 lb=453.59237 lbs=453.59237",
  "ml=1e-3 cl=1e-2 l=1 m3=1e3",
  "ms=1e-3 s=1 sec=1 second=1 min=60 minute=60 h=3600 hr=3600 hrs=3600 hour=3600 d=86400 day=86400 week=604800 month=2629800 yr=31557600 yrs=31557600 year=31557600",
  "b=1 byte=1 kb=1e3 mb=1e6 gb=1e9 tb=1e12 kib=1024 mib=1048576 gib=1073741824",
  "st=1 nd=1 rd=1 th=1",
  "w=1 kw=1e3",
  "wh=1 kwh=1e3 mwh=1e6",
  "hz=1 khz=1e3 mhz=1e6 ghz=1e9",
].map(
  (group) =>
    new Map(group.split(" ").map((entry) => [entry.replace(/=.*/, ""), Number(entry.replace(/.*=/, ""))])),
);

interface Quantity {
  readonly cell: Cell;
  /** In lower case and in the singular. */
  readonly suffix: string;
  /** `$5m` and `5M` are millions, but `5m` may be metres and `5 K` kelvins. */
  readonly isAmount: boolean;
}

export function splitQuantity(text: string): Quantity | undefined {
  const found = text.length > LENGTH_MAX ? null : QUANTITY.exec(text);
  if (found === null) return undefined;
  const [, sign = "", before, digits = "", space, written = "", after] = found;
  const cell = readCell(sign + digits);
  if (!isNumber(cell.kind)) return undefined;
  const suffix = written
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[\s.^]/g, "")
    .replace(/(?<=\p{L}{3})s$/u, "");
  const isAmount =
    before !== "" ||
    after !== "" ||
    (space === "" ? /^[kKMB]$/.test(written) : written === "k") ||
    MULTIPLIER_WORD.test(suffix);
  return { cell, suffix, isAmount };
}

function factorOf(suffix: string, unit: string): number | undefined {
  if (suffix === unit || suffix === "") return 1;
  const group = UNITS.find((sizes) => sizes.has(suffix) && sizes.has(unit));
  return group && (group.get(suffix) as number) / (group.get(unit) as number);
}

/** The number in `unit`, which is empty for amounts. Undefined for other text, or a unit that does not convert. */
export function readQuantity(text: string, unit: string): Cell | undefined {
  const quantity = splitQuantity(text);
  const factor = quantity && factorOf(quantity.suffix, unit);
  if (quantity === undefined || factor === undefined) return undefined;
  const { cell } = quantity;
  // 1.1 × 10⁶ is 1100000.0000000002 in binary.
  return factor === 1 ? cell : { kind: cell.kind, value: Number((cell.value * factor).toPrecision(15)) };
}

/** The unit that reads most of these texts, and among those the most frequent. Undefined if none is a quantity. */
export function unitOf(texts: readonly string[]): string | undefined {
  const counts = new Map<string, number>();
  let hasAmounts = false;
  for (const text of texts) {
    const quantity = splitQuantity(text);
    if (quantity === undefined) continue;
    hasAmounts ||= quantity.isAmount;
    counts.set(quantity.suffix, (counts.get(quantity.suffix) ?? 0) + 1);
  }
  const frequent = [...counts].sort((a, b) => b[1] - a[1] || (a[0] < b[0] ? -1 : 1));
  const readBy = (unit: string): number =>
    frequent.reduce((sum, [suffix, count]) => sum + (factorOf(suffix, unit) === undefined ? 0 : count), 0);
  const candidates = [...(hasAmounts ? [""] : []), ...frequent.slice(0, 3).map(([suffix]) => suffix)];
  return candidates.sort((a, b) => readBy(b) - readBy(a))[0];
}

export function isKnownUnit(unit: string): boolean {
  return UNITS.some((sizes) => sizes.has(unit));
}
