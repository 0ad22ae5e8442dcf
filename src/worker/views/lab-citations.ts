/** Finds the observations that a violation refers to. A check returns only a sentence, so they are found by what it names. */

import type { Term } from "#beam/kernel/index.ts";
import type { LabAssigns, LabObservation } from "../assigns/lab.ts";

/** An observation with the name and data of its record, or the `op` and value of its operation. */
export interface Observed {
  readonly observation: LabObservation;
  readonly name: string;
  readonly data: Term;
}

type Violation = NonNullable<LabAssigns["violation"]>;

/** Matches "at 40 ms" and "at 40, 52 and 90 ms", but not a duration such as "within 40 ms". */
const MOMENTS = /(?<!within |[\d.])\d[\d.]*(?:(?:, | and )\d[\d.]*)* ms\b/g;
/** Each word with the next, as in "message 302" and "append of 7", unless that is a node, a time or a fraction. */
const SUBJECTS = /\b([a-z]\w*)(?= (?:of )?(?!n\d+\b)(-?\w+)(?!\w|\.\d|%| m?s\b))/gi;
/** Marking more than this for one subject would single out nothing. */
const MENTIONS_MAX = 20;

function fieldOf({ data }: Observed, field: string): Term {
  return (data as Record<string, Term> | null)?.[field];
}

/** Of simultaneous observations, those with the most values that the sentence has too. */
function bestMatches(then: readonly Observed[], text: string): Observed[] {
  const words: readonly string[] = text.replace(MOMENTS, "").match(/-?\w+/g) ?? [];
  const matches = ({ data }: Observed): number =>
    (typeof data === "object" ? Object.values(data ?? {}) : [data]).filter(
      (value) => typeof value !== "object" && words.includes(String(value)),
    ).length;
  const most = Math.max(...then.map(matches));
  return then.filter((one) => matches(one) === most);
}

/** A call and its answer are records of two names on one node, with the same `id`. */
function isPair(one: Observed, other: Observed): boolean {
  const id = fieldOf(one, "id");
  const isSameNode = one.observation.node === other.observation.node;
  return id !== undefined && id === fieldOf(other, "id") && isSameNode && one.name !== other.name;
}

function atNamedTimes(all: readonly Observed[], { atUs, text }: Violation): Observed[] {
  const named: readonly string[] = text.match(/\bn\d+\b/g) ?? [];
  const timesMs = text.match(MOMENTS)?.flatMap((times) => times.match(/[\d.]+/g) ?? []) ?? [];
  const found = timesMs.flatMap((ms) => {
    const isThen = (us: number | null): boolean =>
      us !== null && Math.round(us / 1_000) === Math.round(Number(ms));
    const then = all.filter(({ observation: { fromUs, toUs } }) => isThen(fromUs) || isThen(toUs));
    const onNamedNodes = then.filter(({ observation }) => named.includes(observation.node));
    return onNamedNodes.length > 0 ? onNamedNodes : bestMatches(then, text);
  });
  return [...all.filter(({ observation }) => observation.toUs === atUs), ...found];
}

/** "message 302" is a field `message` of 302, or a record "message" of 302. Other records may then be that bare value. */
function mentionsOf(all: readonly Observed[], word: string, value: string): Observed[] {
  const isValue = (term: Term): boolean => typeof term !== "object" && String(term) === value;
  const isBare = (one: Observed): boolean => isValue(one.data) || isValue(fieldOf(one, "id"));
  const isNamed = (one: Observed): boolean =>
    isValue(fieldOf(one, word)) || (one.name === word && isBare(one));
  return all.some(isNamed) ? all.filter((one) => isNamed(one) || isBare(one)) : [];
}

export function cite(all: readonly Observed[], violation: Violation | null): readonly LabObservation[] {
  if (violation === null) return all.map(({ observation }) => observation);
  const timed = new Set(atNamedTimes(all, violation));
  const cited = new Set(
    all.filter((one) => timed.has(one) || [...timed].some((other) => isPair(one, other))),
  );
  for (const [, word = "", value = ""] of violation.text.matchAll(SUBJECTS)) {
    const mentions = mentionsOf(all, word.toLowerCase(), value);
    // A time has already said which of them matter.
    if (mentions.length > MENTIONS_MAX || mentions.some((one) => timed.has(one))) continue;
    for (const one of mentions) cited.add(one);
  }
  return all.map((one) => (cited.has(one) ? { ...one.observation, isCited: true } : one.observation));
}
