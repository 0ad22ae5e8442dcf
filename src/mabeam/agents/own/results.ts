/** What a run keeps of a user's own agents for every second, their results, and their section of the summary. */

import { nodeName } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { type RunResult, TEAM_MESSAGES_RESULT, TEXT_VALUES_MAX } from "#beam/world/run-result.ts";
import type { SummaryInput } from "#beam/world/scenario.ts";
import type { PlatformFeature } from "../../platform/features/feature.ts";
import { featureSample } from "../../platform/features/readers.ts";
import { type AgentCrash, readCrashes } from "./crashes.ts";
import { type MessageCounts, readMessageCounts } from "./message-log.ts";
import { agentsRun } from "./mistakes.ts";
import { type ModelResult, readModelResults } from "./model-results.ts";
import { listFieldNames } from "./nested-fields.ts";
import { readTeamNotes } from "./notes.ts";
import { type OwnAgentReading, readOwnAgents } from "./readings.ts";
import type { Fields } from "./team.ts";

/** A field counts as a category only if its values are this short, and there are at most `CATEGORIES_MAX` of them. */
export const CATEGORY_LENGTH_MAX = 24;
export const CATEGORIES_MAX = 8;

/** By agent: its numbers, booleans and short texts. An agent that has not begun is absent. */
export type OwnAgentsSample = Readonly<Record<string, Fields>>;

function sampleOwnAgents(nodes: readonly Node[]): OwnAgentsSample {
  const isKept = ([, value]: readonly [string, Fields[string]]): boolean =>
    typeof value !== "string" || value.length <= CATEGORY_LENGTH_MAX;
  return Object.fromEntries(
    readOwnAgents(nodes).flatMap(({ agent, fields }) =>
      fields === null ? [] : [[agent, Object.fromEntries(Object.entries(fields).filter(isKept))]],
    ),
  );
}

/**
 * The feature that every run with a user's own team gets. Its `sample` is an `OwnAgentsSample`, and its `sampleTelemetry` the
 * `MessageCounts`.
 */
export const TEAM_RESULTS: PlatformFeature = {
  id: "shared:own_agents",
  title: "Your own agents",
  summary: "",
  checkers: [agentsRun],
  sample: sampleOwnAgents,
  sampleTelemetry: readMessageCounts,
  results: (nodes, { network }) => [
    ...fieldResults(nodes),
    messageResult(readMessageCounts({ nodes, network })),
  ],
};

/** Reads the agents' fields from the `custom` part of one of the run's samples. */
export function ownAgentsIn(custom: unknown): OwnAgentsSample {
  return featureSample(custom, TEAM_RESULTS.id);
}

/**
 * With [your own agents](docs/agents.md), the summary has the section `team`, and no accuracy.
 *
 * @format Run summary
 */
export interface TeamSummary {
  /** The number of agents of each kind. */
  readonly kinds: Readonly<Record<string, number>>;
  /** `{ sent, delivered, underWay, lost }`. */
  readonly messages: MessageCounts;
  /** For each numeric field `{ sum, mean, min, max }` over the agents that have it. For a field with up to eight other values, the number of agents with each. */
  readonly fields: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** The fields of each agent that has begun, by its name. */
  readonly agents: Readonly<Record<string, Fields>>;
  /** Only while a partition leaves old copies running: `{ agent, node, fields }` for each. Invariants, results and the figures above leave them out. */
  readonly oldCopies?: readonly { readonly agent: string; readonly node: string; readonly fields: Fields }[];
  /** Only if the model declares `results`. Each is `{ name, type: "number", value }` or `{ name, type: "condition", heldAtUs }`, with null for no value. */
  readonly results?: readonly ModelResult[];
  /** Only if there are any: sentences on probable mistakes that did not fail the run. */
  readonly notes?: readonly string[];
  /** Only if a callback has called `exit`: `{ agent, kind, reason, atUs }` for the newest six such crashes. */
  readonly crashes?: readonly Pick<AgentCrash, "agent" | "kind" | "reason" | "atUs">[];
}

