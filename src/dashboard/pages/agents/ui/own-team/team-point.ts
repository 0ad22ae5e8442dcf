/** The sentence at the top of the page of a user's own agents: what their model shows at this moment. */

import { formatExactSeconds, formatRoundedDuration } from "#analysis/figures/numbers.ts";
import { labelAgent, listed, listedUpTo, pluralize } from "#beam/base/index.ts";
import type { Fields } from "#mabeam/platform/index.ts";
import type {
  ChosenField,
  FieldLine,
  OwnRow,
  OwnTeamData,
  TeamSequence,
} from "../../view/own-team/assigns.ts";
import { findAgentState } from "./team-parts.tsx";
import { introduction, valueText } from "./team-words.ts";

type CategoryField = ChosenField & { readonly type: "category" };

/** The sentence names at most this many conditions. The chart's card has the others. */
export const CONDITIONS_TOLD_MAX = 1;
const [VALUES_TOLD_MAX, AGENTS_TOLD_MAX, RESULTS_TOLD_MAX] = [3, 3, 2];

/** Fields whose values say what an agent is. */
const DESCRIBES_AGENT = /^(health|state|status|colou?r)$/;

/** A name such as `q.a` stays as it is in the code. */
export function capitalize(text: string): string {
  return /[._]/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1);
}

/** A figure in a sentence has three significant digits, or all of a whole number. */
const tell = (value: number): string =>
  valueText(Math.abs(value) >= 100 ? Math.round(value) : Number(value.toPrecision(3)));

/** The values of the second half of a line's time, which show how a model behaves once it has left its start. */
function listLateValues({ points }: FieldLine): readonly number[] {
  const middleS = ((points[0]?.[0] ?? 0) + (points.at(-1)?.[0] ?? 0)) / 2;
  return points.flatMap(([atS, value]) => (atS >= middleS ? value : []));
}

const widthOf = (values: readonly number[]): number => Math.max(...values) - Math.min(...values);
const tellRange = (values: readonly number[]): string =>
  `between ${tell(Math.min(...values))} and ${tell(Math.max(...values))}`;

/** A value that keeps going up and down has no trend. A wave, as of an epidemic, ends about where it began, so its peak is told. */
function describeTrend(subject: string, line: FieldLine): string {
  const [values, late] = [line.points.map(([, value]) => value), listLateValues(line)];
  const moves = late.map((value, at) => Math.sign(value - (late[at - 1] ?? value))).filter(Boolean);
  const turns = moves.filter((move, at) => at > 0 && move !== moves[at - 1]).length;
  const drift = Math.abs((late.at(-1) ?? 0) - (late[0] ?? 0));
  if (turns >= 3 && drift < 0.7 * widthOf(late) && widthOf(late) > widthOf(values) / 4)
    return `${subject} varies ${tellRange(late)}`;
  const [first, last, peak] = [values[0] ?? 0, values.at(-1) ?? 0, Math.max(...values)];
  const isWave = peak - Math.max(first, last) > (peak - Math.min(...values)) / 2;
  if (isWave && tell(peak) !== tell(Math.max(first, last)))
    return `${subject} rose from ${tell(first)} to ${tell(peak)}, and fell to ${tell(last)}`;
  if (tell(first) === tell(last)) return `${subject} is ${tell(last)}`;
  return `${subject} ${last > first ? "rose" : "fell"} from ${tell(first)} to ${tell(last)}`;
}

/** Three or more results that have come together, such as shares, are told as one. Otherwise the first two each get a sentence. */
function describeResults(results: readonly FieldLine[]): string {
  const late = results.flatMap(listLateValues);
  const isMet = (line: FieldLine): boolean =>
    widthOf(late) < widthOf(line.points.map(([, value]) => value)) / 2;
  if (results.length > RESULTS_TOLD_MAX && widthOf(late) > 0 && results.every(isMet))
    return `${capitalize(listed(results.map(({ name }) => name)))} have settled ${tellRange(late)}.`;
  return results
    .slice(0, RESULTS_TOLD_MAX)
    .map((line) => `${describeTrend(capitalize(line.name), line)}.`)
    .join(" ");
}

