/** The number formats of a workbook: what kind of value each one shows, and that value as text for the table reader. */

/** `percentSign` shows the sign without multiplying by 100. */
export type FormatKind = "number" | "percent" | "percentSign" | "date" | "dateTime" | "time" | "duration";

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

const DAY_SECONDS = 86_400;
/** The serial number of 1970-01-01 in each date system. */
const [UNIX_DAY, UNIX_DAY_1904] = [25_569, 24_107];
/** Excel counts a 29 February 1900, so the days before it are one off. */
const FALSE_LEAP_DAY = 60;
/** The day after 9999-12-31. */
const SERIAL_END = 2_958_466;

export function builtInKind(id: number): FormatKind {
  return BUILT_IN.find(([, from, to]) => id >= from && id <= to)?.[0] ?? "number";
}

/** All sections of a format count, so that the cells of a column have one scale whatever their sign or size. */
export function formatKind(format: string): FormatKind {
  const literals = format.match(NOT_A_CODE) ?? [];
  if (literals.some((part) => ELAPSED.test(part))) return "duration";
  const codes = format.replace(NOT_A_CODE, "").toLowerCase();
  // The zeros after seconds are their fraction.
  const sections = codes.replace(/s[.,]0+/g, "s").split(";");
  const calendar = sections.filter((section) => !/[0#?]|general|standard/.test(section)).join();
  const hasTime = /[hs]|am\/pm|a\/p/.test(calendar);
  if (/[dy]|mmm|aaa/.test(calendar) || (!hasTime && /[me]/.test(calendar)))
    return hasTime ? "dateTime" : "date";
  if (hasTime) return "time";
  if (codes.includes("%")) return "percent";
  return literals.some((part) => /^(\\%|"\s*%\s*")$/.test(part)) ? "percentSign" : "number";
}

/** Dates and times are written as ISO 8601, to the second. */
export function numberText(value: number, kind: FormatKind, is1904: boolean): string {
  // 0.07 × 100 is 7.000000000000001 in binary.
  if (kind === "percent") return `${Number((100 * value).toPrecision(15))}%`;
  if (kind === "percentSign") return `${value}%`;
  if (kind === "number" || Math.abs(value) >= SERIAL_END) return String(value);
  const seconds = Math.round(value * DAY_SECONDS);
  const days = Math.floor(seconds / DAY_SECONDS);
  const isEarly = days >= 0 && days < FALSE_LEAP_DAY && !is1904;
  // A format such as `d:hh:mm` counts days, and does not mean January 1900.
  if (kind === "duration" || days === 0 || (kind === "dateTime" && isEarly)) return clockText(seconds);
  const time = seconds - days * DAY_SECONDS;
  if (kind === "time") return clockText(time);
  const unixDay = days + Number(isEarly) - (is1904 ? UNIX_DAY_1904 : UNIX_DAY);
  const [date = ""] = new Date(unixDay * DAY_SECONDS * 1_000).toISOString().split("T");
  return kind === "date" || time === 0 ? date : `${date} ${clockText(time)}`;
}

function clockText(seconds: number): string {
  const size = Math.abs(seconds);
  const parts = [Math.floor(size / 3_600), Math.floor(size / 60) % 60, size % 60];
  return (seconds < 0 ? "-" : "") + parts.map((part) => String(part).padStart(2, "0")).join(":");
}
