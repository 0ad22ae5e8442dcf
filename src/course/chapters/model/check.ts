/** The language of claims, such as `at 2 s, shows: back after # ms`, and the numbers in a claim's words. */

import { err, ok, type Result } from "#beam/base/index.ts";
import { parseTime } from "#beam/world/faults/quantities.ts";
import { migrateCheck } from "../../migrations/model/migrate-checks.ts";

const KINDS = ["outcome", "shows", "story", "count", "chart", "result", "invariants"] as const;

const RELATIONS: Readonly<Record<string, string>> = {
  "=": "exactly",
  "<": "less than",
  "<=": "at most",
  "≤": "at most",
  ">": "more than",
  ">=": "at least",
  "≥": "at least",
};

export interface Check {
  readonly kind: (typeof KINDS)[number];
  readonly text: string;
  readonly isNegated: boolean;
  /** Undefined for the figure's end. */
  readonly atUs: number | undefined;
}

const NUMBER_WORDS: readonly string[] = (
  "zero one two three four five six seven eight nine ten " +
  "eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen twenty"
).split(" ");
const OTHER_WORDS: Readonly<Record<string, number>> = { no: 0, none: 0, once: 1, twice: 2 };

/** Not the digits in a name, as in n1 or p99, and never a part of a longer number. */
const DIGITS = String.raw`(?<![\w.]|\d,)-?\d+(?:\.\d+)?(?![.,]?\d)`;
export const NUMBER = String.raw`${DIGITS}|\b(?:${[...NUMBER_WORDS, ...Object.keys(OTHER_WORDS)].join("|")})\b`;
const UNIT = String.raw` ?(%|(?:µs|ms|s|min|h)\b)`;
const STATED = new RegExp(`(about |at least |at most |more than |less than )?(${NUMBER})(?:${UNIT})?`, "g");
const BOUNDED = new RegExp(
  String.raw`^([^<>=≤≥]*[^<>=≤≥\s]) *([<>]=?|[=≤≥]) *(-?\d+(?:\.\d+)?)(?:${UNIT})?$`,
);

export const US_PER_UNIT: Readonly<Record<string, number>> = { µs: 1, ms: 1_000, s: 1_000_000 };

export interface Stated {
  readonly text: string;
  readonly relation: string;
  readonly unit: string | undefined;
}

/** Figures group digits with a space that does not break. An ordinary space separates two numbers. */
const GROUP_SEPARATOR = /(?<=(?<![\w.])\d{1,3})[,\u00a0\u2009\u202f](?=\d{3}(?!\d))/g;

export function plain(text: string): string {
  return text
    .toLowerCase()
    .replace(GROUP_SEPARATOR, "")
    .replace(/\s+/g, " ")
    .replaceAll("−", "-")
    .replaceAll("’", "'")
    .replaceAll(" %", "%");
}

export function toNumber(text: string): number {
  const word = NUMBER_WORDS.indexOf(text);
  return word >= 0 ? word : (OTHER_WORDS[text] ?? Number(text));
}

/** The parts of a `result:` check's text: the result's id, and the bound that follows it in `calls/wait < 2 s`. */
export function splitResultCheck(text: string): { readonly id: string; readonly bound?: Stated } {
  const [, id, sign = "", number = "", unit] = BOUNDED.exec(text) ?? [];
  return id === undefined
    ? { id: text }
    : { id, bound: { text: number, relation: RELATIONS[sign] ?? "", unit } };
}

/** The numbers with which a check compares: its own bound, or else those in the words. */
export function numbersIn(words: string, check: Check): readonly Stated[] {
  const bound = check.kind === "result" && splitResultCheck(check.text).bound;
  return bound ? [bound] : numbersInWords(words, check);
}

/** A typed "1 379" is one number, unless the check reads its parts, as `vector # #` and `# waits of # ms` do. */
function numbersInWords(words: string, check: Check): readonly Stated[] {
  const grouped = statedIn(check.text.includes("# #") ? words : words.replaceAll(" ", "\u00a0"));
  if (whyUnbound(check, words, grouped) === undefined) return grouped;
  const separate = statedIn(words.replace(/\s/g, " "));
  return whyUnbound(check, words, separate) === undefined ? separate : grouped;
}