function describeAll(count: number, name: string, value: string): string {
  return `${count === 1 ? "The agent has" : count === 2 ? "Both agents have" : `All ${count} agents have`} ${name} ${value}`;
}

const isFlag = ({ lines }: { readonly lines: readonly FieldLine[] }): boolean =>
  lines[0]?.name === "true" && lines.length === 2;

/** Counts the processes that exist, so an old copy counts, and an agent that is down does not. */
function describeCategories(field: CategoryField, rows: readonly OwnRow[]): string {
  const holders = rows.filter(({ fields }) => fields?.[field.name] !== undefined);
  const living = holders.filter((row) => findAgentState(row) !== "down");
  const [copies, down] = [living.filter(({ isCopy }) => isCopy).length, holders.length - living.length];
  const counts = describeCounts(field, living);
  const counted = copies > 0 ? `${counts}, counting ${pluralize(copies, "old copy", "old copies")}` : counts;
  if (down === 0) return counted;
  const absent = pluralize(down, "agent is down", "agents are down");
  return living.length === 0 ? absent : `${counted}, while ${absent}`;
}

function describeCounts({ name, lines }: CategoryField, rows: readonly OwnRow[]): string {
  const counts = lines.map(({ name: value }) => ({
    value,
    count: rows.filter(({ fields }) => String(fields?.[name]) === value).length,
  }));
  const total = counts.reduce((sum, { count }) => sum + count, 0);
  if (isFlag({ lines })) return `${capitalize(name)} is true for ${counts[0]?.count} of ${total} agents`;
  const held = counts.filter(({ count }) => count > 0);
  if (held.length === 1) return describeAll(total, name, held[0]?.value ?? "");
  if (DESCRIBES_AGENT.test(name) && held.length <= VALUES_TOLD_MAX + 1)
    return listed(
      held.map(
        ({ value, count }, at) =>
          `${at === 0 ? pluralize(count, "agent is", "agents are") : count} ${value.replace(/^:/, "")}`,
      ),
    );
  const parts = held.map(
    ({ value, count }, at) => `${value} for ${at === 0 ? pluralize(count, "agent") : count}`,
  );
  return `${capitalize(name)} is ${listedUpTo(VALUES_TOLD_MAX, parts)}${parts.length > VALUES_TOLD_MAX + 1 ? " values" : ""}`;
}

/** A value that several lanes have had in turn, and never two at once, as with a lock or a token. Of several, it is the one held longest. */
function findExclusiveValue({ lanes, messages, others }: TeamSequence): Fields[string] | undefined {
  // An agent without a lane may have had the value too.
  if (others > 0) return undefined;
  const startUs = messages[0]?.sentUs ?? 0;
  const endUs = Math.max(startUs, ...lanes.map(({ values }) => values.at(-1)?.[0] ?? 0)) + 1;
  const holds = lanes.flatMap(({ id, values }) =>
    values.map(([fromUs, value], at) => ({
      id,
      value,
      fromUs: Math.max(startUs, fromUs),
      toUs: values[at + 1]?.[0] ?? endUs,
    })),
  );
  const candidates = [...new Set(holds.map(({ value }) => value))].flatMap((value) => {
    const own = holds.filter((hold) => hold.value === value).sort((a, b) => a.fromUs - b.fromUs);
    const isInTurn = own.every(({ fromUs }, at) => fromUs >= (own[at - 1]?.toUs ?? 0));
    const heldUs = own.reduce((sum, { fromUs, toUs }) => sum + toUs - fromUs, 0);
    return isInTurn && new Set(own.map(({ id }) => id)).size > 1 ? { value, heldUs } : [];
  });
  return candidates.sort((a, b) => b.heldUs - a.heldUs)[0]?.value;
}

