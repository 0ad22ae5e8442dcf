/** The answer of a sweep in words. It names only values that were run, and never a range between them. */

import { listed, listedUpTo, pluralize, SECOND_US } from "#beam/base/index.ts";
import { mean } from "#beam/numeric/index.ts";
import type { ResultSpec } from "#beam/world/run-result.ts";
import { TEXT_VALUES_MAX } from "#beam/world/run-result.ts";
import { formatCount, formatNumber, formatSeconds } from "../figures/numbers.ts";
import { settingText, variableTitle } from "../narration/variable-wording.ts";
import type { Factor, SweepPoint } from "./sweep.ts";
import { type AnsweredPoint, type AnsweredRun, comparableValues, type SweepAnswer } from "./sweep-answer.ts";
import { isComparable } from "./sweep-runs.ts";

export interface AnswerText {
  /** One sentence. */
  readonly headline: string;
  /** The runs without a value, the agents' result, the values that missed a limit, and the marked runs. It may be empty. */
  readonly detail: string;
}

const NAMED_MAX = 8;
/** With more values than this, the text gives their range instead of listing them. */
const VALUES_LISTED_MAX = 3;

export function answerText(answer: SweepAnswer): AnswerText {
  const absent = absentActionText(answer);
  const [headline = "", ...detail] = [
    ...(absent === undefined ? [] : [absent]),
    headlineOf(answer),
    valuelessText(answer),
    agentsText(answer),
    ...missesText(answer),
    ...marksText(answer, absent !== undefined),
  ];
  return { headline, detail: detail.filter((text) => text !== "").join(" ") };
}

/** Names an action that took place in no run. It comes before the answer, because the values were then not tested against it. */
export function absentActionText({ points, agents, isComplete }: SweepAnswer): string | undefined {
  const marksByRun = [...points, ...agents].flatMap(({ runs }) => runs.map(({ marks }) => marks));
  // Without a usable run there is no answer to qualify.
  if (!marksByRun.some(isComparable)) return undefined;
  for (const { action, atUs, reason } of marksByRun.flat().filter((mark) => mark.kind === "missed_input")) {
    // A run that violates an invariant after the action does count, because the action may be the cause.
    const reaching = marksByRun.filter((marks) =>
      marks.every((mark) => mark.kind !== "failed" && (mark.kind !== "violation" || mark.atUs >= atUs)),
    );
    const statuses = reaching.flatMap(
      (marks) =>
        marks
          .filter((mark) => mark.kind === "missed_input")
          .find((mark) => mark.action === action && mark.atUs === atUs)?.status ?? [],
    );
    if (statuses.length === 0 || statuses.length < reaching.length) continue;
    const every = reaching.length < marksByRun.length ? " in every run that got that far" : " in every run";
    const what = `${listed([...new Set(statuses)], "or")}${isComplete && marksByRun.length === 1 ? "" : every}`;
    return `${isComplete ? "The" : "So far, the"} action “${action}” at ${formatSeconds(atUs / SECOND_US)} was ${what}: ${reason}.`;
  }
  return undefined;
}

/** Formats a result's value. A count is written with all its digits and without its unit. */
export function resultText({ kind, unit }: ResultSpec, value: number | null): string {
  return kind === "total" && Number.isInteger(value) && isCounted(unit)
    ? formatCount(value)
    : formatNumber(value, unit);
}

/** Names a point (a combination of values): "a batch size of 12", or "the agents" where they chose the value. */
export function pointText(factors: readonly Factor[], values: SweepPoint): string {
  const parts = factors.flatMap((factor, at) =>
    values[at] === null ? [] : settingText(factor, String(values[at])),
  );
  return [...(values.includes(null) ? ["the agents"] : []), ...parts].join(" with ") || "the run";
}

/** Whether the unit is empty or only names what is counted, as "requests" does. Unlike "ms" or "%", such a unit repeats the title. */
function isCounted(unit: string): boolean {
  return unit === "" || /^[a-z]{3,}s$/.test(unit);
}

