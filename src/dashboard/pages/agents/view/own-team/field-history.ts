/** One field of a user's agents: whether it is a number, a category or a text, and its values at each whole second. */

import type { Run } from "#analysis/run/run.ts";
import type { Sample } from "#analysis/run/samples.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { sum } from "#beam/numeric/index.ts";
import {
  CATEGORIES_MAX,
  CATEGORY_LENGTH_MAX,
  type CurvePoint,
  type Fields,
  indexOfAgent,
  ownAgentsIn,
} from "#mabeam/platform/index.ts";
import { shownSamples } from "#worker/views/scenario-series.ts";
import type { ChosenField, FieldLine, OwnRow, Statistic } from "./assigns.ts";
import type { TeamPast } from "./team-past.ts";

type Value = Fields[string];

/** The agents that had the field at one second, with their values. */
interface Second {
  readonly atS: number;
  readonly values: readonly (readonly [agent: string, value: Value])[];
}

const STATISTICS: readonly Statistic[] = ["sum", "mean", "each"];
/** The maximum number of points in all the single agents' lines together. */
const POINTS_MAX = 4_000;
const RANGE_SECONDS = 10;
const LINES_READABLE_MAX = 24;
const [BURST_MAX_US, ENDED_BURST_MAX_US] = [1_000_000, 3_000_000];
const USUAL_SHARE = 0.75;

const isNumber = (value: Value | undefined): value is number => typeof value === "number";

/** Whether a value stands for "none yet". */
export const isBlank = (value: Value): boolean =>
  value === "nil" || value === "null" || value === "undefined";

/** Numbers stay numbers beside `nil` and `NaN`. In a protocol, `nil` and one number, such as the leader's id, are two states. */
export function isNumeric(values: readonly Value[], isProtocol: boolean): boolean {
  if (values.every(isNumber)) return true;
  const known = values.filter((value) => !isBlank(value) && value !== "NaN");
  return known.every(isNumber) && new Set(known).size > (isProtocol ? 1 : 0);
}

export function valueIn(fields: Fields | null, name: string): readonly Value[] {
  return fields !== null && Object.hasOwn(fields, name) ? [fields[name] as Value] : [];
}

function secondsOf(samples: readonly Sample[], name: string): readonly Second[] {
  return samples.map(({ atUs, custom }) => ({
    atS: atUs / SECOND_US,
    values: Object.entries(ownAgentsIn(custom)).flatMap(([agent, fields]) =>
      valueIn(fields, name).map((value) => [agent, value] as const),
    ),
  }));
}

function startOf({ first }: TeamPast, name: string): Second {
  const values = [...first].flatMap(([agent, fields]) =>
    valueIn(fields, name).map((value) => [agent, value] as const),
  );
  return { atS: 0, values };
}

interface FieldRequest {
  readonly name: string;
  /** An unknown statistic gives the one that suits the field. */
  readonly statistic: string;
  /** Whether the picture is that of a protocol. */
  readonly isProtocol: boolean;
  /** Whether the model has numeric results, which already sum the team up. */
  readonly hasResults: boolean;
  readonly burstS: ChosenField["burstS"];
}

