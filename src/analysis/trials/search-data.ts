/** What the picture of a search shows. Plain data, for the Overview and for Decisions. */

import type { Evidence, Quantity, TriedValue } from "#mabeam/platform/index.ts";
import type { VariableRange } from "#mabeam/tuning/model/index.ts";
import type { VariableSpec, VariableValue } from "#mabeam/variables/index.ts";

/** A value for each of the picture's variables. */
export type Place = readonly VariableValue[];

export interface SearchPoint extends Omit<TriedValue, "values"> {
  readonly place: Place;
}

/** What has become of the value in question. */
export type Standing =
  "on trial" | "tried" | "proposed" | "forced" | "accepted" | "rejected" | "rolled back" | "undecided";

export interface SearchData {
  /** One variable, or the two of a map. */
  readonly specs: readonly [VariableSpec] | readonly [VariableSpec, VariableSpec];
  /** That of the first variable, if the parameter `ranges` gives it one. */
  readonly range?: VariableRange | undefined;
  /** What sentences call them. */
  readonly titles: readonly string[];
  readonly quantity: Quantity;
  /** The figures are changes in percent against `base`, because losses of different models cannot be compared. */
  readonly isRelative: boolean;
  readonly target: number | null;
  /** When the shown decision was last measured, if the variable has had other trials since. */
  readonly asOfUs?: number;
  /** A mean is infinite where training has diverged. */
  readonly points: readonly SearchPoint[];
  /** What the candidate is compared with. */
  readonly base: { readonly place: Place; readonly isCurrent: boolean };
  readonly candidate: { readonly place: Place; readonly standing: Standing } | null;
  /** Oldest first: a trial, its probation and a holdback. */
  readonly evidence: readonly (Evidence & { readonly place: Place })[];
}
