/**
 * **Identifiers** are told from counts and prices by a column's name and by how rarely its values repeat. The
 * preprocessing leaves out `customer_id`, `uuid`, `Invoice No.` and row numbers under any name, also when they are
 * shuffled or have a few repeats. An id that many rows share, such as `store_id`, is a category.
 *
 * @format Preprocessing
 */

import type { Column } from "./column.ts";

const ID_WORD = /^(ids?|uu?id|guid|identifier|pk|idx|rowid|rownames?|unnamed)$/;
/** These also name measurements, as in `heat index`, so they count only at the end and with hardly any repeats. */
const WEAK_WORD =
  /^(cust|customer|client|user|emp|employee|acct|account|order|invoice|product|item|serial|row)?(index|key|no|nr|nbr|num|code|ref)$|^(row|serial|sku)$|(number|nummer|id)$/;
const ENDS_LIKE_ID =
  /(paid|valid|acid|liquid|fluid|solid|humid|lipid|hybrid|rapid|(?<!phot|vide|prom|rep)oid)$|^(max|min|high|low|last|best|opening|winning)?(bid|aid|grid|mid|kid|lid)$|^covid$/;
const MEASUREMENT =
  /^(year|yr|month|week|day|hour|minute|second|time|age|price|cost|amount|count|total|quantity|qty|size|score|rank|weight|height|length|temperature|heat|uv|mass|reynolds|paid|x|y|t)s?$/;

const DISTINCT_MIN = 8;
/** Without a telling name, fewer rows can be all different by chance. */
const UNNAMED_ROWS_MIN = 30;
const FEW_REPEATS_SHARE = 0.9;

/** `customerID2` is `customer`, `id`, and `Order #` is `order`, `no`. */
export function wordsOf(name: string): readonly string[] {
  return name
    .replace(/#$/, " no")
    .replace(/(\p{Ll})(\p{Lu})|(\p{Lu})(\p{Lu}\p{Ll}{2})/gu, "$1$3 $2$4")
    .toLowerCase()
    .split(/\P{L}+/u)
    .filter((word) => word !== "");
}

/** As `patient_id`, `userID` and `storeid` do, and `paid` does not. */
export function namesIdentifier(name: string): boolean {
  const words = wordsOf(name);
  const last = words.at(-1) ?? "";
  return hasIdWord(words) || (last.endsWith("id") && !ENDS_LIKE_ID.test(last));
}

function hasIdWord(words: readonly string[]): boolean {
  const isMeasurement = words.some((word) => MEASUREMENT.test(word));
  return (
    ID_WORD.test(words.at(-1) ?? "") ||
    ((ID_WORD.test(words[0] ?? "") || words.includes("id")) && !isMeasurement)
  );
}

/** An `identifier` names a row; a `code`, such as a shop's id, names a group of rows and is a category. */
export function roleOf(
  column: Column,
  numberAt: (row: number) => number,
  hasHeader: boolean,
): "identifier" | "code" | undefined {
  const words = wordsOf(column.name);
  const last = words.at(-1) ?? "";
  const isMeasurement = words.some((word) => MEASUREMENT.test(word));
  const isNamed = hasIdWord(words);
  const range = wholeRangeOf(column.length, numberAt);
  if (range === undefined) return undefined;
  const { present, span, increases } = range;
  // pandas writes its index first, and without a name.
  const isIndex = column.name === "column_1" && (hasHeader || increases);
  const isWeaklyNamed = isIndex || (WEAK_WORD.test(last) && !ENDS_LIKE_ID.test(last) && !isMeasurement);
  // Row numbers fill their range, also after shuffling or sampling. Counts that fill their range repeat.
  const mayBeRowNumbers = !isMeasurement && span >= FEW_REPEATS_SHARE * present && span <= 2 * present;
  if (!isNamed && !isWeaklyNamed && !mayBeRowNumbers) return undefined;
  const distinct = distinctCount(column.length, numberAt);
  if (isNamed) return distinct >= DISTINCT_MIN && 2 * distinct >= present ? "identifier" : "code";
  if (distinct < DISTINCT_MIN || distinct < FEW_REPEATS_SHARE * present) return undefined;
  if (isWeaklyNamed) return "identifier";
  const isUnlikely = present >= UNNAMED_ROWS_MIN && distinct >= 0.97 * present;
  return isUnlikely || (distinct === span && range.lowest <= 1) ? "identifier" : undefined;
}

/** Undefined if a value is not whole. */
function wholeRangeOf(length: number, numberAt: (row: number) => number) {
  let [present, lowest, highest] = [0, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  let increases = true;
  for (let row = 0; row < length; row++) {
    const value = numberAt(row);
    if (Number.isNaN(value)) continue;
    if (!Number.isInteger(value)) return undefined;
    present++;
    increases &&= value > highest;
    lowest = Math.min(lowest, value);
    highest = Math.max(highest, value);
  }
  return { present, lowest, increases, span: highest - lowest + 1 };
}

function distinctCount(length: number, numberAt: (row: number) => number): number {
  const sorted = new Float64Array(length).map((_, row) => numberAt(row)).sort();
  return sorted.reduce(
    (count, value, i) => count + Number(!Number.isNaN(value) && value !== sorted[i - 1]),
    0,
  );
}