function headlineOf(answer: SweepAnswer): string {
  const { points, limits, isComplete, result, missingResultId } = answer;
  const known = points.filter(({ verdict }) => verdict !== "unknown");
  if (known.length > 0 && missingResultId !== null)
    return sentence(answer, `no run has a value for ${missingResultId}, so nothing can be ranked by it`);
  if (known.length === 0 || result === null) {
    if (!isComplete) return "No value has been run on every seed yet.";
    return answer.factors.length > 0
      ? "No value has a usable run on every seed."
      : "Not every seed has a usable run.";
  }
  const meeting = points.filter(({ verdict }) => verdict === "every_seed");
  if (limits.length === 0)
    return sentence(answer, rankingText(answer, true) ?? rangeText(answer, known, result));
  const [first] = points;
  if (first !== undefined && points.length === 1 && isMissing(first)) {
    const count = first.runs.filter(({ missed }) => missed.length > 0).length;
    const seeds =
      first.verdict === "no_seed" ? seedsText(answer) : `on ${count} of ${answer.seeds.length} seeds`;
    return sentence(answer, `${subject(answer, points)} missed ${missedText(answer, first)} ${seeds}`);
  }
  const met = `met ${limitsText(limits)} ${seedsText(answer)}`;
  const ranking = meeting.length === 1 ? undefined : rankingText(answer, meeting.length === 0);
  // A value whose runs have not all finished may still meet the limits.
  const none = isComplete ? "none of these values" : "no value whose runs have finished";
  if (meeting.length === 0) {
    const comparison = ranking ?? (known.length > 1 ? rangeText(answer, known, result) : undefined);
    return sentence(answer, `${none} ${met}${comparison === undefined ? "" : `; ${comparison}`}`);
  }
  const who = `${meeting.length === 1 && known.length > 1 ? "of these values, only " : ""}${subject(answer, meeting)}`;
  const figures = `(${lowerFirst(result.title)}: ${valuesText(result, meeting)})`;
  // Without a better direction there is no ranking, so the text names the values at both ends.
  const differs = meeting.length > 1 && new Set(meeting.flatMap(comparableValues)).size > 1;
  const comparison =
    ranking ?? (differs && result.better === undefined ? rangeText(answer, meeting, result) : undefined);
  return sentence(answer, `${who} ${met}${comparison === undefined ? ` ${figures}` : `; ${comparison}`}`);
}

/** Makes a sentence of the text. It is capitalised, unless it begins with a factor's identifier. */
function sentence({ isComplete, factors }: SweepAnswer, text: string): string {
  if (!isComplete) return `So far, ${text}.`;
  const startsWithName = factors.some(({ name }) => text.startsWith(`${name} = `));
  return `${startsWithName ? text : upperFirst(text)}.`;
}

/** Says which points did best; undefined if they cannot be ranked. With `isFirstMention`, it names the factor as well as its values. */
function rankingText(answer: SweepAnswer, isFirstMention: boolean): string | undefined {
  const { points, bestBySeed, result, limits } = answer;
  if (bestBySeed.length === 0 || result === null) return undefined;
  const name = (some: readonly AnsweredPoint[]): string =>
    isFirstMention ? subject(answer, some) : shortNames(answer, some);
  const best = points.filter(({ isBest }) => isBest);
  if (best.length === 0) {
    const leaders = points.filter((_, at) => bestBySeed.some((indexes) => indexes.includes(at)));
    const isAll =
      !isFirstMention && leaders.length === points.filter(({ verdict }) => verdict === "every_seed").length;
    const ahead = isAll ? "" : `, with ${name(leaders)} each ahead on some`;
    return `the seeds disagree on which has ${superlative(result)} (${valuesText(result, leaders)})${ahead}`;
  }
  const seeds = limits.length === 0 ? seedsText(answer) : answer.seeds.length > 1 ? "on each" : "";
  const verb = best.length > 1 ? "tied for" : "had";
  return `${[name(best), verb, superlative(result), seeds].join(" ").trim()}: ${valuesText(result, best.slice(0, 1))}`;
}

