/**
 * A scenario defines a simulated system as a value: nodes, code, parameters, checkers and scripted inputs. The page,
 * the command line and the tests all run the same value.
 *
 * The members that concern higher layers, such as platform features and trained models, are all in
 * `analysis/scenario-contract.ts`.
 *
 * Invariants: `code` and `boot` are pure functions of the parameters and resources; a scenario holds no state.
 */

import { editDistance, nearestName } from "../base/index.ts";
import type { Mfa, Module, Node, Pid, Process, Term } from "../kernel/index.ts";
import type { Checker } from "./checkers/checker.ts";
import type { Distribution } from "./distribution.ts";
import type { ProposalValue } from "./faults/action.ts";
import type { ActionSpec } from "./faults/action-spec.ts";
import type { InputRecord } from "./input.ts";
import type { LinkBetween } from "./link-state.ts";
import type { Messages } from "./messages.ts";
import { migrateParameters } from "./migration.ts";
import type { LinkModel } from "./network.ts";
import { isLeftOut } from "./parameter-defaults.ts";
import type { ResultSpec, RunResult } from "./run-result.ts";
import type { ScenarioSummary } from "./scenario-summary.ts";
import type { World } from "./world.ts";

export type ParameterValue = number | string | boolean;
export type Parameters = Readonly<Record<string, ParameterValue>>;

export interface ParameterSpec {
  readonly name: string;
  readonly title: string;
  readonly initial: ParameterValue;
  /** The user's code is written for its value, so a reset to the defaults keeps it. */
  readonly survivesReset?: boolean;
  readonly min?: number;
  readonly max?: number;
  /** A count: fractions are refused. */
  readonly isWhole?: boolean;
  /** The words there are to choose from, where it is one of several. */
  readonly choices?: readonly string[];
  /** A set of names. It is stored sorted and joined with "+", however it was written. */
  readonly isSet?: boolean;
  /** A text that a run's parameters leave out while it is empty. */
  readonly isOptional?: boolean;
  /** Parameters with the same group are folded away under this heading in forms. */
  readonly group?: string;
  /** Makes it a file parameter (see attachments.ts); `accept` lists the file name extensions. */
  readonly file?: { readonly accept: string };
  /** It says how to read a file, such as a column's name. It is chosen with the file, so general forms leave it out. */
  readonly describesFile?: boolean;
}

/**
 * The parameters that a list of specs declares, so that reading another name does not compile. `Parameters` is assignable to it,
 * because `resolveParameters` has checked the values. Each is optional: boot arguments and links leave defaults out.
 */
export type ParametersOf<Specs extends readonly ParameterSpec[]> = {
  readonly [Spec in Specs[number] as string extends Spec["name"] ? never : Spec["name"]]?: ValueOf<Spec>;
};

type ValueOf<Spec extends ParameterSpec> = Spec extends { readonly choices: readonly (infer Choice)[] }
  ? Choice
  : Spec["initial"] extends number
    ? number
    : Spec["initial"] extends string
      ? string
      : boolean;

export function belongsToFile({ file, describesFile }: ParameterSpec): boolean {
  return file !== undefined || describesFile === true;
}

/** A chart of what this scenario is about, drawn before those that every run has. */
export interface ScenarioChart {
  readonly id: string;
  readonly title: string;
  /** Of the value, or of what is counted per second. */
  readonly unit: string;
  /** `count` only grows and is drawn per second; `level` as it stands at each whole second. */
  readonly kind: "count" | "level";
  /** The value of each line, by its name; reads the nodes and touches nothing. */
  readonly read: (nodes: readonly Node[]) => Readonly<Record<string, number>>;
  /** Those of its lines that are thresholds: drawn dashed, behind the others. */
  readonly limits?: readonly string[];
  /** Each other line is also a result of the run, named `CHART/LINE`. This says which direction is better, if one is. */
  readonly better?: ResultSpec["better"];
  /** Set where the run's other results tell the same, so that Measure does not list it twice. */
  readonly hasNoResults?: boolean;
}

/** An action whose target is a variable. */
export interface VariableAction {
  readonly kind: string;
  readonly target: string;
  readonly value?: ProposalValue;
}

/** The variables of a run. */
export function variablesIn(run: {
  readonly scenario: Scenario;
  readonly parameters: Parameters;
}): readonly ScenarioVariable[] {
  return (run.scenario.variables ?? []).filter(({ existsWith }) => existsWith?.(run.parameters) !== false);
}

