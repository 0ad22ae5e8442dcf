/**
 * The results that a user's model declares with the option `results`. They are computed beside the run, from the last state of each
 * agent, so they cannot change its hash.
 *
 * Invariant: what is recorded depends only on the run's events, and not on when a page or a command reads it.
 */

import { memoizeByObject, SECOND_US } from "#beam/base/index.ts";
import type { Node, Term } from "#beam/kernel/index.ts";
import { MODEL_RESULT_PREFIX, type RunResult } from "#beam/world/run-result.ts";
import type { World } from "#beam/world/world.ts";
import type { PlatformFeature } from "../../platform/features/feature.ts";
import { featureMeasure } from "../../platform/features/readers.ts";
import { readServerState } from "../../platform/readings/team.ts";
import type { AgentState } from "../agent-state.ts";
import { AGENT_MANAGER } from "../requests.ts";
import { agentName } from "../roster.ts";
import { stateIn } from "./readings.ts";
import { readFirstState, readStateChanges } from "./state-log.ts";
import { type DeclaredResult, type OwnTeam, ownTeamOf, sizeOf } from "./team.ts";

/** A declared result at one moment. It is a `condition` once its function has returned true or false. */
export type ModelResult = { readonly name: string } & (
  | { readonly type: "number"; readonly value: number | null }
  /** `heldAtUs` is the time at which it first held; null while it has not. */
  | { readonly type: "condition"; readonly heldAtUs: number | null }
);

/** What is known of one result. */
interface Finding {
  readonly type?: ModelResult["type"];
  readonly heldAtUs?: number;
  /** Whether its last evaluation failed. It is then tried only once a second, because the failure may be an endless loop. */
  readonly isFailing?: boolean;
  readonly firstFailure?: { readonly atUs: number; readonly reason: string };
}

/** What `measure` keeps from event to event. */
interface Tracked {
  /** By agent, the last state of its newest process. An agent that is down keeps its entry. */
  readonly states: Readonly<Record<string, Term>>;
  readonly incarnations: Readonly<Record<string, number>>;
  /** When a state last changed. Null until every agent has its first state. */
  readonly changedAtUs: number | null;
  /** In the order of the team's results. */
  readonly findings: readonly Finding[];
}

const NOTHING_TRACKED: Tracked = { states: {}, incarnations: {}, changedAtUs: null, findings: [] };

type Evaluation = { readonly value: number | boolean | null } | { readonly reason: string };

function evaluate({ compute }: DeclaredResult, { states, changedAtUs }: Tracked): Evaluation {
  try {
    return { value: compute(states, changedAtUs ?? 0) };
  } catch (error) {
    return { reason: error instanceof Error ? error.message : String(error) };
  }
}

function updateFinding(before: Finding, evaluation: Evaluation, atUs: number): Finding {
  const fail = (reason: string): Finding => ({ firstFailure: { atUs, reason }, ...before, isFailing: true });
  if ("reason" in evaluation) return fail(evaluation.reason);
  const { value } = evaluation;
  if (value === null) return { ...before, isFailing: false };
  const type = typeof value === "number" ? "number" : "condition";
  if ((before.type ?? type) !== type)
    return fail(`it returned ${value}, but earlier ${type === "number" ? "true or false" : "a number"}`);
  return { ...before, type, isFailing: false, ...(value === true && { heldAtUs: atUs }) };
}

/** The tracked states with that of the agent which last ran on a node. Only that agent's state can have changed there. */
function takeState(tracked: Tracked, node: Node, team: OwnTeam): Tracked {
  const name = node.ran?.name;
  const agent = name?.startsWith("agent_") ? readServerState<AgentState>(node, name) : undefined;
  const state = stateIn(team, agent?.learnt);
  if (name === undefined || agent === undefined || state === undefined) return tracked;
  const { states, incarnations } = tracked;
  const newest = incarnations[name] ?? -1;
  if (agent.incarnation < newest || (agent.incarnation === newest && Object.is(state, states[name])))
    return tracked;
  if (agent.incarnation === newest) return { ...tracked, states: { ...states, [name]: state } };
  const byName = Object.entries({ ...states, [name]: state }).sort(
    ([a], [b]) => a.length - b.length || (a < b ? -1 : 1),
  );
  return {
    ...tracked,
    states: Object.fromEntries(byName),
    incarnations: { ...incarnations, [name]: agent.incarnation },
  };
}