export function summarizeTeam(nodes: readonly Node[], { network, measured }: SummaryInput): TeamSummary {
  const [results, notes] = [readModelResults({ nodes, measured }), readTeamNotes({ nodes, measured })];
  const agents = readOwnAgents(nodes);
  const crashes = readCrashes(nodes).flatMap(({ agent, kind, reason, atUs, isMistake }) =>
    isMistake ? [] : { agent, kind, reason, atUs },
  );
  const oldCopies = agents.flatMap(({ agent, isolatedCopies }) =>
    isolatedCopies.flatMap(({ node, fields }) => (fields ? { agent, node: nodeName(node), fields } : [])),
  );
  return {
    kinds: tally(agents.map(({ kind }) => kind)),
    messages: readMessageCounts({ nodes, network }),
    fields: Object.fromEntries(fieldNames(agents).flatMap((name) => statisticsOf(agents, name))),
    agents: Object.fromEntries(
      agents.flatMap(({ agent, fields }) => (fields === null ? [] : [[agent, fields]])),
    ),
    ...(oldCopies.length > 0 && { oldCopies }),
    ...(results.length > 0 && { results }),
    ...(notes.length > 0 && { notes }),
    ...(crashes.length > 0 && { crashes }),
  };
}

function messageResult({ sent }: MessageCounts): RunResult {
  return {
    id: TEAM_MESSAGES_RESULT,
    title: "Messages of the agents",
    unit: "",
    kind: "total",
    isSupplementary: true,
    value: sent,
  };
}

const STATISTIC_TITLES: Readonly<Record<string, string>> = {
  sum: "Sum of",
  mean: "Mean of",
  min: "Lowest",
  max: "Highest",
};

/** The figures of `TeamSummary.fields`, as `agents/FIELD/STATISTIC` or `agents/FIELD/VALUE`. */
function fieldResults(nodes: readonly Node[]): readonly RunResult[] {
  const agents = readOwnAgents(nodes);
  return fieldNames(agents).flatMap((field) => {
    const isNested = agents.every(({ ownNames }) => !ownNames.includes(field));
    const isNumeric = agents.some(({ fields }) => typeof fields?.[field] === "number");
    const [[, figures = {}] = []] = statisticsOf(agents, field, TEXT_VALUES_MAX);
    return Object.entries(figures).map(([key, value]) => ({
      id: `agents/${field}/${key}`,
      title: isNumeric ? `${STATISTIC_TITLES[key]} ${field}` : `Agents whose ${field} is ${key}`,
      unit: "",
      kind: "final",
      ...(!isNumeric && { isZeroIfAbsent: true }),
      ...(isNested && { isSupplementary: true }),
      value,
    }));
  });
}

function fieldNames(agents: readonly OwnAgentReading[]): readonly string[] {
  return listFieldNames(agents.map(({ fields }) => fields));
}

function tally(words: readonly string[]): Readonly<Record<string, number>> {
  return Object.fromEntries(
    [...new Set(words)].map((word) => [word, words.filter((one) => one === word).length]),
  );
}

function statisticsOf(
  agents: readonly OwnAgentReading[],
  name: string,
  categoriesMax: number = CATEGORIES_MAX,
): readonly (readonly [string, Readonly<Record<string, number>>])[] {
  const values = agents.flatMap(({ fields }) =>
    fields && Object.hasOwn(fields, name) ? [fields[name]] : [],
  );
  const numbers = values.filter((value) => typeof value === "number");
  if (numbers.length > 0) {
    const total = sum(numbers);
    return [
      [
        name,
        { sum: total, mean: total / numbers.length, min: Math.min(...numbers), max: Math.max(...numbers) },
      ],
    ];
  }
  const words = values.map(String);
  const isCategory =
    new Set(words).size <= categoriesMax && words.every(({ length }) => length <= CATEGORY_LENGTH_MAX);
  return isCategory ? [[name, tally(words)]] : [];
}
