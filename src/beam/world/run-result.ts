/** A result is a number that says how a run went, as plain data. Sweeps, the CSV of samples and the goals of course chapters read results. */

/** How a result is aggregated: as a sum over the run so far, a mean over it, or the value at its end. */
export type ResultKind = "total" | "mean" | "final";

export interface ResultLimit {
  readonly atLeast?: number;
  readonly atMost?: number;
}

export interface ResultSpec {
  /** The result's id. Unlike the title, it is stable across releases, because users' files name it. */
  readonly id: string;
  readonly title: string;
  /** The unit, such as "ms"; empty for a plain number. */
  readonly unit: string;
  readonly kind: ResultKind;
  /** Which direction is better; absent if that is not known. */
  readonly better?: "lower" | "higher";
  /** The bound that an objective or a constraint sets on the result, in the result's unit. */
  readonly limit?: ResultLimit;
  /** If the result is the attainment of an objective, the title of that objective. */
  readonly objectiveTitle?: string;
  /** Marks the metric that the agents optimise. */
  readonly isTuned?: boolean;
  /** Marks a count that a run lists only while it is above zero, such as the number of agents in some state. */
  readonly isZeroIfAbsent?: boolean;
  /** Marks a result that a sweep lists after all others, and by which it compares its values only if asked to. */
  readonly isSupplementary?: boolean;
}

/** The id of a result that a user's model declares is this, followed by its name. */
export const MODEL_RESULT_PREFIX = "results/";
/** The id of the number of messages that a user's own agents have sent. Every run with such a team has this result. */
export const TEAM_MESSAGES_RESULT = "team/messages";

export function isModelResult({ id }: Pick<ResultSpec, "id">): boolean {
  return id.startsWith(MODEL_RESULT_PREFIX);
}

export interface RunResult extends ResultSpec {
  /** The result's value; null while the run has none. */
  readonly value: number | null;
  /** Whether a constraint was significantly violated for part of the run. The value over the whole run may still be within the limit. */
  readonly wasBreached?: boolean;
}

/** The union of the runs' results, without values. Runs of one scenario may list different ones, because a chart gains lines during a run. */
export function mergeResultSpecs(runs: Iterable<readonly RunResult[]>): readonly ResultSpec[] {
  const specs = new Map<string, ResultSpec>();
  for (const results of runs)
    for (const { value: _value, wasBreached: _wasBreached, ...spec } of results)
      if (!specs.has(spec.id)) specs.set(spec.id, spec);
  return [...specs.values()];
}

export function resultValue(results: readonly RunResult[], spec: ResultSpec): number | null {
  const found = results.find(({ id }) => id === spec.id);
  return found === undefined && spec.isZeroIfAbsent ? 0 : (found?.value ?? null);
}

/**
 * Distinct values of a text field of your agents, over all runs of a sweep. A field with more is left out of the results.
 * @limit Sweeps
 */
export const TEXT_VALUES_MAX = 20;

const QUOTED_ID = /^(agents\/.+?\/)"(.*)"$/s;
const ESCAPES: Readonly<Record<string, string>> = {
  a: "\x07",
  b: "\b",
  t: "\t",
  n: "\n",
  v: "\v",
  f: "\f",
  r: "\r",
  e: "\x1b",
};

/** Finds the result that a user has named. An agent's text may be written as an Elixir string, as in `agents/last/"agent_05"`. */
export function findResult<Spec extends ResultSpec>(results: readonly Spec[], id: string): Spec | undefined {
  const unquoted = id.replace(
    QUOTED_ID,
    (_, field: string, text: string) =>
      field + text.replace(/\\(.)/gs, (_, char: string) => ESCAPES[char] ?? char),
  );
  return results.find((one) => one.id === id) ?? results.find((one) => one.id === unquoted);
}
