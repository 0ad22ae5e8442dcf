/** Reads dates and times of day as they are commonly written. A time zone is ignored, since the local hour is what matters. */

import type { DateOrder, DatePart } from "../learning/index.ts";

export interface Moment {
  /** Since 1970-01-01; NaN for a time without a date. */
  readonly days: number;
  /** Since midnight. */
  readonly seconds: number;
  /** Of a second. Only the part `second of day` uses it, so the other parts of stored models keep their values. */
  readonly fraction?: number;
}

const SECONDS_PER_DAY = 86_400;
const LENGTH_MAX = 48;
/** A year of two digits below this is in the 2000s, as in POSIX. */
const CENTURY_PIVOT = 69;

const TIME =
  /(?:^|[t\s,_]+)(?:at )?(\d{1,2})(?::(\d\d)(?::(\d\d)(?:[.,]\d+)?)?|(?=\s?[ap]\.?m))\s?(?:([ap])\.?m\.?)?(?:\s?(?:z|utc|gmt|uhr|[a-z]{1,3}[sd]t|[cew]et))?(?:\s?[+-]\d\d(?::?\d\d)?)?(?=$|\s)/;
const FRACTION = /:\d\d:\d\d[.,](\d+)/;
const COMPACT = /^((?:19|20)\d\d)(\d\d)(\d\d)(?:t?(\d\d)(\d\d)(\d\d)z?)?$/;
const YEAR_FIRST = /^(\d{4})(?:[-/](\d\d)|([-/.])(\d{1,2})\3(\d{1,2}))$/;
const YEAR_LAST = /^(\d{1,2})([-/.]) ?(\d{1,2})\2 ?(\d{4}|\d\d)$/;
const MONTH_AND_YEAR = /^(\d\d?)[-/](\d{4})$/;
const WEEKDAY = /^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*\.?,? /;
const DAY_FIRST = /^(\d{1,2})(?:st|nd|rd|th)?[-/. ]*(\p{L}{3,})[-/., ]*(\d{4}|\d\d)$/u;
const NAME_FIRST = /^(\p{L}{3,})[-/. ]+(?:(\d{1,2})(?:st|nd|rd|th)?[-/, ]+)?(\d{4}|\d\d)$/u;
const NAME_IN_MIDDLE = /^(\d{4})[-/ ](\p{L}{3,})[-/ ](\d{1,2})$/u;

/** English, German, French and Spanish. Any start of a name that has three letters means it. */
const MONTHS = [
  "january januar janvier enero",
  "february februar février febrero",
  "march märz mrz mars marzo",
  "april avril abril",
  "may mai mayo",
  "june juni juin junio",
  "july juli juillet julio",
  "august août agosto",
  "september septembre septiembre",
  "october oktober octobre octubre",
  "november novembre noviembre",
  "december dezember décembre diciembre",
];

/** A date such as `01/02/2024` is read with the month first unless the order is `dmy`, or is unknown and it has points. */
export function readMoment(given: string, order: DateOrder): Moment | undefined {
  if (given.length > LENGTH_MAX) return undefined;
  const text = given.toLowerCase().replace(/\s+/g, " ");
  const compact = COMPACT.exec(text);
  if (compact !== null) {
    const [, year, month, day, hour, minute, second] = compact;
    return momentOf(daysOf(year, month, day), secondsOf(hour, minute, second));
  }
  const time = TIME.exec(text);
  if (time === null) return momentOf(readDays(text, order), 0);
  const [whole, hour, minute, second, half] = time;
  const seconds = secondsOf(hour, minute, second, half);
  if (seconds === undefined) return undefined;
  // Without a date it may be a duration, which can exceed a day.
  const moment =
    whole === text
      ? { days: Number.NaN, seconds }
      : momentOf(readDays(text.replace(whole, ""), order), seconds);
  const digits = FRACTION.exec(whole)?.[1];
  return moment && digits ? { ...moment, fraction: Number(`0.${digits}`) } : moment;
}

function momentOf(days: number | undefined, seconds: number | undefined): Moment | undefined {
  if (days === undefined || seconds === undefined || seconds > SECONDS_PER_DAY) return undefined;
  return seconds === SECONDS_PER_DAY ? { days: days + 1, seconds: 0 } : { days, seconds };
}

function secondsOf(hour = "0", minute = "0", second = "0", half?: string): number | undefined {
  if (Number(minute) > 59 || Number(second) > 60 || (half !== undefined && Number(hour) > 12))
    return undefined;
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (half === "p" ? 12 : 0);
  return 3_600 * hours + 60 * Number(minute) + Number(second);
}