function rangeText(answer: SweepAnswer, all: readonly AnsweredPoint[], result: ResultSpec): string {
  const points = all.filter((point) => comparableValues(point).length > 0);
  const title = lowerFirst(result.title);
  if (points.length <= 1)
    return `${subject(answer, points.length === 0 ? all : points)} gave ${valuesText(result, points)} (${title})`;
  const values = points.flatMap(comparableValues);
  const [low, high] = [Math.min(...values), Math.max(...values)];
  if (new Set(points.map(({ runs }) => runs.map(({ value }) => value).join())).size === 1) {
    const figures = `${title}: ${valuesText(result, points.slice(0, 1))}`;
    return `${subject(answer, points)} gave the same result${low === high ? "" : " on each seed"} (${figures})`;
  }
  const spansAll = (point: AnsweredPoint): boolean =>
    [low, high].every((end) => comparableValues(point).includes(end));
  if (!points.some(spansAll))
    return `${titleText(result)} ${endsText(answer, points, result, comparableValues)}`;
  // The seeds alone give both ends, so the ends say nothing about the factor.
  const meanOf = (point: AnsweredPoint): readonly number[] => [mean(comparableValues(point))];
  const isEven = new Set(points.flatMap(meanOf)).size === 1;
  const means = isEven
    ? `was ${resultText(result, mean(values))} with each value`
    : endsText(answer, points, result, meanOf);
  return `on average over the seeds, ${titleText(result)} ${means}; single runs gave ${resultText(result, low)} to ${resultText(result, high)}`;
}

/** The lowest and the highest of the points' figures, each with the points that have it. */
function endsText(
  answer: SweepAnswer,
  points: readonly AnsweredPoint[],
  result: ResultSpec,
  figuresOf: (point: AnsweredPoint) => readonly number[],
): string {
  const end = (value: number): string => {
    const reaching = points.filter((point) => figuresOf(point).includes(value));
    return `${resultText(result, value)} (${subject(answer, reaching)})`;
  };
  const figures = points.flatMap(figuresOf);
  return `ranged from ${end(Math.min(...figures))} to ${end(Math.max(...figures))}`;
}

/** Counts the runs that ended well but lack the compared result, which the headline's figures therefore leave out. */
function valuelessText(answer: SweepAnswer): string {
  const { result, factors, points, agents, isComplete } = answer;
  const isValueless = ({ value, marks }: AnsweredRun): boolean => value === null && isComparable(marks);
  const runs = [...points, ...agents].flatMap((point) => point.runs);
  const count = runs.filter(isValueless).length;
  if (result === null || count === 0) return "";
  const fixed = points.filter((point) => point.runs.some(isValueless));
  const places = [
    ...(factors.length > 0 && fixed.length > 0 ? [subject(answer, fixed)] : []),
    ...(agents.some((point) => point.runs.some(isValueless)) ? ["the agents"] : []),
  ];
  const share = `${count} of ${pluralize(runs.length, isComplete ? "run" : "finished run")}`;
  return `${share} had no value for ${titleText(result)}${places.length > 0 ? ` (${places.join("; ")})` : ""}.`;
}

function agentsText(answer: SweepAnswer): string {
  const { result, limits, factors, points, bestBySeed } = answer;
  const point = agentsPoint(answer);
  if (point === undefined || result === null) return "";
  const starts = factors.filter(({ kind }) => kind === "variable").map(({ current }) => String(current));
  const isResultNamed = bestBySeed.length > 0 || points.some(({ verdict }) => verdict === "every_seed");
  const isCount = result.kind === "total" && isCounted(result.unit) && /^[^:]*s$/.test(result.title);
  const title = isCount
    ? ` ${lowerFirst(result.title)}`
    : isResultNamed
      ? ""
      : ` (${lowerFirst(result.title)})`;
  const met = limits.length > 0 && point.verdict === "every_seed" ? `, and met ${limitsText(limits)}` : "";
  return `The agents, who started from ${listed(starts)}, had ${valuesText(result, [point])}${title}${met}.`;
}

