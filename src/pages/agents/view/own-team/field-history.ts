/** One field of a user's agents: whether it is a number, a category or a text, and its values at each whole second. */

import type { Run } from "../../../../analysis/run/run.ts";
import type { Sample } from "../../../../analysis/run/samples.ts";
import { SECOND_US } from "../../../../engine/base/index.ts";
import { shownSamples } from "../../../../host/views/scenario-series.ts";
import {
  CATEGORIES_MAX,
  CATEGORY_LENGTH_MAX,
  type CurvePoint,
  type Fields,
  featureSample,
  type MessageCounts,
  ownAgentsIn,
  TEAM_RESULTS,
} from "../../../../platform/cluster/index.ts";
import type { ChosenField, FieldLine, OwnRow, Statistic } from "./assigns.ts";

type Value = Fields[string];

/** The agents that had the field at one second, with their values. */
interface Second {
  readonly atS: number;
  readonly hasMessagesUnderWay: boolean;
  readonly values: readonly (readonly [agent: string, value: Value])[];
}

const STATISTICS: readonly Statistic[] = ["sum", "mean", "each"];
/** The maximum number of points in all the single agents' lines together. */
const POINTS_MAX = 4_000;
const RANGE_SECONDS = 10;

const isNumber = (value: Value | undefined): value is number => typeof value === "number";

/** The names of all the agents' fields, beginning with those of the most numerous kind of agent. */
export function fieldNamesOf(rows: readonly OwnRow[]): readonly string[] {
  const sizes = new Map<string, number>();
  for (const { kind, isCopy } of rows) sizes.set(kind, (sizes.get(kind) ?? 0) + Number(!isCopy));
  const sorted = rows.toSorted((a, b) => (sizes.get(b.kind) ?? 0) - (sizes.get(a.kind) ?? 0));
  return [...new Set(sorted.flatMap(({ fields }) => Object.keys(fields ?? {})))];
}

function valueIn(fields: Fields | null, name: string): readonly Value[] {
  return fields !== null && Object.hasOwn(fields, name) ? [fields[name] as Value] : [];
}

function secondsOf(samples: readonly Sample[], name: string): readonly Second[] {
  return samples
    .map(({ atUs, custom, telemetry }) => ({
      hasMessagesUnderWay: featureSample<MessageCounts>(telemetry, TEAM_RESULTS.id).underWay > 0,
      atS: atUs / SECOND_US,
      values: Object.entries(ownAgentsIn(custom)).flatMap(([agent, fields]) =>
        valueIn(fields, name).map((value) => [agent, value] as const),
      ),
    }))
    .filter(({ values }) => values.length > 0);
}

/** The field that is charted by default: the first with numbers, booleans or simple words. A printed list or map is the last resort. */
function defaultField(rows: readonly OwnRow[], names: readonly string[]): string | undefined {
  const isPlain = (value: Value): boolean => typeof value !== "string" || /^:?[\w -]*$/.test(value);
  return names.find((name) => rows.flatMap(({ fields }) => valueIn(fields, name)).every(isPlain)) ?? names[0];
}

/**
 * Reads a field's history for the chart. An unknown field or statistic gives the default. The lines end at the present, so they
 * match the rows.
 */
export function readField(
  { samples, world }: Pick<Run, "samples" | "world">,
  rows: readonly OwnRow[],
  wanted: { readonly field: string; readonly statistic: string },
): ChosenField | null {
  const names = fieldNamesOf(rows);
  const name = names.includes(wanted.field) ? wanted.field : defaultField(rows, names);
  if (name === undefined) return null;
  const current = rows.flatMap(({ fields }) => valueIn(fields, name));
  const past = secondsOf(shownSamples(samples), name).filter(({ atS }) => atS < world.nowUs / SECOND_US);
  const present: Second = {
    atS: world.nowUs / SECOND_US,
    // Only whole seconds count towards `mayDip`, so that the chart's caption does not flicker.
    hasMessagesUnderWay: false,
    values: rows.flatMap(({ agent, isCopy, fields }) =>
      isCopy ? [] : valueIn(fields, name).map((value) => [agent, value] as const),
    ),
  };
  const seconds = present.values.length === 0 ? past : [...past, present];
  const valuesIn = (some: readonly Second[]): readonly Value[] => [
    ...some.flatMap(({ values }) => values.map(([, value]) => value)),
    ...current,
  ];
  const all = valuesIn(seconds);
  if (!all.some(isNumber)) return categoryOf(name, seconds, all);
  // Whole numbers usually count something that adds up. Others are usually each agent's estimate.
  const usual = all.filter(isNumber).every(Number.isInteger) ? "sum" : "each";
  const statistic = STATISTICS.find((one) => one === wanted.statistic) ?? usual;
  const recent = valuesIn(seconds.slice(-RANGE_SECONDS)).filter(isNumber);
  return {
    name,
    type: "number",
    statistic,
    range: [Math.min(0, ...recent), Math.max(0, ...recent)],
    ...(statistic === "each"
      ? { lines: linesOfAgents(seconds), mayDip: false }
      : totalOf(statistic, seconds)),
  };
}

function categoryOf(name: string, seconds: readonly Second[], all: readonly Value[]): ChosenField {
  const words = all.every((value) => typeof value === "boolean")
    ? ["true", "false"]
    : [...new Set(all.map(String))];
  if (words.length > CATEGORIES_MAX || words.some(({ length }) => length > CATEGORY_LENGTH_MAX))
    return { name, type: "text" };
  const countsOf = (word: string): readonly CurvePoint[] =>
    seconds.map(({ atS, values }) => [atS, values.filter(([, value]) => String(value) === word).length]);
  return { name, type: "category", lines: words.map((word) => ({ name: word, points: countsOf(word) })) };
}

/**
 * The line of a field's sum or mean. An amount in a message in transit is in no agent's state, so the sum can dip, which `mayDip`
 * reports.
 */
function totalOf(
  statistic: "sum" | "mean",
  seconds: readonly Second[],
): { readonly lines: readonly FieldLine[]; readonly mayDip: boolean } {
  const levels = seconds.flatMap(({ atS, values, hasMessagesUnderWay }) => {
    const numbers = values.map(([, value]) => value).filter(isNumber);
    const sum = numbers.reduce((total, value) => total + value, 0);
    const level = statistic === "sum" ? sum : sum / numbers.length;
    return numbers.length === 0 ? [] : { atS, level, hasMessagesUnderWay };
  });
  const hasDipped = levels.some(
    ({ level, hasMessagesUnderWay }, at) => hasMessagesUnderWay && level < (levels[at - 1]?.level ?? level),
  );
  const points = levels.map(({ atS, level }): CurvePoint => [atS, level]);
  return { lines: [{ name: statistic, points }], mayDip: statistic === "sum" && hasDipped };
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
  return [...lines].map(([name, points]) => ({ name, points }));
}
