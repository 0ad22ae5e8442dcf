/**
 * Builds the scenario for Elixir modules with `use MABEAM.Agent`. Each module becomes a kind of agent in the option `agents` of one
 * feature, which is that of the application if the file has one.
 */

import type { Context, Node, Term } from "#beam/kernel/index.ts";
import type { Violation } from "#beam/world/checkers/checker.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import {
  type Application,
  type CompiledProject,
  type FeatureOptions,
  NO_FEATURE_OPTIONS,
} from "#elixir/index.ts";
import {
  type AgentHost,
  type AgentInvariant,
  type AgentKind,
  agentTerm,
  ballotTerms,
  CallbackError,
  callbackError,
  checkedState,
  fieldsOf,
  fieldValue,
  messageTerm,
  plainParts,
  printed,
  runCallback,
  runInvariant,
  runResult,
  type Team,
  teamCode,
  voteOf,
} from "#elixir/platform/index.ts";
import {
  adaptScenario,
  agentName,
  isOnRoster,
  kindAt,
  NESTED_DEPTH_MAX,
  NESTED_VALUES_MAX,
  ownTeamOf,
  PrintedValue,
  RUN_METRICS,
  sizeOf,
} from "#mabeam/platform/index.ts";
import { listAgents, propose, readMetric, sendToAgent } from "../../agents.ts";
import { readParameter } from "../../configuration.ts";
import { buildChecker, type Checker, type Cluster } from "../../define-checker.ts";
import { defineFeature } from "../../define-feature.ts";
import { definePlatform } from "../../define-platform.ts";
import type { AgentFacts, AgentOptions, ResultFacts, Scalar } from "../../feature-options.ts";
import { AgentMistake, checkSize, nameElixirCallback } from "../../features/agent-callback.ts";
import { startOwnTimer } from "../../features/agent-hooks.ts";
import { wantedAgents } from "../../features/checker-gate.ts";
import { RUN_PARAMETERS } from "../../features/values.ts";
import { readVariable } from "../../read-variable.ts";
import { besideElixir, inElixirSpelling, platformScenario } from "./platform-scenario.ts";

const FEATURE = "agents";

type Definition = Parameters<typeof defineFeature>[0];
type StateCallback = "init" | "handle_start" | "step" | "handle_message";
type States = Readonly<Record<string, Term>>;

function hostOf(ctx: Context): AgentHost {
  return {
    agents: (kind) => listAgents(ctx, kind),
    parameter: (name) => readParameter(ctx, name),
    nowUs: () => ctx.now(),
    isOnRoster: (name) => isOnRoster(ctx, name),
    send: (to, message) => sendToAgent(ctx, to, message),
    sendToSelf: (afterMs, message) => startOwnTimer(ctx, afterMs, message),
    variable: (name) => readVariable(ctx, name),
    propose: (variable, value) => propose(ctx, variable, value),
    isGauge: (name) => RUN_METRICS.valuesIn(ctx).some(({ id, kind }) => id === name && kind === "gauge"),
    metric(name, statistic) {
      try {
        return readMetric(ctx, name, statistic as never);
      } catch (error) {
        throw new Error((error as Error).message.replace(/^readMetric: /, ""));
      }
    },
  };
}

function namingMistakes<T>(act: () => T): T {
  try {
    return act();
  } catch (thrown) {
    throw thrown instanceof CallbackError ? new AgentMistake(thrown.message, thrown.place) : thrown;
  }
}

function showField(team: Team, term: Term): Term {
  const value = fieldValue(team, term);
  const parts = plainParts(team, term, { size: NESTED_VALUES_MAX, depth: NESTED_DEPTH_MAX });
  return parts === undefined ? value : new PrintedValue(String(value), parts);
}

export function behaviourOf(team: Team, kind: AgentKind): AgentOptions<Term> {
  const call = (ctx: Context, name: StateCallback | "handle_vote", args: Term[], agent: AgentFacts): Term => {
    nameElixirCallback(name);
    return runCallback(ctx, { team, kind, host: hostOf(ctx) }, name, [...args, agentTerm(kind, agent)]);
  };
  const nextState = (ctx: Context, name: StateCallback, args: Term[], agent: AgentFacts): Term =>
    namingMistakes(() => {
      const before = args.at(-1);
      const result = call(ctx, name, args, agent);
      const problem = checkSize("state", result);
      if (problem !== undefined) throw callbackError(kind, name, problem);
      const next = checkedState(team, kind, name, { before, next: result });
      // `fields/1` is also called here, so that an error in it fails the run. The pages call it outside the run, where it could not.
      if (kind.callback("fields") && next !== before) fieldsOf(team, kind, next);
      return next;
    });
  return {
    ...kind.options,
    init: (ctx, agent) => nextState(ctx, "init", [], agent),
    onMessage: (ctx, message, state, agent) =>
      nextState(ctx, "handle_message", [messageTerm(team, message), state], agent),
    ...(kind.callback("handle_start") && {
      onStart: (ctx, state, agent) => nextState(ctx, "handle_start", [state], agent),
    }),
    ...(kind.callback("step") && { step: (ctx, state, agent) => nextState(ctx, "step", [state], agent) }),
    ...(kind.callback("handle_vote") && {
      onVote: (ctx, ballot, state, agent) =>
        namingMistakes(() => {
          const votes = ballotTerms(team, ballot).map((one) =>
            voteOf(team, kind, call(ctx, "handle_vote", [one, state], agent)),
          );
          // For a proposal of several changes, the first vote that is not `accept` counts.
          return votes.find(({ decision }) => decision !== "accept") ?? votes[0];
        }),
    }),
    fields: (state) =>
      Object.fromEntries(fieldsOf(team, kind, state).map(([name, term]) => [name, showField(team, term)])),
    formatMessage: (message) => printed(message, team.program),
  };
}