/** Reads a field's history for the chart. The lines begin with the first states, and end at the present, so they match the picture. */
export function readField(
  { samples, world }: Pick<Run, "samples" | "world">,
  { rows, past }: { readonly rows: readonly OwnRow[]; readonly past: TeamPast },
  { name, statistic: wanted, isProtocol, hasResults, burstS }: FieldRequest,
): ChosenField {
  const current = rows.flatMap(({ fields }) => valueIn(fields, name));
  const nowS = world.nowUs / SECOND_US;
  const burst = burstS && burstOf(past, name, burstS);
  const present: Second = {
    atS: Math.min(nowS, burst?.spanS[1] ?? nowS),
    values: rows.flatMap(({ agent, isCopy, fields }) =>
      isCopy ? [] : valueIn(fields, name).map((value) => [agent, value] as const),
    ),
  };
  const start = startOf(past, name);
  const sampled = [start, ...secondsOf(shownSamples(samples), name)].filter(
    ({ atS, values }) => atS < nowS && values.length > 0,
  );
  const earlier = burst?.moments ?? sampled;
  const seconds = present.values.length === 0 ? earlier : [...earlier, present];
  const valuesIn = (some: readonly Second[]): readonly Value[] => [
    ...some.flatMap(({ values }) => values.map(([, value]) => value)),
    ...current,
  ];
  const first = start.values.map(([, value]) => value);
  const between = isProtocol ? past.changes.flatMap(({ after }) => valueIn(after, name)) : [];
  const all = [
    ...first,
    ...(burst && !isProtocol ? valuesIn(sampled) : []),
    ...valuesIn(seconds),
    ...between,
  ];
  const category = isNumeric(all, isProtocol)
    ? undefined
    : (categoryOf(seconds, [...listByFirstUse(past, name, sampled), ...all], first) ??
      categoryOf(seconds, all, first));
  const common = { name, burstS: burst?.spanS };
  if (category !== undefined) return { ...common, type: "category", ...category };
  const numbers = all.filter(isNumber);
  if (numbers.length === 0) return { name, type: "text" };
  const extent = extentOf(numbers);
  const statistic =
    STATISTICS.find((one) => one === wanted) ??
    (isProtocol && (burst || current.length <= 4) ? "each" : chooseStatistic(seconds, all, hasResults));
  return {
    ...common,
    type: "number",
    statistic,
    range: extentOf([0, ...valuesIn(seconds.slice(-RANGE_SECONDS)).filter(isNumber)]),
    extent,
    lines: statistic === "each" ? linesOfAgents(seconds) : [totalOf(statistic, seconds)],
  };
}

/** A field's values in the order of their times. That order gives the colours, so it must be the same at every moment and in every picture. */
function listByFirstUse(past: TeamPast, name: string, sampled: readonly Second[]): readonly Value[] {
  return [
    ...sampled.map(({ atS, values }) => ({ atS, values: values.map(([, value]) => value) })),
    ...past
      .listEarlyStates()
      .map(({ atUs, after }) => ({ atS: atUs / SECOND_US, values: valueIn(after, name) })),
  ]
    .sort((a, b) => a.atS - b.atS)
    .flatMap(({ values }) => values);
}

/** The lowest and the highest of any number of values. `Math.min` takes only as many as fit on the stack. */
export function extentOf(numbers: readonly number[]): readonly [low: number, high: number] {
  let [low, high] = [Infinity, -Infinity];
  for (const value of numbers) [low, high] = [Math.min(low, value), Math.max(high, value)];
  return [low, high];
}

/**
 * Whole numbers usually count something that adds up, but beside a result the single agents say more. Others are usually each agent's estimate, which get a line each. In a large
 * team those lines are a tangle unless they converge, so a mean that moves is charted instead.
 */
function chooseStatistic(seconds: readonly Second[], all: readonly Value[], hasResults: boolean): Statistic {
  const numbers = all.filter(isNumber);
  // An amount starts at 0. A number that starts as `nil`, such as a distance, does not add up.
  if (!hasResults && numbers.every(Number.isInteger)) return numbers.length === all.length ? "sum" : "mean";
  const now =
    seconds
      .at(-1)
      ?.values.map(([, value]) => value)
      .filter(isNumber) ?? [];
  if (now.length <= LINES_READABLE_MAX) return "each";
  const widthOf = (values: readonly number[]): number => extentOf(values)[1] - extentOf(values)[0];
  const means = totalOf("mean", seconds).points.map(([, mean]) => mean);
  const whole = widthOf(numbers);
  return widthOf(means) > 0.1 * whole && widthOf(now) > 0.5 * whole ? "mean" : "each";
}