/** A variable that actions may name. */
export interface ScenarioVariable {
  readonly name: string;
  /** What sentences call it, such as "batch size", and the unit of its values. By default they use its name. */
  readonly title?: string;
  readonly unit?: string;
  /** What labels and lists call it, where another variable has a similar title: "serving batch size". */
  readonly fullTitle?: string;
  /** The title is a user's text and may be no singular noun, so sentences give it neither "a" nor a plural. */
  readonly isLabel?: boolean;
  /** A valid value for forms to suggest. */
  readonly example: ProposalValue;
  /** Valid values for campaigns, which propose such a variable in place of any other. */
  readonly values?: readonly ProposalValue[];
  /** For a variable that only some runs have. */
  readonly existsWith?: (parameters: Parameters) => boolean;
  /** True where the receiver ignores the name, so that every name means this variable. */
  readonly takesAnyName?: boolean;
  /** True where it cannot be frozen, released or rolled back. */
  readonly takesOnlyProposals?: boolean;
  /** Why an action on it is refused; absent where the simulated system validates and answers by itself. */
  readonly check?: (action: VariableAction) => string | undefined;
}

/** Immutable data files by name, read by whoever hosts the world. */
export type Resources = Readonly<Record<string, Uint8Array>>;

/** What a summary may read besides the nodes. */
export type SummaryInput = Pick<World, "parameters" | "resources"> &
  Partial<Pick<World, "nodes" | "network" | "measured" | "nowUs">>;

export interface FaultModel {
  /** The kinds and families of fault that are drawn unless the user chooses. */
  readonly kinds: readonly string[];
  /** Optional fields of faults that have no effect here. */
  readonly unusedFields: readonly string[];
  /** The processes that a fault may hit. Must not touch the node. */
  readonly targetsOn: (node: Node) => readonly Process[];
  /** How long a supervisor may wait for a child to stop or start after a fault, if that can be slow. */
  readonly slowRestartUs?: number;
}

/** `P` is the `ParametersOf` its own list of parameters. */
export interface Scenario<P = Parameters> extends ScenarioSummary {
  // The cluster

  readonly nodes: number;
  /** The parameter that sets the number of nodes; `nodes` is then only its default. */
  readonly nodesParameter?: string;
  /** The same scenario on another number of nodes, where it comes in any size. */
  readonly withNodes?: (nodes: number) => Scenario;
  /** The last node, if it stands for the world outside the cluster. A partition cuts its links only if it names it. */
  readonly outsideNode?: number;
  /** Nodes that fail together, such as those of a zone, by name. */
  readonly failureDomains?: ReadonlyMap<string, readonly number[]>;
  readonly schedulers: number;
  readonly handlerCostUs: number;
  /** How long a write to disk takes to become durable, in µs; absent: no time. */
  readonly syncUs?: number;

  // The network

  readonly link: LinkModel;
  readonly linkBetween?: LinkBetween;
  /** Absent: signals go straight onto the links, which may lose, repeat and reorder them. */
  readonly distribution?: (world: World) => Distribution;
  /** Without `distribution`: whether a cut of one direction ends the connection at both ends, as in Erlang. Absent: the other direction stays open. */
  readonly closesBothEnds?: boolean;

  // Parameters and code

  readonly parameters: readonly ParameterSpec[];
  /** The fields that depend on the parameters; `settled` puts them in place. It may be called before `checkFiles`. */
  readonly withParameters?: (
    parameters: Parameters,
  ) => Partial<
    Pick<
      Scenario,
      | "nodes"
      | "outsideNode"
      | "link"
      | "linkBetween"
      | "failureDomains"
      | "script"
      | "distribution"
      | "faultModel"
    >
  >;
  readonly resources: readonly string[];
  /** What is wrong with the user's files or tables, as a sentence. Hosts ask before they call `code`. */
  readonly checkFiles?: (parameters: Parameters, resources: Resources) => string | undefined;
  readonly code: (parameters: P, resources: Resources) => readonly Module[];
  /** What a node starts as its first process. The run's seed is for data that several nodes must agree on without messages. */
  readonly boot: (node: number, parameters: P, seed?: number) => Mfa;

  // Inputs

  /** Inputs that belong to the scenario itself, in order of time; a person's come on top. */
  readonly script?: readonly InputRecord[];
  /** The same where the seed decides what happens; `settled` puts it in the place of `script`. */
  readonly drawScript?: (seed: number) => readonly InputRecord[];
  /** The actions it supports beyond those on processes, nodes, links and disks. */
  readonly actions?: readonly ActionSpec[];
  readonly variables?: readonly ScenarioVariable[];
  /** True where actions may name a setting in place of a variable. */
  readonly takesSettings?: boolean;
  /**
   * The next moment after `nowUs` at which people may want to give inputs, or Infinity. A host can hold the run there. It must be
   * known 100 ms ahead. Must not touch the nodes.
   */
  readonly nextHoldUs?: (nodes: readonly Node[], nowUs: number) => number;