/** Whether every agent has its first state. One that was stopped before it began is not waited for. */
function hasTeamBegun({ states }: Tracked, team: OwnTeam, nodes: readonly Node[]): boolean {
  const names = Array.from({ length: sizeOf(team) }, (_, index) => agentName(index));
  const isDismissed = (name: string): boolean =>
    nodes.some(({ tables }) =>
      ["stopped", "retired"].includes(String(tables.get(AGENT_MANAGER)?.rows.get(name))),
    );
  return names.every((name) => Object.hasOwn(states, name) || isDismissed(name));
}

/** A condition is evaluated after every change until it holds. A number is evaluated once a second, which finds its failures. */
function trackResults({ nodes, nowUs }: World, previous: unknown): Tracked {
  const before = (previous ?? NOTHING_TRACKED) as Tracked;
  const team = ownTeamOf(nodes[0]);
  if (team === undefined) return before;
  let taken = before;
  for (const node of nodes) taken = takeState(taken, node, team);
  if (taken === before || (before.changedAtUs === null && !hasTeamBegun(taken, team, nodes))) return taken;
  const tracked = { ...taken, changedAtUs: nowUs };
  const isNewSecond = Math.floor(nowUs / SECOND_US) !== Math.floor((before.changedAtUs ?? -1) / SECOND_US);
  const findings = team.results.map((result, at) => {
    const finding = before.findings[at] ?? {};
    const isDue =
      finding.heldAtUs === undefined && (isNewSecond || !(finding.isFailing || finding.type === "number"));
    return isDue ? updateFinding(finding, evaluate(result, tracked), nowUs) : finding;
  });
  return { ...tracked, findings };
}

interface Reading {
  readonly result: ModelResult;
  readonly failure: Finding["firstFailure"];
}

const readerOf = memoizeByObject(({ results }: OwnTeam) =>
  memoizeByObject((tracked: Tracked): readonly Reading[] =>
    results.map((declared, at) => {
      const { name } = declared;
      const { changedAtUs, findings } = tracked;
      const known = findings[at] ?? {};
      const evaluation =
        known.type === "condition" || changedAtUs === null ? { value: null } : evaluate(declared, tracked);
      const {
        type,
        heldAtUs = null,
        firstFailure: failure,
      } = updateFinding(known, evaluation, changedAtUs ?? 0);
      if (type === "condition") return { result: { name, type, heldAtUs }, failure };
      const value = "value" in evaluation && typeof evaluation.value === "number" ? evaluation.value : null;
      return { result: { name, type: "number", value }, failure };
    }),
  ),
);

/** The parts of a world that these readers need. */
export type MeasuredCluster = Pick<World, "nodes"> & Partial<Pick<World, "measured">>;

function readTracked(nodes: readonly Node[], tracked: unknown): readonly Reading[] {
  const team = ownTeamOf(nodes[0]);
  return team === undefined ? [] : readerOf(team)((tracked ?? NOTHING_TRACKED) as Tracked);
}

const readAll = ({ nodes, measured }: MeasuredCluster): readonly Reading[] =>
  readTracked(nodes, featureMeasure(measured, MODEL_RESULTS.id));

/** The model's results now, in the order in which it declares them. The list is empty if it declares none. */
export function readModelResults(world: MeasuredCluster): readonly ModelResult[] {
  return readAll(world).map(({ result }) => result);
}