function describeNumbers(
  field: ChosenField & { readonly type: "number" },
  { rows, messages }: OwnTeamData,
): string {
  const { name, statistic, lines } = field;
  const held = rows.flatMap(({ agent, kind, isCopy, fields }) => {
    const value = fields?.[name];
    return typeof value === "number" && !isCopy ? { who: `${kind} ${labelAgent(agent)}`, value } : [];
  });
  const [low, high] = [
    Math.min(...held.map(({ value }) => value)),
    Math.max(...held.map(({ value }) => value)),
  ];
  if (held.length === 0) return `No agent has a number as its ${name}`;
  if (tell(low) === tell(high) && held.length === rows.filter(({ isCopy }) => !isCopy).length)
    return describeAll(held.length, name, tell(low));
  if (held.length <= AGENTS_TOLD_MAX)
    return `${capitalize(name)} is ${listed(held.map(({ who, value }) => `${tell(value)} for ${who}`))}`;
  const hasConverged = high - low < 0.1 * (field.extent[1] - field.extent[0]);
  const spread = `The values of ${name} ${hasConverged ? "have converged to" : "lie"} between ${tell(low)} and ${tell(high)}`;
  if (statistic === "each" || lines[0] === undefined) return spread;
  const sums = lines[0].points.map(([, value]) => value);
  // A sum that only dips while a message carries a part of it has not changed.
  const isKept =
    statistic === "sum" &&
    messages.lost === 0 &&
    sums.every((sum) => sum <= (sums[0] ?? 0) * 1.25 && sum >= (sums[0] ?? 0) * 0.75);
  return isKept ? spread : describeTrend(`The ${statistic} of ${name}`, lines[0]);
}

/** Whether no link joins two agents with the same value, which is the goal of a graph colouring. */
function isProperColouring({ map, rows }: OwnTeamData, name: string): boolean {
  const values = rows.flatMap(({ isCopy, fields }) => (isCopy ? [] : [fields?.[name]]));
  return map !== null && map.links.length > 2 && map.links.every(([a, b]) => values[a] !== values[b]);
}

/**
 * The lanes of a protocol show a category, unless it is a game of a few agents, whose scores are the point. A flag says less about
 * a protocol than its last step does.
 */
function describeField(data: OwnTeamData): string | undefined {
  const { field, colouring, sequence, rows, messages } = data;
  const told = sequence !== null && rows.length > AGENTS_TOLD_MAX ? (colouring ?? field) : field;
  const lastStep = sequence?.phases.at(-1)?.caption;
  if (told === null || told.type === "text") return lastStep;
  const exclusive =
    sequence && told.type === "category" && !told.burstS ? findExclusiveValue(sequence) : undefined;
  if (exclusive !== undefined)
    return `In the time shown, ${told.name} is ${exclusive} for only one agent at a time.`;
  if (told.type === "category" && isFlag(told) && told.burstS === undefined && lastStep) return lastStep;
  if (told.type === "category" && isProperColouring(data, told.name))
    return `No two neighbours have the same ${told.name}.`;
  const sentence = told.type === "category" ? describeCategories(told, rows) : describeNumbers(told, data);
  const shown = sequence?.messages ?? [];
  const isOver =
    told.burstS !== undefined && messages.delivered === shown.length && messages.sent === shown.length;
  const spanUs = Math.max(...shown.map(({ receivedUs }) => receivedUs ?? 0)) - (shown[0]?.sentUs ?? 0);
  const isAgreed = new Set(rows.map(({ fields }) => fields?.[told.name])).size === 1;
  return isOver &&
    isAgreed &&
    rows.every(({ isWorking }) => isWorking) &&
    spanUs > 0 &&
    data.conditions.length === 0
    ? `${sentence}, after ${formatRoundedDuration(spanUs)}.`
    : `${sentence}.`;
}

/** The model's own results come first. Without any, the sentence is about the field that the page shows. */
export function describePoint(data: OwnTeamData): string {
  const crash = data.crash
    ? [`${data.crash.name} crashed at ${formatExactSeconds(data.crash.atUs)} (${data.crash.reason}).`]
    : [];
  if (!data.rows.some(({ fields, isWorking }) => fields !== null && isWorking))
    return [...crash, introduction(data)].join(" ");
  const held = data.conditions
    .slice(0, CONDITIONS_TOLD_MAX)
    .flatMap(({ name, heldAtUs }) =>
      heldAtUs === null ? [] : `“${capitalize(name)}” became true at ${formatExactSeconds(heldAtUs)}.`,
    );
  const state = data.results.length === 0 ? describeField(data) : describeResults(data.results);
  // The sentence has room for two parts, and the picture shows the state too.
  return [...crash, ...held, state ?? introduction(data)].slice(0, 2).join(" ");
}
