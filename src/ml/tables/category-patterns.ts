/**
 * Regular expressions for the cells that mean a category, for exported models, which cannot call the reader. They are in RE2
 * syntax, must match a whole cell, and ignore letter case. Invariant: the reader has confirmed every text in them.
 */

import type { CategoryPattern } from "../learning/index.ts";
import { categoryKey, MISSING_WORDS } from "./cells.ts";
import type { TypedColumn } from "./column-types.ts";
import { categoryOf } from "./raw-values.ts";
import type { Category, Decimal } from "./values.ts";

/** What `trim` removes. In RE2, `\s` is only ASCII. */
const SPACE = String.raw`[\s\v\pZ\x{feff}]`;

const NOTHING = String.raw`[^\x00-\x{10ffff}]`;
/** RE2 refuses a large pattern, so longer texts are compared exactly. */
const LENGTH_MAX = 500;

/** The ways to wrap a text that `cleanCell` undoes. */
const WRAPPINGS: readonly { wrap(text: string): string; before: string; after: string }[] = [
  { wrap: (text) => text, before: "", after: "" },
  { wrap: (text) => `"${text}"`, before: `=?"${SPACE}*`, after: `${SPACE}*"` },
  { wrap: (text) => `'${text}`, before: "'", after: "" },
];

/** One for each of `categories`. */
export function patternsOf(typed: TypedColumn, categories: readonly Category[]): readonly CategoryPattern[] {
  const texts = new Map(categories.map((category) => [category, new Set<string>()]));
  for (const spelling of typed.column.spellings())
    for (const { wrap } of WRAPPINGS) texts.get(categoryOf(typed, wrap(spelling)))?.add(spelling);
  return [...texts].map(([category, spellings]) => {
    const candidates = [...spellings]
      .filter(({ length }) => length <= LENGTH_MAX)
      .flatMap((text) => (typeof category === "string" ? variantsOf(text) : text));
    const general =
      category === null
        ? [MISSING_WORDS, "none"]
        : typeof category === "number"
          ? [numberPattern(category, typed.decimal)]
          : [];
    const forms = WRAPPINGS.flatMap(({ wrap, before, after }) => {
      const isMeant = (text: string): boolean => categoryOf(typed, wrap(text)) === category;
      const options = new Set([...general, ...["", ...candidates].filter(isMeant).map(literal)]);
      return options.size === 0 ? [] : `${before}(?:${[...options].join("|")})${after}`;
    });
    const long = [...spellings].filter(({ length }) => length > LENGTH_MAX);
    return {
      pattern: `(?i)${SPACE}*(?:${forms.join("|") || NOTHING})${SPACE}*`,
      longTexts: long.flatMap((text) => [text, ` ${text}`, `${text} `]),
    };
  });
}

/** Other Unicode forms, with and without a final period. */
function variantsOf(text: string): readonly string[] {
  const key = categoryKey(text);
  return [text, key, `${key}.`, key.normalize("NFD")];
}

function literal(text: string): string {
  // Only ASCII is folded, to drop duplicates; the lower case of "İ" is two characters, which RE2 does not match with it.
  return text
    .replace(/[A-Z]/g, (letter) => letter.toLowerCase())
    .replace(/[\\^$.|?*+()[\]{}]/g, "\\$&")
    .replace(/\s+/g, `${SPACE}+`);
}

/** The usual spellings. A column keeps only its first few hundred, so those of the file are not enough. */
function numberPattern(value: number, decimal: Decimal): string {
  const [whole, fraction] = digitsOf(Math.abs(value));
  const [separator, thousands] = decimal === "point" ? ["\\.", "[, '’]"] : [",", "[. '’]"];
  const grouped = whole.replace(/\B(?=(\d{3})+$)/g, thousands);
  const decimals = fraction === "" ? `(?:${separator}0*)?` : `${separator}${fraction}0*`;
  return `${value < 0 ? "-" : "\\+?"}[$€£¥]?(?:0*${whole}|${grouped})${decimals}(?: ?[$€£¥%])?`;
}

/** The digits before and after the decimal separator, without an exponent. */
function digitsOf(value: number): readonly [whole: string, fraction: string] {
  const [mantissa = "", exponent = ""] = value.toExponential().split("e");
  const [digits, wholeLength] = [mantissa.replace(".", ""), Number(exponent) + 1];
  if (wholeLength <= 0) return ["0", "0".repeat(-wholeLength) + digits];
  return [digits.slice(0, wholeLength).padEnd(wholeLength, "0"), digits.slice(wholeLength)];
}
