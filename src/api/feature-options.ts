/** Public API: the types of `defineFeature`'s options. They are declared here, apart from those of the platform. */

import type { Checker } from "./define-checker.ts";
import type { Context, Module, Term } from "./processes.ts";
import type { ChildSpec } from "./supervisors.ts";

export type Scalar = number | string | boolean;

/** A parameter, setting or field: its default, or an object with the default and its limits. */
export type ValueOption =
  | Scalar
  | {
      readonly initial: Scalar;
      readonly title?: string;
      readonly min?: number;
      readonly max?: number;
      readonly isWhole?: boolean;
      readonly choices?: readonly string[];
    };

export interface MetricOption {
  /** A counter adds up, a gauge keeps the last value of each node, and a histogram gives quantiles. */
  readonly kind: "counter" | "gauge" | "histogram";
  readonly title?: string;
  /** Such as "ms". */
  readonly unit?: string;
  /** An event that feeds it, in place of `recordMetric`. */
  readonly event?: string;
  /** The field of that event that holds the value. Without it, a counter counts the events. */
  readonly field?: string;
}

/** A service-level objective: the share of the outcomes given to `recordOutcome` that has to be good. */
export interface ServiceObjectiveOption {
  /** Above 0 and below 1, such as 0.99. The rest is the error budget. */
  readonly target: number;
  readonly title?: string;
  /** What a good outcome is, such as "Reads hit the cache". */
  readonly goal?: string;
  /** The alert fires when both windows use the error budget so many times as fast as allowed. It resolves below half of that. Default: 2, or less for a target below 2/3. */
  readonly burnRate?: number;
  /** Both windows go from 1,000 to 600,000. Defaults: 2,000 and 8,000. */
  readonly shortWindowMs?: number;
  /** The alert cannot fire in the first half of the first long window. */
  readonly longWindowMs?: number;
  /** Fewer bad outcomes in the long window never fire the alert. Default: 3. */
  readonly minBadEvents?: number;
  /** So long without any outcome is an alert too; null for rare events. Default: 5,000. */
  readonly maxSilenceMs?: number | null;
}

/** The roles of a service's metrics, by which the dashboard shows its requests. They do not change the run. */
export interface RequestRoles {
  /** A counter of the requests that clients send, without their retries. */
  readonly sent: string;
  /** A histogram of the time that each answer took. Its unit is "ms" (the default), "s", "us" or "ns". */
  readonly latency: string;
  /** An answer that takes longer is late. */
  readonly withinMs: number;
  /** A counter of the requests that got no answer. Leave it out if none can fail. */
  readonly failed?: string;
  /** True if `failed` also counts the late answers. */
  readonly failedIncludesLate?: boolean;
  /** True if each failed request also records a latency. */
  readonly latencyIncludesFailed?: boolean;
  /** A gauge of the requests in a node's queue. */
  readonly waiting?: string;
  /** A gauge of the requests a second that a node could answer. The nodes' values are added up. */
  readonly capacity?: string;
  /** A numeric setting that the traffic is proportional to. A surge sets it to its `max`, or at most to ten times its initial value. */
  readonly traffic?: string;
}

/** Something that a user or a plan does to a service or an agent. Its functions must not wait. */
export interface ActionOption<State> {
  readonly title?: string;
  /** One sentence: what happens. */
  readonly summary?: string;
  /** A number needs `min` and `max`. */
  readonly fields?: Readonly<Record<string, ValueOption>>;
  /** Its words in a plan, with `{target}` and every field in braces. Default: "NAME on {target} FIELD {FIELD} …". */
  readonly phrase?: string;
  /** False keeps it out of the random requests of campaigns. */
  readonly inCampaigns?: boolean;
  /** Why it cannot be done now, or undefined. */
  whyRefused?(ctx: Context, fields: Readonly<Record<string, Scalar>>, state: State): string | undefined;
  /** Gives the next state. */
  run(ctx: Context, fields: Readonly<Record<string, Scalar>>, state: State): State;
  /**
   * Makes it a fault, which lasts until this function undoes it or its process exits. Gives the next state. It becomes the
   * action `cure_NAME`, which the fault menu offers.
   */
  cure?(ctx: Context, state: State): State;
  /** With `cure`: the words that pictures and charts put on its node or agent, such as "jammed". Default: the title. */
  readonly mark?: string;
}

