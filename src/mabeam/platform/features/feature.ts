/**
 * The contract of a platform feature. A feature is a value, and a run takes a list of them; `compose.ts` makes the scenario.
 *
 * Wherever several features have a say, they have it in one order: by `order`, then by id. The order in which a user
 * lists them does not matter.
 */

import type { Mfa, Module, Node, Term } from "#beam/kernel/index.ts";
import type { ChildSpec } from "#beam/otp/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import type { Action } from "#beam/world/faults/action.ts";
import type { ActionSpec } from "#beam/world/faults/action-spec.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { EventMessages, Messages } from "#beam/world/messages.ts";
import type { RunResult } from "#beam/world/run-result.ts";
import type {
  ParameterSpec,
  Parameters,
  Resources,
  Scenario,
  ScenarioVariable,
  SummaryInput,
} from "#beam/world/scenario.ts";
import type { World } from "#beam/world/world.ts";
import type { ConfigSchema } from "#foundation/config/index.ts";
import type { StateMachine } from "#foundation/consensus/index.ts";
import type { Hook, HookValue } from "#foundation/hooks/index.ts";
import type { ServiceSpec } from "#foundation/service/index.ts";
import type { Catalogue, MetricDefinition } from "#foundation/telemetry/index.ts";
import type { ReadTrainedModel } from "#ml/learning/index.ts";
import type { AgentSettings } from "../../agents/agent-state.ts";
import type { OwnTeamIn } from "../../agents/own/team.ts";
import type { AgentRole } from "../../agents/role.ts";
import type { Interest, VariableDefinition } from "../../variable-definition/index.ts";
import type { Operation } from "../calls/hot-call.ts";
import type { OwnService } from "../readings/client-figures.ts";
import type { LearningTask } from "../setup/task.ts";
import type { FeatureSummary } from "./summary.ts";

interface FeatureOffer {
  readonly title: string;
  readonly description: string;
  /** Null while it has no target. */
  readonly action: Action | null;
  /** Whether it undoes an earlier action. */
  readonly isCure?: boolean;
}

/** What is known of a run before its files are read. */
export interface FeatureLayout<P = Parameters> {
  readonly parameters: P;
  /** The index of this feature's `extraNode`. Extra nodes follow the platform's, in the order of the features. */
  readonly extraNode: number;
}

/** What the code of a run is built from. Datasets may be closed over by modules, but never enter a process's state. */
export interface PlatformSetup<P = Parameters> extends FeatureLayout<P> {
  readonly resources: Resources;
  /** The digits or the user's table, without the rows that a feature has reserved. */
  readonly task: LearningTask;
}

export interface ClusterSetup<P = Parameters> extends PlatformSetup<P> {
  /** What the run's features have added to a hook. Processes use `hook.valuesIn(ctx)`. */
  valuesOf<T>(hook: Hook<T>): readonly T[];
}

/** What a feature adds to the code and the supervision tree of the platform's nodes. */
export interface ClusterExtension {
  readonly modules?: readonly Module[];
  /** Started by the root supervisor of a node, after the platform's own children. */
  readonly children?: (node: number) => readonly ChildSpec[];
  /** Those children that run on every node under their module's name, to be registered and health-checked. */
  readonly services?: readonly ServiceSpec[];
  /** Further state machines on the platform's Raft log. One gets the commands `[name, …]` and keeps its state under `name`. */
  readonly machines?: readonly StateMachine<Term>[];
  /** Of the hot calls of its servers. */
  readonly operations?: readonly Operation<never, unknown>[];
  readonly role?: AgentRole;
  /** For the telemetry server of every node. */
  readonly catalogue?: Catalogue;
  readonly metrics?: readonly MetricDefinition[];
  /** For the config server of every node. */
  readonly settings?: ConfigSchema;
  /** Other initial values of the agents' own settings there. A later feature's win. */
  readonly agentSettings?: Partial<AgentSettings>;
}

/**
 * Functions that take `nodes` must not touch them. They get the platform's nodes, followed by all extra nodes if the
 * feature has one itself or sets `readsExtraNodes`.
 */
export interface PlatformFeature<P = Parameters> extends FeatureSummary {
  /** Lower comes first; 0 if absent. */
  readonly order?: number;
  /** Parts that several features share. Each runs once if any feature needs it, and is no feature that a user can choose. */
  readonly needs?: readonly PlatformFeature[];
  readonly parameters?: readonly ParameterSpec[];
  /** Set in a user's feature. It gets nothing of a built-in feature with its id, and its actions and parameters hide built-in ones. */
  readonly isOwn?: true;
  /** Initial values of the platform's parameters that it needs in order to work. What only suits a demonstration belongs in a preset. */
  readonly defaults?: P;
  /** Other limits or titles for the platform's parameters, by name. */
  readonly narrow?: Readonly<Record<string, Pick<Partial<ParameterSpec>, "title" | "min" | "max">>>;
  /** On top of the platform's. */
  readonly campaignParameters?: P;
  /** What is wrong with the parameters or files, as a sentence. The platform's data has been checked by then. */
  readonly check?: (parameters: P, resources: Resources) => string | undefined;