/**
 * The point in which the agents chose the values, if there is exactly one. With a second factor there are several, and only the
 * table has them.
 */
function agentsPoint({ agents }: SweepAnswer): AnsweredPoint | undefined {
  return agents.length === 1 ? agents.find(({ verdict }) => verdict !== "unknown") : undefined;
}

/** One sentence for each limit that was missed. A sweep's only fixed point is left out, because the headline covers it. */
function missesText(answer: SweepAnswer): readonly string[] {
  const agents = agentsPoint(answer);
  const compared = [...(agents ? [agents] : []), ...(answer.points.length > 1 ? answer.points : [])];
  const byLimit = Map.groupBy(compared.filter(isMissing), (point) => missedText(answer, point));
  const runsOf = (points: readonly AnsweredPoint[]): string => {
    const fixed = points.filter((point) => point !== agents);
    const own = fixed.length < points.length ? ["the agents"] : [];
    return listed([...own, ...(fixed.length > 0 ? [`the runs with ${shortNames(answer, fixed)}`] : [])]);
  };
  return Array.from(byLimit, ([limit, points]) => {
    const always = runsOf(points.filter(({ verdict }) => verdict === "no_seed"));
    const sometimes = runsOf(points.filter(({ verdict }) => verdict === "some_seeds"));
    if (always === "") return `${upperFirst(sometimes)} missed ${limit} on some seeds.`;
    return `${upperFirst(always)} missed ${limit}${sometimes === "" ? "" : `; ${sometimes} missed it on some seeds`}.`;
  });
}

function isMissing({ verdict }: AnsweredPoint): boolean {
  return verdict === "no_seed" || verdict === "some_seeds";
}

/** Names the limits that all of the point's failing runs missed, or else those that any of them missed. */
function missedText({ limits }: SweepAnswer, { runs }: AnsweredPoint): string {
  const failing = runs.filter(({ missed }) => missed.length > 0);
  const countOf = (spec: ResultSpec): number =>
    failing.filter(({ missed }) => missed.some(({ id }) => id === spec.id)).length;
  const always = limits.filter((spec) => countOf(spec) === failing.length);
  if (always.length === 0) return listed(limits.filter((spec) => countOf(spec) > 0).map(limitText), "or");
  const objectives = always.flatMap(({ objectiveTitle }) => (objectiveTitle ? `“${objectiveTitle}”` : []));
  if (objectives.length < 2) return listed(always.map(limitText));
  const constraints = always.filter(({ objectiveTitle }) => !objectiveTitle).map(limitText);
  return listed([`the objectives ${listed(objectives)}`, ...constraints]);
}

/** Names an objective or a constraint: “Late requests” (at most 100). */
export function limitText(spec: ResultSpec): string {
  if (spec.objectiveTitle !== undefined) return `the objective “${spec.objectiveTitle}”`;
  const { atLeast, atMost = null } = spec.limit ?? {};
  const bound =
    atLeast === undefined ? `at most ${resultText(spec, atMost)}` : `at least ${resultText(spec, atLeast)}`;
  return `“${spec.title}” (${bound})`;
}