/**
 * The last evaluation of an invariant. An invariant is a pure function of what it has read, so it is evaluated again only when that
 * changes.
 */
type Evaluation = {
  readonly states: Readonly<Record<string, States>>;
  /** The time that the invariant read; null if it did not read the time. */
  readonly nowMs: number | null;
  readonly memory: Term;
};

const nowMsOf = ({ nowUs }: Cluster): number => Math.floor(nowUs / 1_000);

function isCurrent({ states, nowMs }: Evaluation, cluster: Cluster, feature: string): boolean {
  const isSame = ([kind, before]: readonly [string, States]): boolean =>
    cluster.agentStates(feature, kind) === before;
  return (nowMs === null || nowMs === nowMsOf(cluster)) && Object.entries(states).every(isSame);
}

function namesOn(node: Node | undefined, kind?: string): string[] {
  const team = ownTeamOf(node);
  if (team === undefined) return [];
  const indexes = Array.from({ length: sizeOf(team) }, (_, index) => index);
  return indexes.filter((index) => kind === undefined || kindAt(team, index).name === kind).map(agentName);
}

/** Whether every agent has its first state. One that was stopped or retired is not waited for, or the invariant would never be checked. */
function hasTeamBegun(cluster: Cluster, nodes: readonly Node[], feature: string): boolean {
  const begun = Object.keys(cluster.agentStates(feature)).length;
  return begun > 0 && begun >= wantedAgents(nodes).length;
}

function checkerOf(team: Team, invariant: AgentInvariant, feature: string): Checker {
  const { id, options } = invariant;
  const words = id.replaceAll("_", " ");
  const on = (nodes: readonly Node[] = []): Checker => {
    // Set by the check that finds a violation, and read before any other check runs.
    let facts: Pick<Violation, "exception"> = {};
    return buildChecker<Evaluation | null>(
      {
        id,
        title: `${words.charAt(0).toUpperCase()}${words.slice(1)}.`,
        ...options,
        memory: null,
        check(cluster, last) {
          if (
            last.value === null
              ? !hasTeamBegun(cluster, nodes, feature)
              : isCurrent(last.value, cluster, feature)
          )
            return undefined;
          const [node] = nodes;
          const states: Record<string, States> = {};
          let nowMs: number | null = null;
          const result = runInvariant(team, invariant, last.value?.memory ?? null, {
            agents: (kind) => namesOn(node, kind),
            parameter: (name) => node && RUN_PARAMETERS.valuesIn(node)[0]?.[name],
            nowUs() {
              nowMs = nowMsOf(cluster);
              return cluster.nowUs;
            },
            states(kind) {
              states[kind] = cluster.agentStates(feature, kind);
              return states[kind];
            },
          });
          if ("text" in result) {
            facts = result.exception ? { exception: result.exception } : {};
            return result.text;
          }
          last.value = { states, nowMs, memory: result.memory };
          return undefined;
        },
      },
      () => facts,
    );
  };
  // The checker gets the world's nodes, because it reads the team and the run's parameters from a node's code.
  return { ...on(), source: "MABEAM.Agent", create: (world) => on(world.nodes).create(world) };
}