/**
 * The span of the team's changes, if all are known and lie so close together that samples would miss them. Only a protocol gets it
 * before the changes have ended, because most other models go on.
 */
export function findBurstS(past: TeamPast, nowUs: number, isProtocol: boolean): ChosenField["burstS"] {
  if (!past.isComplete) return undefined;
  const [fromUs, toUs] = [past.changes[0]?.atUs, past.changes.at(-1)?.atUs];
  if (fromUs === undefined || toUs === undefined) return undefined;
  const hasEnded = nowUs - toUs > BURST_MAX_US && toUs - fromUs <= ENDED_BURST_MAX_US;
  if (!hasEnded && !(isProtocol && toUs - fromUs <= BURST_MAX_US)) return undefined;
  return [(Math.floor(fromUs / 10_000) - 1) / 100, (Math.ceil(toUs / 10_000) + 1) / 100];
}

/** Each single change of a field within such a span. */
function burstOf(
  past: TeamPast,
  name: string,
  spanS: readonly [number, number],
): { readonly spanS: readonly [number, number]; readonly moments: readonly Second[] } | undefined {
  const own = past.changes.filter(({ before, after }) => before[name] !== after[name]);
  if (own.length === 0) return undefined;
  const values = new Map(startOf(past, name).values);
  const momentAt = (atS: number): Second => ({ atS, values: [...values] });
  const moments = [momentAt(spanS[0])];
  for (const { agent, atUs, after } of own) {
    moments.push(momentAt(atUs / SECOND_US));
    for (const value of valueIn(after, name)) values.set(agent, value);
    moments.push(momentAt(atUs / SECOND_US));
  }
  return { spanS, moments };
}

/** Undefined if there are too many values, or too long ones. Numbers among words count as words. */
function categoryOf(
  seconds: readonly Second[],
  all: readonly Value[],
  first: readonly Value[],
): { readonly lines: readonly FieldLine[]; readonly usual: string | null } | undefined {
  const words = all.every((value) => typeof value === "boolean")
    ? ["true", "false"]
    : [...new Set(all.map(String))];
  if (words.length > CATEGORIES_MAX || words.some(({ length }) => length > CATEGORY_LENGTH_MAX))
    return undefined;
  const countsOf = (word: string): readonly CurvePoint[] =>
    seconds.map(({ atS, values }) => [atS, values.filter(([, value]) => String(value) === word).length]);
  const isUsual = (word: string): boolean =>
    first.filter((value) => String(value) === word).length > USUAL_SHARE * first.length;
  return {
    lines: words.map((word) => ({ name: word, points: countsOf(word) })),
    usual: words.find(isUsual) ?? null,
  };
}

function totalOf(statistic: "sum" | "mean", seconds: readonly Second[]): FieldLine {
  const points = seconds.flatMap(({ atS, values }): readonly CurvePoint[] => {
    const numbers = values.map(([, value]) => value).filter(isNumber);
    const total = sum(numbers);
    return numbers.length === 0 ? [] : [[atS, statistic === "sum" ? total : total / numbers.length]];
  });
  return { name: statistic, points };
}

function linesOfAgents(seconds: readonly Second[]): readonly FieldLine[] {
  const stride = Math.ceil(seconds.reduce((sum, { values }) => sum + values.length, 0) / POINTS_MAX);
  const lines = new Map<string, CurvePoint[]>();
  for (const [at, { atS, values }] of seconds.entries()) {
    if (at % stride !== 0 && at !== seconds.length - 1) continue;
    for (const [agent, value] of values) {
      if (!isNumber(value)) continue;
      if (!lines.has(agent)) lines.set(agent, []);
      lines.get(agent)?.push([atS, value]);
    }
  }
  return [...lines]
    .map(([name, points]) => ({ name, points }))
    .sort((a, b) => indexOfAgent(a.name) - indexOfAgent(b.name));
}