function marksText(answer: SweepAnswer, isActionNamed: boolean): readonly string[] {
  const { points, agents, inputsLeftOut, factors } = answer;
  const marks = [...points, ...agents].flatMap(({ runs }) => runs.map((run) => run.marks));
  const unusable = marks.filter((own) => !isComparable(own));
  const count = (kind: string): number => unusable.filter(([first]) => first?.kind === kind).length;
  const reasons = [
    [count("failed"), "failed"],
    [count("violation"), "violated an invariant"],
    [count("not_held"), "did not keep the fixed value"],
  ] as const;
  const causes = reasons
    .filter(([runs]) => runs > 0)
    .map(([runs, what]) => `${pluralize(runs, "run")} ${what}`);
  const incomplete = marks.filter((own) => own.length > 0 && isComparable(own)).length;
  const names = listed(factors.filter(({ kind }) => kind !== "parameter").map(variableTitle), "or");
  return [
    causes.length > 0 ? `${listed(causes)}; such a run does not count.` : "",
    incomplete > 0 && !isActionNamed
      ? `In ${pluralize(incomplete, "run")}, an action was skipped or refused.`
      : "",
    inputsLeftOut > 0
      ? `These runs leave out ${pluralize(inputsLeftOut, "change")} that you made to “${names}”.`
      : "",
    ...answer.fieldsLeftOut.map(
      (field) =>
        `The agents’ field “${field}” is left out, because it has more than ${TEXT_VALUES_MAX} different values.`,
    ),
    ...answer.notes,
  ];
}

/** Names the points with their factor: "batch sizes of 8 and 12". */
function subject(answer: SweepAnswer, points: readonly AnsweredPoint[]): string {
  const [factor, ...others] = answer.factors;
  if (factor !== undefined && others.length === 0 && points.length <= NAMED_MAX)
    return settingText(factor, ...points.map(({ values }) => String(values[0])));
  const texts = points.map(({ values }) => pointText(answer.factors, values));
  return listedUpTo(VALUES_LISTED_MAX, texts);
}

/** Names the points by their values alone, for use after the factor has been named: "8 and 12". */
function shortNames(answer: SweepAnswer, points: readonly AnsweredPoint[]): string {
  if (answer.factors.length !== 1) return subject(answer, points);
  return listedUpTo(
    NAMED_MAX,
    points.map(({ values }) => String(values[0])),
  );
}

/** The points' results: a few in the order of the table, and more as a range. */
function valuesText(result: ResultSpec, points: readonly AnsweredPoint[]): string {
  const values = points.flatMap(comparableValues);
  const texts = [...new Set(values.map((value) => resultText(result, value)))];
  if (texts.length === 0) return "no value";
  return values.length > VALUES_LISTED_MAX && texts.length > 1
    ? `${resultText(result, Math.min(...values))} to ${resultText(result, Math.max(...values))}`
    : listed(texts);
}

function seedsText({ seeds }: SweepAnswer): string {
  if (seeds.length === 1) return `on seed ${seeds[0]}`;
  return seeds.length === 2 ? "on both seeds" : `on all ${seeds.length} seeds`;
}

function limitsText(limits: readonly ResultSpec[]): string {
  const objectives = limits.filter(({ objectiveTitle }) => objectiveTitle !== undefined).length;
  const counts = Object.entries({ objective: objectives, constraint: limits.length - objectives });
  return listed(counts.flatMap(([noun, count]) => (count === 0 ? [] : `the ${noun}${count > 1 ? "s" : ""}`)));
}

function superlative(spec: ResultSpec): string {
  const { title, kind, unit, better } = spec;
  const isCount = kind === "total" && isCounted(unit) && /^[^:]*s$/.test(title);
  const [lower, higher] = isCount ? ["fewest", "most"] : ["lowest", "highest"];
  return `the ${better === "lower" ? lower : higher} ${titleText(spec)}`;
}

/** A result's title inside a sentence. One with a colon is quoted. */
function titleText({ title }: ResultSpec): string {
  return title.includes(":") ? `“${title}”` : lowerFirst(title);
}

/** Lowers the first letter, unless the title begins with an abbreviation, as "GPU time" does. */
export function lowerFirst(title: string): string {
  return title.replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase());
}

export function upperFirst(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
