/**
 * The parameters of the Telemetry page, which links keep. `range` is the number of the last seconds, `all`, or `FROM-TO`.
 * `add`, `hide` and `split` list the ids of rows, separated by commas.
 */

import type { Span } from "../../assigns/board.ts";
import type { ViewParams } from "../../live-view.ts";

export const RANGE_S = { min: 10, initial: 60 } as const;

export function idsIn(params: ViewParams, name: "add" | "hide" | "split"): readonly string[] {
  const value = params[name];
  return typeof value === "string" ? value.split(",").filter((id) => id !== "") : [];
}

/** A range that cannot be read, or lies beyond the run, gives the initial one. */
export function spanOf({ range }: ViewParams, nowS: number, latestS: number): Span {
  const widened = (fromS: number, toS: number): Span => [fromS, Math.max(toS, fromS + RANGE_S.min)];
  const [, fromS, toS] = /^(\d{1,7})-(\d{1,7})$/.exec(String(range))?.map(Number) ?? [];
  if (fromS !== undefined && toS !== undefined && fromS < latestS) return widened(fromS, toS);
  if (range === "all") return widened(0, Math.ceil(latestS));
  const lengthS = Math.max(RANGE_S.min, Math.round(Number(range)) || RANGE_S.initial);
  // The axis stays where it is when a click on it rewinds the run.
  const endS = Math.ceil(Math.ceil(latestS) - nowS <= lengthS ? latestS : nowS);
  return widened(Math.max(0, endS - lengthS), endS);
}

/** The `range` of about `lengthS` seconds around a moment, moved to lie inside the run. */
export function rangeAround(centreS: number, lengthS: number, latestS: number): string {
  const wholeS = Math.max(RANGE_S.min, Math.round(lengthS));
  if (wholeS >= latestS) return "all";
  const fromS = Math.max(0, Math.min(Math.round(centreS - wholeS / 2), Math.ceil(latestS) - wholeS));
  return `${fromS}-${fromS + wholeS}`;
}
