/** The settings that a generated problem lets the agents tune: their ranges and scales. */

import { exp, ln } from "#beam/numeric/index.ts";
import { type Draws, rounded } from "./draws.ts";
import { itemAt } from "./item-at.ts";

export type Values = { readonly [name: string]: number | string };

export interface NumberSetting {
  readonly name: string;
  readonly min: number;
  readonly max: number;
  readonly isWhole: boolean;
  readonly scale: "linear" | "log";
}

export type Setting = NumberSetting | { readonly name: string; readonly choices: readonly string[] };

export function drawSetting(draws: Draws, name: string): NumberSetting {
  const isWhole = draws.chance(0.7);
  if (draws.chance(0.6)) {
    const min = draws.oneOf(isWhole ? [1, 1, 2, 5, 10, 100] : [0.001, 0.1, 1]);
    return { name, min, max: rounded(min * draws.logBetween(32, 1_000), 2), isWhole, scale: "log" };
  }
  const min = draws.oneOf(isWhole ? [0, 1, 10] : [0]);
  const span = isWhole ? Math.round(draws.logBetween(12, 2_000)) : draws.oneOf([1, 10, 100]);
  return { name, min, max: min + span, isWhole, scale: "linear" };
}

/** Where a value lies on its setting's scale, from 0 at `min` to 1 at `max`. */
export function positionOf({ min, max, scale }: NumberSetting, value: number): number {
  return scale === "log" ? ln(value / min) / ln(max / min) : (value - min) / (max - min);
}

/** The valid value that is nearest to a position. */
export function valueAt({ min, max, scale, isWhole }: NumberSetting, position: number): number {
  const value = scale === "log" ? min * exp(position * ln(max / min)) : min + position * (max - min);
  return Math.min(max, Math.max(min, isWhole ? Math.round(value) : rounded(value, 4)));
}

/** Grid intervals for each number, by how many settings there are. */
const INTERVALS = [400, 100, 32];

/** All combinations of the choices and of evenly spaced numbers. */
export function gridOf(settings: readonly Setting[]): readonly Values[] {
  const intervals = itemAt(INTERVALS, settings.length - 1);
  const axisOf = (setting: Setting): readonly (number | string)[] =>
    "choices" in setting
      ? setting.choices
      : [...new Set(Array.from({ length: intervals + 1 }, (_, step) => valueAt(setting, step / intervals)))];
  return settings.reduce<readonly Values[]>(
    (points, setting) =>
      axisOf(setting).flatMap((value) => points.map((point) => ({ ...point, [setting.name]: value }))),
    [{}],
  );
}

export function valuesText(values: Readonly<Record<string, unknown>>): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}=${typeof value === "number" ? rounded(value, 5) : value}`)
    .join(" ");
}
