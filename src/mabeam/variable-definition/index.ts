/**
 * How a feature defines a variable. These types are public, and import nothing, so that the package's declarations do not
 * take in those of the whole platform. `tuning/processes/` checks and runs the definitions.
 */

// biome-ignore lint/suspicious/noExplicitAny: a list of definitions cannot infer a type for each; callbacks annotate their own
type Annotated = any;

/** What an agent knows when it measures a value or looks for one. */
export interface TuningContext {
  /** Its name, such as "agent_03". */
  readonly agent: string;
  /** Its number, from 0. */
  readonly agentIndex: number;
  /** Uniform in [0, 1) and seeded by the run. The two values of a comparison get the same numbers. */
  readonly random: () => number;
  /** The values of all variables by name, the platform's included. */
  readonly variables: Readonly<Record<string, Annotated>>;
  readonly parameters: Readonly<Record<string, number | string | boolean>>;
  /** Virtual time, for a workload that changes. */
  readonly nowUs: number;
}

/**
 * A number that each node computes from its own metrics, twice a second.
 *
 * @example
 * const hitRate: LiveMetric = { metric: "cache.hits", per: ["cache.hits", "cache.misses"] };
 * const latency: LiveMetric = { metric: "cache.read_ms", statistic: "p95" };
 * [hitRate.metric, latency.statistic]; // => ["cache.hits", "p95"]
 */
export interface LiveMetric {
  /** The id of a metric, such as "cache.hits". */
  readonly metric: string;
  /** Default: "rate" (per second) for a counter, and "mean" for a histogram or gauge. */
  readonly statistic?: "rate" | "mean" | "p50" | "p90" | "p95" | "p99";
  /** In place of a statistic: the counter divided by this one, or by the sum of these. */
  readonly per?: string | readonly string[];
}

/**
 * A limit on a live metric. It has one of `atMost` and `atLeast`.
 *
 * @example
 * const fewStale: Constraint = { metric: "cache.stale", per: "cache.hits", atMost: 0.05 };
 * fewStale.atMost; // => 0.05
 */
export interface Constraint extends LiveMetric {
  readonly atMost?: number;
  readonly atLeast?: number;
}

/**
 * What some of the agents want of a feature's live variables. Each agent speaks for one interest: it searches
 * for it, and votes on how a change moves it.
 *
 * @example
 * const fresh: Interest = { metric: "cache.stale", per: "cache.hits", limit: 0.05, agents: 4 };
 * fresh.limit; // => 0.05
 */
export interface Interest extends LiveMetric {
  /** Such as "Fresh reads". Default: its name. */
  readonly title?: string;
  /** Default "minimize". */
  readonly direction?: "minimize" | "maximize";
  /**
   * The worst value that it accepts; for a counter, per second and per node. A change that would take it past this is vetoed,
   * unless it improves a missed SLO.
   */
  readonly limit?: number;
  /** Its share of the agents, relative to the feature's other interests: 6 and 4 split ten agents so. Default: equal shares. */
  readonly agents?: number;
}