  // Processes that inputs name

  /** Registered names that no process has right after boot, but one may have later; a function where the user's files name them. */
  readonly laterProcesses?:
    | readonly string[]
    | ((parameters: Parameters, resources: Resources) => readonly string[]);
  /** Names that saved journals, links and plans may use for a process, each with its registered name. */
  readonly aliases?: (parameters: Parameters, resources: Resources) => ReadonlyMap<string, string>;
  /** Why no process has this name on the node, in the terms of the scenario's language. Undefined gives the general sentence. */
  readonly whyNoProcess?: (nodes: readonly Node[], node: number, name: string) => string | undefined;
  /** Whether the node's program is still starting. An input for a name that it has yet to register waits for that. */
  readonly isStarting?: (node: Node) => boolean;

  // Invariants

  readonly checkers: readonly Checker[];
  /** Why the system as it is configured now is meant to break this checker, if it is. Must not touch the nodes. */
  readonly whyExpected?: (checker: string, nodes: readonly Node[]) => string | undefined;
  /** Whether clients emit `client.invoked` and `client.returned`, so that a history can be checked for linearizability. */
  readonly recordsHistory?: boolean;

  // Campaigns

  /** Cheaper settings for campaigns, where faults matter and the quality of results does not. */
  readonly campaignParameters?: P;
  /** Narrows what campaigns draw to what the real system can meet. */
  readonly faultModel?: FaultModel;
  /** How long its processes take to start, where the user sets that; campaigns allow restarts so much longer. */
  readonly startUpUs?: (parameters: Parameters, resources: Resources) => number;
  /** Added to the healthy phase of a campaign, where a liveness invariant allows more time than that phase has. */
  readonly extraHealthyUs?: number;
  /** Whether members join and leave during a run; campaigns then interrupt such changes on purpose. */
  readonly changesMembership?: boolean;
  /** How long a node must be unreachable before its work moves; campaigns then lose a node for longer on purpose. */
  readonly failoverUs?: number;

  // Observation

  /** Sentences for its own events. */
  readonly messages?: Messages;
  readonly charts?: readonly ScenarioChart[];
  /** What the scenario's own page needs of each whole second; kept in `Sample.custom`. Must not touch the nodes. */
  readonly sample?: (nodes: readonly Node[], world?: Pick<World, "nodes" | "network" | "nowUs">) => unknown;
  /** Like `sample`, for the Telemetry page; kept in `Sample.telemetry`, which no export holds. */
  readonly sampleTelemetry?: (world: Pick<World, "nodes" | "network" | "nowUs">) => unknown;
  /**
   * A measurement over time that no single node can take. It is called after every event and input, so it must be cheap,
   * and returns the next immutable value of `world.measured`. Must not touch the world.
   */
  readonly measure?: (world: World) => unknown;
  /** Where its nodes keep cluster-wide process names, for pages that show what a lookup returns. */
  readonly nameTables?: NameTables;
  /** Memory for time travel, if the default of 64 MB holds too few checkpoints of this scenario. */
  readonly checkpointBudgetBytes?: number;

  // Results

  /** Its results so far besides the lines of its charts, the most important first. Read every second; must not touch the world. */
  readonly results?: (world: World) => readonly RunResult[];
  /** The results of a run as JSON data, for `run --summary`. Must not touch the nodes. */
  readonly summarize?: (nodes: readonly Node[], given: SummaryInput) => unknown;
  /** What makes its results less than they seem, as sentences; without nodes, what the parameters show. Must not touch the nodes. */
  readonly warnings?: (nodes: readonly Node[], parameters: Parameters) => readonly string[];

  // A user's code

  /** Sentences on probable mistakes in a user's code that have not failed the run. Must not touch the world. */
  readonly notes?: (world: World) => readonly string[];
  /** Mistakes in a user's options that only a run can show, each with its file and line. `run` fails on them. Must not touch the nodes. */
  readonly mistakes?: (nodes: readonly Node[]) => readonly string[];
  /** The options and defaults that a user's code names, for `retiredParametersNote`. */
  readonly namedInCode?: Parameters;
  /** Of a user's code: what was left out or assumed when it was loaded, as sentences. */
  readonly loadNotes?: readonly string[];
  /** The dependencies of a user's application that were not fetched, or that are written in Erlang. */
  readonly missingPackages?: readonly string[];
  /** Of Elixir source that declares nothing to start: the calls that were guessed in its place. */
  readonly guessedStarts?: readonly string[];
  /** Of a project: its code without the files that no run in this thread has read, for a journal. Undefined if that is all of it. */
  readonly codeThatWasRead?: () => { readonly reference: string; readonly bytes: Uint8Array } | undefined;
}

