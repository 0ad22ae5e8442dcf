/** Whether what a figure says and shows bears out a claim. */

import { findResult } from "#beam/world/run-result.ts";
import {
  type Check,
  NUMBER,
  numbersIn,
  plain,
  type Stated,
  splitResultCheck,
  toNumber,
  US_PER_UNIT,
} from "./check.ts";
import type { Facts } from "./facts.ts";

/** How far off a number may be after "about". */
const ABOUT_SHARE = 0.1;

function fits({ text, relation }: Stated, actual: number): boolean {
  const stated = toNumber(text);
  if (relation === "exactly") return actual === stated;
  if (relation === "at least") return actual >= stated;
  if (relation === "at most") return actual <= stated;
  if (relation === "more than") return actual > stated;
  if (relation === "less than") return actual < stated;
  if (relation === "about" && Math.abs(actual - stated) <= ABOUT_SHARE * Math.abs(stated)) return true;
  return Number(actual.toFixed(text.split(".")[1]?.length ?? 0)) === stated;
}

function patternOf(text: string): RegExp {
  const source = plain(text)
    .replace(/[.+?^${}()|[\]\\]/g, "\\$&")
    // An author types an ordinary space where the figure groups digits.
    .replace(/(?<=\d) (?=\d{3}(?!\d))/g, " ?")
    .replaceAll("*", ".*?")
    .replace(/^\d/, "(?<![\\d.])$&")
    .replace(/\d$/, "$&(?!\\.?\\d)")
    .replaceAll("#", () => `(${NUMBER})`);
  return new RegExp(source, "g");
}

interface Comparison {
  /** Whether the facts bear out the check, without its `not`. */
  readonly isTrue: boolean;
  /** What the facts have, in words. */
  readonly found: string;
  /** The numbers that the check has read. */
  readonly numbers: readonly number[];
  /** Whether the text occurs at all, with whatever numbers. True for a check that searches no text. */
  readonly occurs: boolean;
}

/** A time is converted to the unit that the words give. */
function resultIn({ results }: Facts, name: string, statedUnit = ""): number | undefined {
  const { value = null, unit = "" } = findResult(results, name) ?? {};
  const [from, to] = [US_PER_UNIT[unit], US_PER_UNIT[statedUnit]];
  if (value === null) return undefined;
  return from && to ? (value * from) / to : value;
}

export function compare({ kind, text }: Check, stated: readonly Stated[], facts: Facts): Comparison {
  const areStated = (values: readonly number[]): boolean =>
    values.every((value, i) => stated[i] !== undefined && fits(stated[i], value));
  const ofNumber = (value: number, verb: string): Comparison => ({
    isTrue: areStated([value]),
    found: `${verb} ${value}`,
    numbers: [value],
    occurs: kind !== "count" || value > 0,
  });
  if (kind === "invariants") {
    const holds = text === "hold" ? facts.violated.length === 0 : facts.violated.includes(text);
    return {
      isTrue: holds,
      found: `violated: ${facts.violated.join(", ") || "none"}`,
      numbers: [],
      occurs: true,
    };
  }
  if (kind === "chart") return ofNumber(facts.charts[text] ?? Number.NaN, "it is");
  if (kind === "result") {
    const value = resultIn(facts, splitResultCheck(text).id, stated[0]?.unit);
    if (value !== undefined) return ofNumber(value, "it is");
    return { isTrue: false, found: "it has no value", numbers: [], occurs: false };
  }
  const texts = { outcome: [facts.outcome], shows: facts.shows, story: facts.story, count: facts.story }[
    kind
  ];
  const found = texts
    .map((one) => [...plain(one).matchAll(patternOf(text))])
    .filter(({ length }) => length > 0);
  if (kind === "count") return ofNumber(found.length, "there are");
  const matches = found.flat();
  const seen = [...new Set(matches.map(([whole]) => `“${whole}”`))].slice(0, 5).join(", ");
  const readings = matches.map(([, ...numbers]) => numbers.map(toNumber));
  return {
    isTrue: readings.some(areStated),
    found: kind === "outcome" ? `it is “${facts.outcome}”` : `found ${seen || "nothing"}`,
    numbers: readings.find(areStated) ?? readings.at(-1) ?? [],
    occurs: matches.length > 0,
  };
}

/** A check that cannot be made never holds, not even with `not`. */
export function whyUncheckable({ kind, text, isNegated }: Check, facts: Facts): string | undefined {
  if (facts.isStoryCut && (kind === "count" || (kind === "story" && isNegated)))
    return "the run has too many events to count; use “shows:”";
  if (kind === "result") {
    const ids = facts.results.map(({ id }) => id);
    const named = splitResultCheck(text).id;
    return findResult(facts.results, named)
      ? undefined
      : `the run has no “${named}”; there are ${ids.join(", ") || "no results"}`;
  }
  const names = kind === "chart" ? Object.keys(facts.charts) : ["hold", ...facts.invariants];
  if ((kind === "chart" || kind === "invariants") && !names.includes(text))
    return `the run has no “${text}”; there are ${names.join(", ") || "no charts"}`;
  return undefined;
}

/** Undefined if the claim holds. */
export function whyFalse(check: Check, words: string, facts: Facts): string | undefined {
  const { kind, text, isNegated } = check;
  const mistake = whyUncheckable(check, facts);
  if (mistake !== undefined) return mistake;
  const { isTrue, found } = compare(check, numbersIn(words, check), facts);
  if (isTrue !== isNegated) return undefined;
  return `“${words}” is not what the run gives for “${isNegated ? "not " : ""}${kind}: ${text}”: ${found}`;
}