/**
 * A gen_server that runs on every node under its module's name: supervised, registered and health-checked.
 *
 * @example
 * const service: Service<number> = {
 *   server: counter,
 *   args: 5,
 *   health: (_ctx, count) => (count > 100 ? { status: "degraded", reason: "too high" } : undefined),
 * };
 * const scenario = definePlatform({ features: [defineFeature({ id: "counting", services: [service] })] });
 * const options = { seeds: 1, until: "1s", parameters: { nodes: 1 } };
 * const count = (cluster: Cluster) => cluster.statesOf<number>("counter")[0];
 * (await measureScenario(scenario, { ...options, metrics: { count } })).metrics["count"]?.median; // => 5
 */
export interface Service<State> {
  /** A result of `defineServer`. While one of its callbacks waits, it answers no health check. */
  readonly server: Module;
  /** For its `init`. */
  readonly args?: Term;
  /** Names of other services, which the Services page shows. */
  readonly dependsOn?: readonly string[];
  /** Undefined means healthy. A service that does not answer is unhealthy anyway. */
  health?(
    ctx: Context,
    state: State,
  ): { readonly status: "degraded" | "unhealthy"; readonly reason: string } | undefined;
  /** Called with all settings, soon after the start and after every change. Gives the next state. */
  onConfig?(ctx: Context, settings: Readonly<Record<string, Scalar>>, state: State): State;
  /** By name. Their target is a node. */
  readonly actions?: Readonly<Record<string, ActionOption<State>>>;
}

/** What a hook knows of its agent. */
export interface AgentFacts {
  /** Such as "agent_03". */
  readonly name: string;
  /** From 0. */
  readonly index: number;
  /** Its name in the feature's `agents`. Null for a learning agent. */
  readonly kind: string | null;
  /** The names of all other agents in order, also of those that are down. */
  readonly peers: readonly string[];
  /** Only with the feature's option `network`: the names of its neighbours in order. In a ring they are the previous agent and the next one. */
  readonly neighbours?: readonly string[];
  /** In `onMessage`, the agent that sent the message with `sendToAgent`. Null otherwise. */
  readonly from: string | null;
  /** Training tasks so far. */
  readonly tasks: number;
  /** Of the last validation: the accuracy from 0 to 1 (R² for a regression), and the loss. Null before the first. */
  readonly accuracy: number | null;
  readonly validationLoss: number | null;
}

type Decision = "accept" | "reject" | "abstain";

export interface AgentBallot {
  readonly proposer: string;
  readonly changes: readonly { readonly variable: string; readonly from: Term; readonly to: Term }[];
  /** How the agent is about to vote, after measuring the proposal. In `agents` it is "accept" unless the variable can be measured. */
  readonly decision: Decision;
}

/**
 * What agents do: one kind in a feature's `agents`, or what its `agent` adds to the learning agents. Hooks run in the agent's
 * process and give the next state; one that returns nothing keeps it. They must not wait; see `runInBackground`.
 * [The guide](docs/agents.md) has examples and the guarantees.
 */