function readDays(given: string, order: DateOrder): number | undefined {
  const text = given.replace(WEEKDAY, "");
  let found = YEAR_FIRST.exec(text);
  if (found !== null) return daysOf(found[1], found[2] ?? found[4], found[5]);
  found = YEAR_LAST.exec(text);
  if (found !== null) {
    const [, first, separator, second, year] = found;
    const isDayFirst = order === "dmy" || (order === "unknown" && separator === ".");
    return isDayFirst ? daysOf(year, second, first) : daysOf(year, first, second);
  }
  found = MONTH_AND_YEAR.exec(text);
  if (found !== null) return daysOf(found[2], found[1]);
  found = DAY_FIRST.exec(text);
  if (found !== null) return daysOf(found[3], monthOf(found[2]), found[1]);
  found = NAME_FIRST.exec(text);
  if (found !== null) return daysOf(found[3], monthOf(found[1]), found[2]);
  found = NAME_IN_MIDDLE.exec(text);
  return found === null ? undefined : daysOf(found[1], monthOf(found[2]), found[3]);
}

function monthOf(name = ""): string {
  return String(MONTHS.findIndex((names) => ` ${names}`.includes(` ${name}`)) + 1);
}

/** Undefined for a day that the calendar does not have. */
function daysOf(yearText = "", monthText = "", dayText = "1"): number | undefined {
  const century = yearText.length > 2 ? 0 : Number(yearText) < CENTURY_PIVOT ? 2000 : 1900;
  const [year, month, day] = [century + Number(yearText), Number(monthText), Number(dayText)];
  if (month < 1 || month > 12 || day < 1) return undefined;
  const days = startOfMonth(year, month) + day - 1;
  return days < startOfMonth(year, month + 1) ? days : undefined;
}

/** Years are counted from March here, which puts the leap day last. Month 13 is the next January. */
function startOfMonth(year: number, month: number): number {
  const [years, months] = month <= 2 ? [year - 1, month + 9] : [year, month - 3];
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  return 365 * years + leapDays + Math.floor((153 * months + 2) / 5) - 719_468;
}

function calendarOf(days: number): { readonly year: number; readonly month: number; readonly day: number } {
  let year = 1971 + Math.floor(days / 365.2425);
  while (startOfMonth(year, 1) > days) year--;
  let month = 1 + Math.floor((days - startOfMonth(year, 1)) / 31);
  if (startOfMonth(year, month + 1) <= days) month++;
  return { year, month, day: days - startOfMonth(year, month) + 1 };
}

export function partOf(days: number, seconds: number, part: DatePart, fraction = 0): number {
  if (part === "second of day") return seconds + fraction;
  if (part === "hour") return Math.floor(seconds / 3_600);
  if (part === "minute") return Math.floor(seconds / 60) % 60;
  if (part === "day number") return (days || 0) + seconds / SECONDS_PER_DAY;
  if (Number.isNaN(days)) return Number.NaN;
  return part === "weekday" ? (((days + 3) % 7) + 7) % 7 : calendarOf(days)[part];
}

/** As ISO 8601. */
export function momentText({ days, seconds, fraction = 0 }: Moment): string {
  const padded = (numbers: readonly number[]): string[] => numbers.map((one) => String(one).padStart(2, "0"));
  const time =
    padded([Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60, seconds % 60]).join(":") +
    fraction
      .toFixed(9)
      .slice(1)
      .replace(/\.?0*$/, "");
  if (Number.isNaN(days)) return time;
  const { year, month, day } = calendarOf(days);
  const date = [String(year).padStart(4, "0"), ...padded([month, day])].join("-");
  return seconds + fraction === 0 ? date : `${date} ${time}`;
}

export interface OrderEvidence {
  readonly order: DateOrder;
  /** A date that can be read both ways, if no other date settles the order. */
  readonly doubtful: string | undefined;
}

const ORDERED = /(?:^|\s)(\d{1,2})([-/.]) ?(\d{1,2})\2 ?\d\d/;

/** The order that most dates show. If none shows it, a field that is always 1 is the day, as in monthly figures. */
export function orderOf(texts: Iterable<string>): OrderEvidence {
  let [dayFirst, monthFirst, isFirstAlwaysOne, isSecondAlwaysOne] = [0, 0, true, true];
  let doubtful: string | undefined;
  for (const text of texts) {
    const found = ORDERED.exec(text);
    if (found === null) continue;
    const [first, second] = [Number(found[1]), Number(found[3])];
    if (first > 12) dayFirst++;
    if (second > 12) monthFirst++;
    isFirstAlwaysOne &&= first === 1;
    isSecondAlwaysOne &&= second === 1;
    if (first !== second) doubtful ??= text;
  }
  if (dayFirst + monthFirst > 0) return { order: dayFirst > monthFirst ? "dmy" : "mdy", doubtful: undefined };
  if (doubtful === undefined) return { order: "unknown", doubtful };
  const isDayFirst = isFirstAlwaysOne || (!isSecondAlwaysOne && ORDERED.exec(doubtful)?.[2] === ".");
  return { order: isDayFirst ? "dmy" : "mdy", doubtful };
}

export function orderText(order: DateOrder): string {
  return order === "dmy" ? "the day first" : "the month first";
}
