/** Whether a run meets the conditions of a goal, and what it measured for each. */

import type { Condition } from "./chapter.ts";
import { numbersIn, plain, type Stated, toNumber, US_PER_UNIT } from "./check.ts";
import type { Facts } from "./facts.ts";
import { wordsToCheck } from "./goal.ts";
import { compare, whyUncheckable } from "./judge-claim.ts";

export interface Verdict {
  readonly condition: Condition;
  readonly isMet: boolean;
  /** What the reader sees beside the condition, such as "Latency: 420 ms". Undefined if the check reads no number. */
  readonly measured: string | undefined;
  /** For the author: what the check found. */
  readonly found: string;
  /** Whether the check's text occurs in the run at all. */
  readonly occurs: boolean;
  /** Whether the figure no longer has the check's text. Only `markOutdated` can tell. */
  readonly isOutdated?: boolean;
  /** Why the check cannot be made on this run. The condition is then not met. */
  readonly mistake: string | undefined;
}

/** The invariant that no callback of a user's agents fails. */
export const AGENTS_RUN = "agents_run";
const AGENT_FAILED = "An agent failed.";

const TIME = /(\d+(?:\.\d+)?)\s(µs|ms|s)\b/g;

const rounded = (value: number): number => Number(value.toPrecision(6));

/** A result has more digits than a reader needs. It keeps them if it would otherwise look equal to its limit. */
function roundResult(value: number, limit: Stated | undefined): number {
  const short = Math.abs(value) >= 100 ? Math.round(value) : Number(value.toPrecision(3));
  return limit !== undefined && short === toNumber(limit.text) ? rounded(value) : short;
}

/** As a slider moves, "950 ms" becomes "1.2 s". One check must read both forms. */
function normaliserFor(pattern: string): (text: string) => string {
  const [unit = "", ...others] = new Set([...pattern.matchAll(/# (µs|ms|s)\b/g)].map(([, one]) => one));
  const usPerUnit = others.length === 0 ? US_PER_UNIT[unit] : undefined;
  return (text) =>
    plain(text).replace(TIME, (whole, number: string, from: string) =>
      usPerUnit ? `${rounded((Number(number) * (US_PER_UNIT[from] ?? 1)) / usPerUnit)} ${unit}` : whole,
    );
}

/** `facts` are those of the condition's time. */
export function judgeCondition(condition: Condition, facts: Facts): Verdict {
  const { check, words, measure = "Measured" } = condition;
  const stated = numbersIn(wordsToCheck(words), check);
  const normalise = normaliserFor(check.text);
  const isName = check.kind === "chart" || check.kind === "result";
  const { isTrue, found, numbers, occurs } = compare(
    isName ? check : { ...check, text: normalise(check.text) },
    stated,
    {
      ...facts,
      outcome: normalise(facts.outcome),
      shows: facts.shows.map(normalise),
      story: facts.story.map(normalise),
    },
  );
  const round = check.kind === "result" ? roundResult : rounded;
  const values = numbers.map((value, i) => `${round(value, stated[i])} ${stated[i]?.unit ?? ""}`.trim());
  const lacking = check.kind === "result" || check.text.includes("#") ? "It did not happen." : undefined;
  const measured = values.length > 0 ? `${measure}: ${values.join(", ").replaceAll(" %", "%")}` : lacking;
  const mistake = whyUncheckable(check, facts);
  // A failed callback stops the run, which would meet any condition that something does not happen.
  if (facts.violated.includes(AGENTS_RUN) && check.kind !== "invariants")
    return { condition, isMet: false, measured: AGENT_FAILED, found: facts.outcome, occurs, mistake };
  const isMet = mistake === undefined && isTrue !== check.isNegated;
  return { condition, isMet, measured, found, occurs, mistake };
}

export function verdictText({ isMet, isOutdated, measured }: Verdict): string {
  if (isOutdated) return "This check needs an update.";
  return `${isMet ? "Met" : "Missed"}. ${measured ?? ""}`.trim();
}