function statedIn(words: string): readonly Stated[] {
  return [...plain(words).matchAll(STATED)].map(([, relation = "", text = "", unit]) => ({
    text,
    relation: relation.trim(),
    unit,
  }));
}

/**
 * A **claim** is written `[WORDS](claim:FIGURE "CHECK")`. It is checked on the figure's run, with its button pressed at
 * `from`.
 *
 * | check | holds if |
 * |---|---|
 * | `result: ID` | the number in the words is that [result of the run](docs/measure.md#results), in the result's unit or, for a time, in µs, ms or s |
 * | `result: ID > NUMBER` | that result is above the number, for words that state none. `=`, `<`, `<=` and `>=` work too, and nothing is rounded |
 * | `outcome: TEXT` | the figure's outcome sentence contains the text |
 * | `shows: TEXT` | the picture's labels or its text alternative contain it |
 * | `story: TEXT` | a sentence of the run's narration so far contains it |
 * | `count: TEXT` | the number in the words is the number of such sentences |
 * | `chart: CHART/LINE` | the number in the words is the last value of that line |
 * | `invariants: hold`, `invariants: ID` | no invariant is violated, or that one is |
 *
 * A check looks at `until`, or at the time in front of it, as in `at 2.5 s, shows: open`. `not` in front reverses it. In a
 * text, letter case is ignored, `*` stands for anything, and each `#` for the next number in the words, such as `2.5` or
 * `three`. The run's number must round to it; after "about" it may be 10% off. `at least`, `at most`, `more than` and
 * `less than` compare. Words with a digit in them need a check that reads it.
 *
 * @format Chapter
 */
export function readCheck(given: string, words: string): Result<Check> {
  const [, time, not, name, text] =
    /^(?:at ([^:]+?), *)?(not )?(\w+): *(\S.*)$/s.exec(migrateCheck(given.trim())) ?? [];
  const kind = KINDS.find((known) => known === name);
  if (kind === undefined || text === undefined)
    return err(`“${given}” is not a check: write one of ${KINDS.join(", ")}, then a colon and a text`);
  const at = time === undefined ? undefined : parseTime(time);
  if (at?.ok === false) return at;
  const check = { kind, text, isNegated: not !== undefined, atUs: at?.value };
  if (kind === "result" && /[<>=≤≥]/.test(text) && !BOUNDED.test(text))
    return err(
      `“${text}” is not a comparison: write one such as “calls/wait <= 1.5 s”, with =, <, <=, > or >=`,
    );
  const problem = whyUnbound(check, words, numbersInWords(words, check));
  return problem === undefined ? ok(check) : err(problem);
}

function whyUnbound({ kind, text }: Check, words: string, stated: readonly Stated[]): string | undefined {
  const quoted = [text, text.replaceAll(" ", "\u00a0")].flatMap(statedIn);
  const gaps = [...plain(text).matchAll(new RegExp(`#(?:${UNIT})?`, "g"))].map(([, unit]) => unit);
  const isBareResult = kind === "result" && splitResultCheck(text).bound === undefined;
  const units = kind === "count" || kind === "chart" || isBareResult ? [undefined] : gaps;
  if (stated.length < units.length)
    return `the check reads more numbers than “${words}” has${isBareResult ? `; compare in the check, as in “result: ${text} > 0”` : ""}`;
  for (const [i, { text: number, unit }] of stated.entries()) {
    if (unit !== undefined && units[i] !== undefined && unit !== units[i])
      return `“${words}” gives ${number} in ${unit}, and the check reads it in ${units[i]}`;
    const isRead = i < units.length || quoted.some((own) => toNumber(own.text) === toNumber(number));
    if (!isRead && /\d/.test(number))
      return `the check does not read ${number} in “${words}”: ${kind === "result" && !isBareResult ? "leave out the check's comparison" : "put # in its place"}`;
  }
  return undefined;
}