/** Gives all scenarios of a folder the same messages. */
export function withMessages(messages: Messages, scenarios: readonly Scenario[]): readonly Scenario[] {
  const attach = (scenario: Scenario): Scenario => {
    const { withNodes } = scenario;
    return { ...scenario, messages, ...(withNodes && { withNodes: (nodes) => attach(withNodes(nodes)) }) };
  };
  return scenarios.map(attach);
}

/** The scenario as it is with this seed and these parameters: its script is drawn and its size is set. */
export function settled(scenario: Scenario, seed: number, parameters: Parameters): Scenario {
  const { drawScript, withParameters } = scenario;
  const nodes = nodeCountOf(scenario, parameters);
  const isSame = nodes === scenario.nodes && withParameters === undefined;
  const sized = isSame ? scenario : { ...scenario, ...withParameters?.(parameters), nodes };
  return drawScript === undefined ? sized : { ...sized, script: drawScript(seed) };
}

/** The nodes without the scenario's `outsideNode`. */
export function clusterNodes({ scenario, nodes }: Pick<World, "scenario" | "nodes">): readonly Node[] {
  return scenario.outsideNode === undefined ? nodes : nodes.slice(0, scenario.outsideNode);
}

export function nodeCountOf(
  { nodes, nodesParameter, withParameters }: Scenario,
  parameters: Parameters,
): number {
  const given = nodesParameter === undefined ? undefined : parameters[nodesParameter];
  return withParameters?.(parameters).nodes ?? Number(given ?? nodes);
}

/** Among more parameters, a misspelt name gets the nearest one instead of the list. */
const NAMES_LISTED_MAX = 20;

/** Parameters with defaults filled in, or a sentence that says what is wrong. */
export function resolveParameters(
  scenario: Scenario,
  written: Parameters,
): { readonly ok: true; readonly value: Parameters } | { readonly ok: false; readonly error: string } {
  const given = migrateParameters(scenario.parameters, written);
  const known = new Map(scenario.parameters.map((spec) => [spec.name, spec]));
  for (const name of Object.keys(given)) {
    if (!known.has(name)) {
      const names = Array.from(known.keys()).join(", ") || "none";
      const nearest = nearestName(name, known.keys());
      const isTypo =
        nearest !== undefined && known.size > NAMES_LISTED_MAX && editDistance(name, nearest) <= 2;
      const hint = isTypo ? `did you mean ${nearest}?` : `it has: ${names}`;
      return { ok: false, error: `${scenario.id} has no parameter "${name}"; ${hint}` };
    }
  }
  const value: Record<string, ParameterValue> = {};
  for (const spec of scenario.parameters) {
    const wanted = given[spec.name] ?? spec.initial;
    // Links and --set read a column named 2024 as a number.
    const chosen = spec.describesFile === true && typeof spec.initial === "string" ? String(wanted) : wanted;
    const problem = problemWith(spec, chosen);
    if (problem !== undefined) return { ok: false, error: problem };
    if (chosen === "" && isLeftOut(spec)) continue;
    value[spec.name] = spec.isSet === true ? namesIn(chosen).join("+") : chosen;
  }
  return { ok: true, value };
}

/** The members of a parameter that is a set, sorted and each once. */
export function namesIn(set: unknown): readonly string[] {
  const names = String(set ?? "").split(/[\s,+/]+/);
  return [...new Set(names.filter((name) => name !== ""))].sort();
}

/** Why the parameter cannot have this value, if it cannot. */
export function problemWith(spec: ParameterSpec, value: ParameterValue): string | undefined {
  if (typeof value !== typeof spec.initial)
    return `${spec.name} must be a ${typeof spec.initial}; got ${String(value)}`;
  if (spec.choices?.every((word) => word !== value) === true)
    return `${spec.name} must be one of ${spec.choices.join(", ")}; got ${String(value)}`;
  if (typeof value !== "number") return undefined;
  if (spec.isWhole === true && !Number.isInteger(value))
    return `${spec.name} must be a whole number; got ${value}`;
  if (spec.min !== undefined && value < spec.min)
    return `${spec.name} must be at least ${spec.min}; got ${value}`;
  if (spec.max !== undefined && value > spec.max)
    return `${spec.name} must be at most ${spec.max}; got ${value}`;
  return Number.isFinite(value) ? undefined : `${spec.name} must be a finite number`;
}

/** Reads each node's copy of the cluster-wide registries. Must not touch the nodes. */
export interface NameTables {
  readonly lookup: (node: Node, registry: string, name: Term) => Pid | undefined;
}