function resultsOf(team: Team): Definition["results"] {
  const entries = team.kinds.flatMap((kind) =>
    kind.results.map(([name, fun]) => {
      const compute = (all: States, facts: ResultFacts): number | boolean | null =>
        runResult(team, kind, fun, {
          agents: (of) => Object.keys(of === undefined ? all : facts.states(of)),
          parameter: (parameter) => facts.parameter(parameter),
          nowUs: () => facts.nowUs,
          states: (of) => (team.kinds.length === 1 ? all : facts.states(of)),
        });
      return [name, compute] as const;
    }),
  );
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

function variablesOf({ variables }: Team): NonNullable<Definition["variables"]> {
  return Object.entries(variables.options).map(([name, option]) => {
    const { isWhole, ...given } = option as { isWhole?: boolean; initial?: unknown; choices?: unknown };
    if ("setting" in given) return { name, ...given } as never;
    const numeric = isWhole ? "integer" : "float";
    const type = given.choices
      ? "choice"
      : typeof given.initial === "number"
        ? numeric
        : typeof given.initial;
    return { name, type, ...given } as never;
  });
}

/** The options of `defineFeature` for the team. `feature` is that feature's id. */
function partsOf(team: Team, feature: string): Omit<Definition, "id"> {
  const { kinds } = team;
  const results = resultsOf(team);
  return {
    agents: Object.fromEntries(kinds.map((kind) => [kind.name, behaviourOf(team, kind)])),
    parameters: team.parameters.options as NonNullable<Definition["parameters"]>,
    variables: variablesOf(team),
    ...(team.network !== undefined && { network: team.network as NonNullable<Definition["network"]> }),
    ...(results && { results }),
    checkers: kinds.flatMap(({ invariants }) => invariants.map((one) => checkerOf(team, one, feature))),
  };
}

const titleOf = ({ options }: Team): { readonly title?: string } =>
  options["title"] === undefined ? {} : { title: String(options["title"]) };

function build(project: CompiledProject, team: Team): Scenario {
  const { nodes } = team.options;
  const defaults = nodes === undefined ? {} : { nodes: nodes as number };
  const feature = defineFeature({ id: FEATURE, ...partsOf(team, FEATURE), defaults });
  return adaptScenario(definePlatform({ ...titleOf(team), features: [feature] }), (platform) => ({
    ...platform,
    ...besideElixir(platform, project, teamCode(team)),
    loadNotes: team.notes,
  }));
}

/** A problem with the network or the results quotes the user's own names, which must keep their spelling. */
const spellProblem = (message: string): string =>
  /^(network|results)\b/.test(message) ? message : inElixirSpelling(message);

/** Runs `act`, and turns its error into a `CompileError` at the options of the agent's module, spelt as in Elixir. */
function refusingOptions<T>(team: Team, act: () => T): T {
  try {
    return act();
  } catch (error) {
    const at = (name: string): string => `feature ${FEATURE}: agents: ${name}: `;
    const { message } = error as Error;
    const kind = team.kinds.find(({ name }) => message.startsWith(at(name)))?.name;
    const problem =
      kind === undefined ? spellProblem(message) : inElixirSpelling(message.slice(at(kind).length));
    return team.refuse(problem.replace(/^(agents|defaults): /, ""), kind);
  }
}

/** Builds the scenario of a team without an application. It throws a `CompileError` for an invalid option. */
export function teamScenario(project: CompiledProject, team: Team): Scenario {
  return refusingOptions(team, () => build(project, team));
}

type Variable = { readonly name?: unknown; readonly setting?: unknown };

/** The team with the application's variables too. A variable with a setting has the Elixir type of that setting. */
function withVariables(team: Team, all: readonly Variable[], given: FeatureOptions): Team {
  const termOf = (name: string, value: Term): Term => {
    const { setting } = all.find((one) => one.name === name) ?? {};
    if (typeof setting === "string") return given.termOf(setting, value as Scalar);
    return team.variables.names.includes(name)
      ? team.variables.termOf(name, value)
      : given.termOf(name, value as Scalar);
  };
  return { ...team, variables: { ...team.variables, names: all.map((one) => String(one?.name)), termOf } };
}

/** Builds the scenario of a team beside an application. `feature` has the options of `platform_feature/0`. It throws a `CompileError`. */
export function teamBesideApplication(
  project: CompiledProject,
  team: Team,
  application: Application,
  feature: FeatureOptions | undefined,
): Scenario {
  const { nodes = application.nodes } = team.options;
  if (nodes !== application.nodes)
    team.refuse(
      `the agents run on the application's ${application.nodes} nodes; give nodes to use MABEAM.Simulation`,
    );
  // The team's options are checked alone first, so that an error in them is reported at the agent's module.
  refusingOptions(team, () => defineFeature({ id: FEATURE, ...partsOf(team, FEATURE), variables: [] }));
  const given = feature ?? { ...NO_FEATURE_OPTIONS, refuse: team.refuse };
  const { variables: declared = [] } = given.options;
  if (!Array.isArray(declared)) return given.refuse("variables must be a list of keyword lists");
  const variables = [...declared, ...variablesOf(team)];
  const whole = withVariables(team, variables, given);
  const scenario = platformScenario(project, application, given, (id) => ({
    ...partsOf(whole, id),
    variables,
  }));
  const loadNotes = [...new Set([...application.notes, ...team.notes])];
  return adaptScenario(scenario, (one) => ({ ...one, ...titleOf(team), loadNotes }));
}
