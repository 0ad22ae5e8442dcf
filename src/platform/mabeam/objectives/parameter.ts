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
  | NumberParameter
  | (Common & { readonly type: "choice"; readonly choices: readonly Value[] });

export type Space = readonly Parameter[];
