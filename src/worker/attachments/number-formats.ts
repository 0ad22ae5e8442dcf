/** The number formats of a workbook: what kind of value each one shows, and that value as text for the table reader. */

/** `percentSign` shows the sign without multiplying by 100. `seconds` is a format such as `ss.00`, and `elapsedSeconds` is `[ss]`. */
export type FormatKind =
  | "number"
  | "percent"
  | "percentSign"
  | "date"
  | "dateTime"
  | "time"
  | "duration"
  | "seconds"
  | "elapsedSeconds";

/** The formats that a workbook names by number only. From 27 on they depend on the language, and some are dates in one and times in another. */
const BUILT_IN: readonly (readonly [FormatKind, from: number, to: number])[] = [
  ["percent", 9, 10],
  ["date", 14, 17],
  ["time", 18, 21],
  ["dateTime", 22, 22],
  ["dateTime", 27, 36],
  ["time", 45, 45],
  ["duration", 46, 46],
  ["time", 47, 47],
  ["dateTime", 50, 58],
  ["percent", 67, 68],
  ["duration", 79, 79],
  ["dateTime", 71, 81],
];

/** Quoted text, an escaped character, padding, a fill, or a colour, condition, language or elapsed time in brackets. */
const NOT_A_CODE = /"[^"]*"?|[\\_*].|\[[^\]]*\]/gs;
const ELAPSED = /^\[(h+|m+|s+)\]$/i;

export const SECOND_MS = 1_000;
export const DAY_MS = 86_400_000;
/** The serial number of 1970-01-01 in each date system. */
const [UNIX_DAY, UNIX_DAY_1904] = [25_569, 24_107];
/** Excel counts a 29 February 1900, so the days before it are one off. */
export const FALSE_LEAP_DAY = 60;
/** The day after 9999-12-31. */
const SERIAL_END = 2_958_466;

export function builtInKind(id: number): FormatKind {
  return BUILT_IN.find(([, from, to]) => id >= from && id <= to)?.[0] ?? "number";
}

/**
 * All sections of a format count, so that the cells of a column have one scale whatever their sign or size. It only classifies
 * formats: the library numfmt would add 19 kB to each of the reader's three copies.
 */
export function formatKind(format: string): FormatKind {
  const literals = format.match(NOT_A_CODE) ?? [];
  if (literals.some((part) => /^\[s+\]$/i.test(part))) return "elapsedSeconds";
  if (literals.some((part) => ELAPSED.test(part))) return "duration";
  const codes = format.replace(NOT_A_CODE, "").toLowerCase();
  // The zeros after seconds are their fraction.
  const sections = codes.replace(/s[.,]0+/g, "s").split(";");
  const calendar = sections.filter((section) => !/[0#?]|general|standard/.test(section)).join();
  const hasTime = /[hs]|am\/pm|a\/p/.test(calendar);
  if (/[dy]|mmm|aaa/.test(calendar) || (!hasTime && /[me]/.test(calendar)))
    return hasTime ? "dateTime" : "date";
  if (hasTime) return /[hm]|a\/p/.test(calendar) ? "time" : "seconds";
  if (codes.includes("%")) return "percent";
  return literals.some((part) => /^(\\%|"\s*%\s*")$/.test(part)) ? "percentSign" : "number";
}

/** Dates and times are written as ISO 8601, rounded to a multiple of `stepMs`. */
export function numberText(value: number, kind: FormatKind, is1904: boolean, stepMs: number): string {
  // 0.07 × 100 is 7.000000000000001 in binary.
  if (kind === "percent") return `${Number((100 * value).toPrecision(15))}%`;
  if (kind === "percentSign") return `${value}%`;
  if (kind === "number" || Math.abs(value) >= SERIAL_END) return String(value);
  const ms = Math.round(value * (DAY_MS / stepMs)) * stepMs;
  if (kind === "seconds" || kind === "elapsedSeconds") return String(ms / SECOND_MS);
  const days = Math.floor(ms / DAY_MS);
  const isEarly = days >= 0 && days < FALSE_LEAP_DAY && !is1904;
  // A format such as `d:hh:mm` counts days, and does not mean January 1900.
  if (kind === "duration" || days === 0 || (kind === "dateTime" && isEarly)) return clockText(ms);
  const time = ms - days * DAY_MS;
  if (kind === "time") return clockText(time);
  const unixDay = days + Number(isEarly) - (is1904 ? UNIX_DAY_1904 : UNIX_DAY);
  const [date = ""] = new Date(unixDay * DAY_MS).toISOString().split("T");
  return kind === "date" || time === 0 ? date : `${date} ${clockText(time)}`;
}

function clockText(ms: number): string {
  const size = Math.floor(Math.abs(ms) / SECOND_MS);
  const fraction = String((Math.abs(ms) % SECOND_MS) / SECOND_MS).slice(1);
  const parts = [Math.floor(size / 3_600), Math.floor(size / 60) % 60, size % 60];
  return (ms < 0 ? "-" : "") + parts.map((part) => String(part).padStart(2, "0")).join(":") + fraction;
}