interface Common<T> {
  /** Lower-case letters, digits and _. */
  readonly name: string;
  /** The first value. A string or a structured value may have up to 2,000 characters. */
  readonly initial: T;
  /** Returns a reason or false to refuse a value, and undefined or true to allow it. It must be a pure function. */
  readonly validate?: (value: T) => string | boolean | undefined;
  /** Who may propose a value. Default: both. */
  readonly writers?: readonly ("agent" | "user")[];
  /**
   * With "consensus" the agents vote; that is the default with a `measure`, an `objective` or a `setting`. With any other rule a change takes effect
   * at once, and the rule merges one whose writer had not seen the current value. The default is then "last_write_wins".
   */
  readonly conflictRule?: "consensus" | "last_write_wins" | "min" | "max" | ((current: T, written: T) => T);
  /**
   * One measurement of a value by one agent, as a finite number. It may be noisy, but must take its randomness from
   * the context. If it throws or gives NaN, the run stops. A voting policy gets it as `loss`, negated if it is
   * maximized.
   */
  readonly measure?: (value: T, context: TuningContext) => number;
  /**
   * In place of `measure`: the live metric that judges a value. A candidate runs on a minority of the
   * nodes. While the objective is worse than its `target`, the agents take longer steps. Variables with the same
   * objective are searched together. Without either, agents do not search.
   */
  readonly objective?: LiveMetric & { readonly target?: number };
  /** With `objective`: limits on other live metrics. A value that keeps them beats any that does not. */
  readonly constraints?: readonly Constraint[];
  /** The path of the setting that takes its value. It needs an `objective`, or `agents` of your own that propose values. Without a setting, processes use `readVariable`. */
  readonly setting?: string;
  /** With `objective`: the counter of offered work. When its rate changes, old evidence is dropped, and no change is blamed. */
  readonly load?: string;
  /**
   * With `load`: the direction in which this number adds capacity. The agents then vote at the start on a pre-approved range,
   * within which a controller answers an overload at once. Without it, they learn the range from their first cure.
   */
  readonly addsCapacity?: "higher" | "lower";
  /** With `objective`: how long a new value takes to show its effect. Default 800. */
  readonly settleMs?: number;
  /** The name of what `measure` returns, for the dashboard. Default "cost", or "score" if it is maximized. */
  readonly metric?: string;
  /** Default "minimize". */
  readonly direction?: "minimize" | "maximize";
  /**
   * Measurements of each value in one comparison, from 1 to 1000. Default 8; 1 suits a measure without noise.
   */
  readonly samples?: number;
  /**
   * The virtual time of one measurement. A vote takes 2 × `samples` × `costUs`, which must fit into `deadlineMs`.
   * Default 1000.
   */
  readonly costUs?: number;
  /**
   * The values to try next, of which invalid ones are skipped. Strings and structured values have no other search. By
   * default a number moves in steps that halve down to 1/2048 of its range, and a boolean or choice tries its other
   * values.
   */
  readonly candidates?: (current: T, context: TuningContext) => readonly T[];
  /** The mean number of task intervals between an agent's searches; 0 for none. Default: the platform's setting. */
  readonly trialEveryTasks?: number;
}

interface NumberDefinition extends Common<number> {
  readonly type: "float" | "integer";
  readonly min: number;
  readonly max: number;
  /** With "log", steps are factors, and `min` must be above 0. Default "linear". */
  readonly scale?: "linear" | "log";
}

interface ChoiceDefinition extends Common<Annotated> {
  readonly type: "choice";
  /** Up to 64. */
  readonly choices: readonly (string | number)[];
}

/**
 * A variable on the platform's Raft log. A structured value is a JSON object or array with the fields and types of
 * `initial`, where `null` allows anything. Plans write it as `{ tries: 3 }`, and events and summaries show it as JSON
 * text.
 *
 * The protocols `refinement` and `negotiation` amend only numbers. A proposal that changes several variables is judged
 * by the mean of their relative gains.
 */
export type VariableDefinition =
  | NumberDefinition
  | ChoiceDefinition
  | (Common<boolean> & { readonly type: "boolean" })
  | (Common<string> & { readonly type: "string" })
  /** An object or array of JSON data. Every value must have the fields of `initial`, with the same types. */
  | (Common<Annotated> & { readonly type: "structured" });

/** A variable that takes what it leaves out of its type, range and initial value from a setting of its own feature. */
export interface SettingVariable extends Omit<Common<Annotated>, "initial" | "measure"> {
  /** The path of the setting that takes its value. */
  readonly setting: string;
  /** The live metric that judges a value, as for any other variable. Default: that of the feature's first interest. Without either, your own `agents` change the variable. */
  readonly objective?: LiveMetric & { readonly target?: number };
  readonly type?: undefined;
  /** A narrower range than the setting's. */
  readonly min?: number;
  readonly max?: number;
  readonly scale?: "linear" | "log";
}
