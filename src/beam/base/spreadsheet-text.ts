/** Keeps text that is copied or exported for a spreadsheet from being evaluated as a formula. */

/** A leading quote counts too: spreadsheets remove it from pasted text and then evaluate the rest. */
const FORMULA_START = /^[\s\p{Cf}]*[=+\-@"＝＋－＠]/u;
const NUMBER = /^-\d+(?:\.\d+)?(?:e[+-]?\d+)?$/;

/** Prefixes an apostrophe where needed. Negative numbers stay numbers. */
export function spreadsheetText(cell: string): string {
  return FORMULA_START.test(cell) && !NUMBER.test(cell) ? `'${cell}` : cell;
}

/** Rows as tab-separated text for the clipboard. */
export function tabSeparated(rows: readonly (readonly string[])[]): string {
  const cell = (text: string): string => spreadsheetText(text.replace(/[\t-\r\u0085\u2028\u2029]/g, " "));
  return rows.map((row) => row.map(cell).join("\t")).join("\n");
}
