/** A figure that says how a run went, as plain data. Measure, the samples' CSV and the goals of chapters read these. */

/** A sum over the run so far, a mean over it, or the value at its end. */
export type ResultKind = "total" | "mean" | "final";

export interface ResultLimit {
  readonly atLeast?: number;
  readonly atMost?: number;
}

export interface ResultSpec {
  /** Stable across releases, unlike the title, because users' files name it. */
  readonly id: string;
  readonly title: string;
  /** Empty for a plain number. */
  readonly unit: string;
  readonly kind: ResultKind;
  /** Absent where neither direction is known to be better. */
  readonly better?: "lower" | "higher";
  /** Of an objective or a constraint, in the result's unit. */
  readonly limit?: ResultLimit;
  /** If the result is the attainment of an objective, the title of that objective. */
  readonly objectiveTitle?: string;
  /** Marks the metric that the agents optimise. */
  readonly isTuned?: boolean;
  /** A count that a run lists only while it is above zero, such as that of the agents in some state. */
  readonly isZeroIfAbsent?: boolean;
}

export interface RunResult extends ResultSpec {
  /** Null while the run has none. */
  readonly value: number | null;
  /** A constraint was broken for some time, beyond chance. Its value over the whole run may still be within the limit. */
  readonly wasBreached?: boolean;
}

/** Runs of one scenario may list different results, because a chart gets its lines as the run goes on. */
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
