/** PromQL's durations, numbers and strings. */

import { RuleError } from "./labels.ts";

const UNITS_MS = [31_536_000_000, 604_800_000, 86_400_000, 3_600_000, 60_000, 1_000, 1];
const DURATION = /^(?:(\d+)y)?(?:(\d+)w)?(?:(\d+)d)?(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?(?:(\d+)ms)?$/;

export function durationMs(text: string): number | undefined {
  if (text === "0") return 0;
  const parts = text === "" ? null : DURATION.exec(text);
  return parts?.slice(1).reduce((total, count, i) => total + Number(count ?? 0) * (UNITS_MS[i] as number), 0);
}

export function numberOf(text: string): number {
  const plain = text.toLowerCase().replaceAll("_", "");
  if (plain === "inf") return Number.POSITIVE_INFINITY;
  if (/^0[0-7]+$/.test(plain)) return Number.parseInt(plain, 8);
  if (/^[\d.]+[a-df-z]/.test(plain) && !plain.startsWith("0x"))
    return (durationMs(plain) ?? Number.NaN) / 1_000;
  return Number(plain);
}

const ESCAPES: Readonly<Record<string, string>> = {
  n: "\n",
  t: "\t",
  r: "\r",
  "\\": "\\",
  '"': '"',
  "'": "'",
};

export function stringOf(text: string): string {
  if (text.length < 2 || text.at(-1) !== text[0]) throw new RuleError(`the string ${text} is not closed`);
  const inner = text.slice(1, -1);
  if (text.startsWith("`")) return inner;
  return inner.replace(/\\(.)/g, (escape_, letter: string) => {
    const meaning = ESCAPES[letter];
    if (meaning === undefined)
      throw new RuleError(
        `the escape ${escape_} is not supported; in a regular expression, write \\${escape_}`,
      );
    return meaning;
  });
}

/** As Go prints a float: `0.256`, `6.25e-05`, `1.048576e+06`, `+Inf`. */
export function formatFloat(value: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? "NaN" : value > 0 ? "+Inf" : "-Inf";
  const [digits, exponent] = value.toExponential().split("e") as [string, string];
  if (Number(exponent) >= -4 && Number(exponent) < 6) return String(value);
  return `${digits}e${exponent[0]}${exponent.slice(1).padStart(2, "0")}`;
}