/** A sentence on the first failure of each result that has failed. */
export function listResultFailures(world: MeasuredCluster): readonly string[] {
  return readAll(world).flatMap(({ result, failure }) =>
    failure === undefined
      ? []
      : `The result ${result.name} failed at ${(failure.atUs / SECOND_US).toFixed(1)} s: ${failure.reason}`,
  );
}

/** A numeric result's value at each of a run's samples that has one, as `[second, value]`. */
export function readResultHistory(
  samples: readonly { readonly atUs: number; readonly results?: readonly RunResult[] }[],
  name: string,
): readonly (readonly [atS: number, value: number])[] {
  return samples.flatMap(({ atUs, results = [] }) => {
    const value = results.find(({ id }) => id === MODEL_RESULT_PREFIX + name)?.value ?? null;
    return value === null ? [] : [[atUs / SECOND_US, value] as const];
  });
}

type Steps = readonly (readonly [atS: number, value: number])[];

const knownStepsOf = memoizeByObject((_tracked: Tracked) => new Map<string, Steps>());

/**
 * A numeric result from `fromS` on, before and after each change of a state, for a protocol that samples would miss. The log must still
 * have every change. The steps end at the first failure, because that may be an endless loop. Without `fromS`, the only step is
 * that of the first states, at 0 s.
 */
export function readResultSteps({ nodes, measured }: MeasuredCluster, name: string, fromS?: number): Steps {
  const tracked = (featureMeasure(measured, MODEL_RESULTS.id) ?? NOTHING_TRACKED) as Tracked;
  const declared = ownTeamOf(nodes[0])?.results.find((one) => one.name === name);
  const known = knownStepsOf(tracked).get(`${name} ${fromS}`);
  if (known !== undefined || declared === undefined || tracked.changedAtUs === null) return known ?? [];
  let states = Object.fromEntries(
    Object.keys(tracked.states).map((agent) => [agent, readFirstState(nodes, agent)]),
  );
  const steps: (readonly [number, number])[] = [];
  for (const change of [undefined, ...(fromS === undefined ? [] : readStateChanges(nodes).changes)]) {
    if (change !== undefined) states = { ...states, [change.agent]: change.after };
    const atS = change === undefined ? (fromS ?? 0) : change.atUs / SECOND_US;
    const evaluation = evaluate(declared, { ...tracked, states, changedAtUs: Math.round(atS * SECOND_US) });
    if ("reason" in evaluation) break;
    const last = steps.at(-1);
    if (last !== undefined) steps.push([atS, last[1]]);
    if (typeof evaluation.value === "number") steps.push([atS, evaluation.value]);
  }
  knownStepsOf(tracked).set(`${name} ${fromS}`, steps);
  return steps;
}

/** A result's name as words: `all_agree?` and `allAgree` both give "all agree". */
export function spellResultName(name: string): string {
  return name
    .replace(
      /(\p{Ll})(\p{Lu})(?=\p{Ll})/gu,
      (_, last: string, first: string) => `${last} ${first.toLowerCase()}`,
    )
    .replaceAll("_", " ")
    .replace(/\?$/, "");
}

function toRunResult(result: ModelResult): RunResult {
  const [id, words] = [MODEL_RESULT_PREFIX + result.name, spellResultName(result.name)];
  if (result.type === "number")
    return {
      id,
      title: words.charAt(0).toUpperCase() + words.slice(1),
      unit: "",
      kind: "final",
      value: result.value,
    };
  const value = result.heldAtUs === null ? null : result.heldAtUs / 1_000;
  return { id, title: `Time until ${words}`, unit: "ms", kind: "final", better: "lower", value };
}

/** The feature that a team with declared results gets. It comes first, so that its results do. */
export const MODEL_RESULTS: PlatformFeature = {
  id: "shared:model_results",
  title: "Your model's results",
  summary: "",
  order: -1,
  measure: trackResults,
  results: (nodes, { measured }) => readTracked(nodes, measured).map(({ result }) => toRunResult(result)),
};