  /** Present if a user's own agents replace the learning ones. It throws if the parameters give an impossible team. */
  readonly ownTeam?: OwnTeamIn;
  /** Whether a user's code has services, which the Registry page lists. */
  readonly hasServices?: boolean;
  /** The same feature without its team, and with an objective for the variables that the team changes. */
  readonly withBuiltInTuner?: () => PlatformFeature;
  /** Variables on the platform's Raft log. Agents search and vote on those that have a `measure`. */
  readonly variables?: readonly VariableDefinition[];
  /** What pages call them, by name. These are free text, such as the titles of their settings. */
  readonly variableLabels?: ReadonlyMap<string, string>;
  /** The titles of a user's metrics and settings, by their dotted names. */
  readonly titles?: ReadonlyMap<string, string>;
  /** Present if it is a user's service. `CLIENT_FIGURES` has the same value. */
  readonly service?: OwnService;
  /** The same variables in one run, where their initial values or measures depend on its parameters or data. */
  readonly variablesIn?: (setup: PlatformSetup<P>) => readonly VariableDefinition[];
  /** For actions: those of `variablesIn` that are not among `variables`, because only some runs have them. */
  readonly variableTargets?: readonly ScenarioVariable[];
  /** By name: what agents want of its live variables. Without any, each of their objectives stands for one. */
  readonly interests?: (setup: PlatformSetup<P>) => Readonly<Record<string, Interest>>;
  /** Takes rows away from the platform and the other features, such as a test split. It can keep them in `reserved`. */
  readonly reserveRows?: (task: LearningTask) => LearningTask;
  /** Its values for the hooks of the platform. */
  readonly hooks?: (setup: PlatformSetup<P>) => readonly HookValue[];
  /** Of the service-level objectives that `hooks` adds, so that a clash is refused before the run. */
  readonly objectiveIds?: readonly string[];
  readonly cluster?: (setup: ClusterSetup<P>) => ClusterExtension;
  /** The first process of one further node, which is no member of the cluster: `["root", "start", [supervisor, args]]`. */
  readonly extraNode?: (layout: FeatureLayout<P>) => Mfa;
  /** Whether that supervisor starts `outsideClientsOn`. */
  readonly hostsOutsideClients?: boolean;
  /** Whether its `OUTSIDE_CLIENTS` get an extra node of their own in a run where no feature hosts them. */
  readonly needsOutsideNode?: (parameters: P) => boolean;
  /** What pages call that node, in two or three words. */
  readonly extraNodeTitle?: string;
  /** What pages call a platform node that it makes something special, such as "pod". */
  readonly nodeTitle?: (parameters: P, node: number) => string | undefined;
  /** For a feature that runs processes on the extra node of another. */
  readonly readsExtraNodes?: boolean;
  /** The first process of a platform node, given the one that it has to start. */
  readonly boot?: (platformRoot: Mfa, layout: FeatureLayout<P>) => Mfa;
  /** Called before `check`. Of two features' settings for one link, the later one's count. */
  readonly network?: (layout: FeatureLayout<P>) => Pick<Scenario, "linkBetween" | "failureDomains">;
  /** The shortest latency that `network` gives a link. */
  readonly minLatencyUs?: number;
  /** Inputs that follow from its parameters. Called before `check`. */
  readonly script?: (layout: FeatureLayout<P>) => readonly InputRecord[];
  /** How long a node takes to start; campaigns allow restarts so much longer. */
  readonly startUpUs?: (parameters: P) => number;

  readonly checkers?: readonly Checker[];
  readonly whyExpected?: Scenario["whyExpected"];
  readonly nextHoldUs?: Scenario["nextHoldUs"];
  readonly warnings?: Scenario["warnings"];
  readonly actions?: readonly ActionSpec[];
  readonly messages?: EventMessages;
  readonly purposes?: Messages["purposes"];
  readonly charts?: Scenario["charts"];
  /** What Measure offers of it besides its charts, with ids that begin with its own. `given.measured` is its own measurement. */
  readonly results?: (nodes: readonly Node[], given: SummaryInput) => readonly RunResult[];
  readonly outcome?: Messages["outcome"];
  /** Its entries among the fault buttons. The first is the primary button of the feature's own preset. */
  readonly offers?: (nodes: readonly Node[]) => readonly FeatureOffer[];
  /** Kept for every second; `featureSample` reads it. */
  readonly sample?: (nodes: readonly Node[]) => unknown;
  /** What its rows on the Telemetry page need besides `sample`. It is also read between whole seconds, and is not exported. */
  readonly sampleTelemetry?: Scenario["sampleTelemetry"];
  /** Called after every event, with what it returned last; `featureMeasure` reads it. */
  readonly measure?: (world: World, previous: unknown) => unknown;
  /** Its section of `run --summary`, in front of the platform's fields. `given.measured` is its own measurement. */
  readonly summarize?: (nodes: readonly Node[], given: SummaryInput) => object;
  /** The fields of that section which the short text of `--summary` shows, each as its name or `[name, label]`, with a factor for its numbers. By default it shows all. */
  readonly keyResults?: readonly (string | readonly [name: string, label: string, scale?: number])[];
  /** The model that exports write, where it is not the best agent's. The last feature that has one wins. */
  readonly trainedModel?: ReadTrainedModel;
}
