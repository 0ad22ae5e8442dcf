/** The language of claims, such as `at 2 s, shows: back after # ms`, and whether a figure's facts bear one out. */

import { err, ok, type Result } from "../../../engine/base/index.ts";
import { parseTime } from "../../../engine/world/faults/quantities.ts";

const KINDS = ["outcome", "shows", "story", "count", "chart", "invariants"] as const;

export interface Check {
  readonly kind: (typeof KINDS)[number];
  readonly text: string;
  readonly isNegated: boolean;
  /** Undefined for the figure's end. */
  readonly atUs: number | undefined;
}

/** What a figure says and shows at one moment. */
export interface Facts {
  readonly outcome: string;
  /** The picture's labels and its text alternative. */
  readonly shows: readonly string[];
  /** The narration so far. */
  readonly story: readonly string[];
  /** The last value of each line, by `CHART/LINE`. */
  readonly charts: Readonly<Record<string, number>>;
  /** The ids of the run's invariants, and of those that are violated. */
  readonly invariants: readonly string[];
  readonly violated: readonly string[];
}

const NUMBER_WORDS: readonly string[] = (
  "zero one two three four five six seven eight nine ten " +
  "eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen twenty"
).split(" ");
const OTHER_WORDS: Readonly<Record<string, number>> = { no: 0, none: 0, once: 1, twice: 2 };

/** Not the digits in a name, as in n1 or p99, and never a part of a longer number. */
const DIGITS = String.raw`(?<![\w.]|\d,)-?(?:\d{1,3}(?:,\d{3})+|\d+)(?:\.\d+)?(?![.,]?\d)`;
const NUMBER = String.raw`${DIGITS}|\b(?:${[...NUMBER_WORDS, ...Object.keys(OTHER_WORDS)].join("|")})\b`;
const UNIT = String.raw` ?(%|(?:µs|ms|s|min|h)\b)`;
const STATED = new RegExp(`(about |at least |at most |more than |less than )?(${NUMBER})(?:${UNIT})?`, "g");
/** How far off a number may be after "about". */
const ABOUT_SHARE = 0.1;

interface Stated {
  readonly text: string;
  readonly relation: string;
  readonly unit: string | undefined;
}

function plain(text: string): string {
  return text
    .toLowerCase()
    .replace(/\s+/g, " ")
    .replaceAll("−", "-")
    .replaceAll("’", "'")
    .replaceAll(" %", "%");
}

function toNumber(text: string): number {
  const word = NUMBER_WORDS.indexOf(text);
  return word >= 0 ? word : (OTHER_WORDS[text] ?? Number(text.replaceAll(",", "")));
}

function numbersIn(words: string): readonly Stated[] {
  return [...plain(words).matchAll(STATED)].map(([, relation = "", text = "", unit]) => ({
    text,
    relation: relation.trim(),
    unit,
  }));
}

function fits({ text, relation }: Stated, actual: number): boolean {
  const stated = toNumber(text);
  if (relation === "at least") return actual >= stated;
  if (relation === "at most") return actual <= stated;
  if (relation === "more than") return actual > stated;
  if (relation === "less than") return actual < stated;
  if (relation === "about" && Math.abs(actual - stated) <= ABOUT_SHARE * Math.abs(stated)) return true;
  return Number(actual.toFixed(text.split(".")[1]?.length ?? 0)) === stated;
}

/** `words` are those of the prose, whose numbers the check must read. */
export function readCheck(given: string, words: string): Result<Check> {
  const [, time, not, name, text] = /^(?:at ([^:]+?), *)?(not )?(\w+): *(\S.*)$/s.exec(given.trim()) ?? [];
  const kind = KINDS.find((known) => known === name);
  if (kind === undefined || text === undefined)
    return err(`“${given}” is not a check: write one of ${KINDS.join(", ")}, then a colon and a text`);
  const at = time === undefined ? undefined : parseTime(time);
  if (at?.ok === false) return at;
  const check = { kind, text, isNegated: not !== undefined, atUs: at?.value };
  const problem = whyUnbound(check, words);
  return problem === undefined ? ok(check) : err(problem);
}

function whyUnbound({ kind, text }: Check, words: string): string | undefined {
  const stated = numbersIn(words);
  const gaps = [...plain(text).matchAll(new RegExp(`#(?:${UNIT})?`, "g"))].map(([, unit]) => unit);
  const units = kind === "count" || kind === "chart" ? [undefined] : gaps;
  if (stated.length < units.length) return `the check reads more numbers than “${words}” has`;
  for (const [i, { text: number, unit }] of stated.entries()) {
    if (unit !== undefined && units[i] !== undefined && unit !== units[i])
      return `“${words}” gives ${number} in ${unit}, and the check reads it in ${units[i]}`;
    const isRead = i < units.length || numbersIn(text).some((own) => toNumber(own.text) === toNumber(number));
    if (!isRead && /\d/.test(number))
      return `the check does not read ${number} in “${words}”: put # in its place`;
  }
  return undefined;
}

function patternOf(text: string): RegExp {
  const source = plain(text)
    .replace(/[.+?^${}()|[\]\\]/g, "\\$&")
    .replaceAll("*", ".*?")
    .replace(/^\d/, "(?<![\\d.])$&")
    .replace(/\d$/, "$&(?!\\.?\\d)")
    .replaceAll("#", () => `(${NUMBER})`);
  return new RegExp(source, "g");
}

/** Whether the facts bear out the check, and what they have in its place. */
function compare({ kind, text }: Check, stated: readonly Stated[], facts: Facts): readonly [boolean, string] {
  const areStated = (values: readonly number[]): boolean =>
    values.every((value, i) => stated[i] !== undefined && fits(stated[i], value));
  if (kind === "invariants") {
    const holds = text === "hold" ? facts.violated.length === 0 : facts.violated.includes(text);
    return [holds, `violated: ${facts.violated.join(", ") || "none"}`];
  }
  if (kind === "chart") return [areStated([facts.charts[text] ?? Number.NaN]), `it is ${facts.charts[text]}`];
  const texts = { outcome: [facts.outcome], shows: facts.shows, story: facts.story, count: facts.story }[
    kind
  ];
  const found = texts
    .map((one) => [...plain(one).matchAll(patternOf(text))])
    .filter(({ length }) => length > 0);
  if (kind === "count") return [areStated([found.length]), `there are ${found.length}`];
  const matches = found.flat();
  const seen = [...new Set(matches.map(([whole]) => `“${whole}”`))].slice(0, 5).join(", ");
  return [
    matches.some(([, ...numbers]) => areStated(numbers.map(toNumber))),
    kind === "outcome" ? `it is “${facts.outcome}”` : `found ${seen || "nothing"}`,
  ];
}

/** Undefined if the claim holds. A name that the run lacks never does, not even with `not`. */
export function whyFalse(check: Check, words: string, facts: Facts): string | undefined {
  const { kind, text, isNegated } = check;
  const names = kind === "chart" ? Object.keys(facts.charts) : ["hold", ...facts.invariants];
  if ((kind === "chart" || kind === "invariants") && !names.includes(text))
    return `the run has no “${text}”; there are ${names.join(", ")}`;
  const [isTrue, actual] = compare(check, numbersIn(words), facts);
  if (isTrue !== isNegated) return undefined;
  return `“${words}” is not what the run gives for “${isNegated ? "not " : ""}${kind}: ${text}”: ${actual}`;
}
