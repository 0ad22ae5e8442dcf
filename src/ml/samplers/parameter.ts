/** The types that describe a search space and a point in it. */

export type Value = number | string | boolean;
export type Point = Readonly<Record<string, Value>>;

interface Common {
  readonly name: string;
  /** Applies only where these parameters, which come before it, have one of these values. */
  readonly when?: Readonly<Record<string, readonly Value[]>>;
}

export type NumberParameter = Common & {
  readonly type: "float" | "int";
  readonly low: number;
  readonly high: number;
  /** Searches on a logarithmic scale; `low` must be above 0. */
  readonly log?: boolean;
  /** Only `low`, `low + step`, … up to `high`. Not with `log`. */
  readonly step?: number;
};

export type Parameter =
  NumberParameter | (Common & { readonly type: "choice"; readonly choices: readonly Value[] });

/**
 * A search space is a list of parameters, each with a `name` and a `type`.
 *
 * - A `"float"` or an `"int"` has `low` and `high`. `log: true` searches on a logarithmic scale, for which `low` must be above 0.
 *   `step` allows only `low`, `low + step` and so on, and cannot be combined with `log`.
 * - A `"choice"` has `choices`, which are strings, numbers or booleans.
 * - With `when: { optimizer: ["sgd"] }`, a parameter exists only where that earlier one has one of those values.
 */
export type Space = readonly Parameter[];