export interface AgentOptions<State> {
  /** The first state, unless `init` computes it. */
  readonly state?: State;
  /** Gives the first state, once the whole team has joined. */
  init?(ctx: Context, agent: AgentFacts): State;
  /** Runs every `everyMs`, from when the team has joined. */
  step?(ctx: Context, state: State, agent: AgentFacts): State | undefined;
  /** Default: 500. */
  readonly everyMs?: number;
  /** Only in `agents`: how many there are of this kind, or the name of the parameter that says so. Default: 10 for the only kind, otherwise 1. */
  readonly count?: number | string;
  /** Only in `agents`: what pages, exports and the summary show of a state. Default: its own fields. */
  fields?(state: State): Readonly<Record<string, Term>>;
  /** Only in `agents`: the text of a message that this kind sends, for the picture. */
  formatMessage?(message: Term): string;
  /** Only in `agent`. "live" (the default) ends with the process. "checkpoint" is saved and replicated, as in `agents`. */
  readonly keep?: "live" | "checkpoint";
  /** Only in `agent`: the agents that behave so. Default: all, also those added later. */
  readonly only?: readonly string[] | ((agent: { readonly name: string; readonly index: number }) => boolean);
  /** After every start and restart. */
  onStart?(ctx: Context, state: State, agent: AgentFacts): State | undefined;
  /** Only in `agent`. False skips the training task that is due. */
  mayTrain?(ctx: Context, state: State, agent: AgentFacts): boolean;
  /** Only in `agent`. */
  afterTask?(ctx: Context, state: State, agent: AgentFacts): State;
  /** Any message that is not the platform's: another agent's, a timer, the outcome of a proposal, or a background result. */
  onMessage?(ctx: Context, message: Term, state: State, agent: AgentFacts): State | undefined;
  /** What it leaves out stays as it is. The dashboard shows the reason beside the vote. */
  onVote?(
    ctx: Context,
    ballot: AgentBallot,
    state: State,
    agent: AgentFacts,
  ): { readonly state?: State; readonly decision?: Decision; readonly reason?: string } | undefined;
  /** By name. Their target is an agent. */
  readonly actions?: Readonly<Record<string, ActionOption<State>>>;
}

/** What a function in `results` can read besides the states of the whole team. */
export interface ResultFacts {
  /** The states of one kind of agent, by name. */
  states<State = Term>(kind: string): Readonly<Record<string, State>>;
  /** This run's value of one of the feature's `parameters`. */
  parameter<Value = number>(name: string): Value;
  /** The virtual time at which a state last changed. */
  readonly nowUs: number;
}

export interface PartOptions<AgentState> {
  /** Fixed for a run, which may set them. `readParameter` reads one. */
  readonly parameters?: Readonly<Record<string, ValueOption>>;
  /** Settings of the config server, which change at run time, by dotted names. A number needs `min` and `max`. */
  readonly settings?: Readonly<Record<string, ValueOption>>;
  /** What it adds to the platform's learning agents. */
  readonly agent?: AgentOptions<AgentState>;
  /** A team of your own in place of the learning agents, by kind. Its agents are numbered in this order, and never train. */
  // biome-ignore lint/suspicious/noExplicitAny: each kind has a state of its own type
  readonly agents?: Readonly<Record<string, AgentOptions<any>>>;
  /**
   * Only with `agents`: gives each its `neighbours`. The degree of a random network is a number or a parameter's name, and a pair has
   * two agents' names or indexes. [The guide](docs/agents.md#networks) has the details.
   */
  readonly network?:
    | "ring"
    | "grid"
    | { readonly random: number | string }
    | readonly (readonly (number | string)[])[];
  /**
   * Only with `agents`: [the model's results](docs/agents.md#results), as functions of the last state of each agent, by name. One that returns
   * true or false gives the time at which it first held.
   */
  readonly results?: Readonly<
    // biome-ignore lint/suspicious/noExplicitAny: each kind has a state of its own type
    Record<string, (states: Readonly<Record<string, any>>, team: ResultFacts) => number | boolean | null>
  >;
  /** A result of `defineServer` stands for a service without options. The root supervisor allows 12 restarts in 30 s. */
  // biome-ignore lint/suspicious/noExplicitAny: each service has a state of its own type
  readonly services?: readonly (Module | Service<any>)[];
  /** Further code that its processes start or spawn. */
  readonly modules?: readonly Module[];
  /** Further supervised processes on every node, which are neither registered as services nor health-checked. */
  readonly children?: readonly ChildSpec[];
  /** Their servers run only if a feature asks for them here. */
  readonly needs?: readonly ("lock" | "barrier" | "counter")[];
  /**
   * By dotted names. Each gets a chart, a line in the summary and a series in the exports. A node's values start again
   * when it or its telemetry server restarts.
   */
  readonly metrics?: Readonly<Record<string, MetricOption>>;
  /** Service-level objectives by name, which health follows. */
  readonly objectives?: Readonly<Record<string, ServiceObjectiveOption>>;
  /** A sentence for each of its events, with `{source}`, `{node}` and the event's fields in braces. */
  readonly events?: Readonly<Record<string, string>>;
  /** Its invariants. */
  readonly checkers?: readonly Checker[];
}
