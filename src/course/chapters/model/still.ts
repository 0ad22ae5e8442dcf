/** A figure at its end, for paper. A browser prints at once and cannot wait for a run, so `npm run generate -- chapter` draws it ahead. */

import type { FigureBlock } from "./chapter.ts";

/** The width of a figure in a chapter. */
export const COLUMN_PX = 720;

export interface Still {
  /** `runKeyOf` the figure when it was drawn. */
  readonly key: string;
  /** The page and the features whose style sheets the picture needs. */
  readonly page: string;
  readonly features?: readonly string[] | undefined;
  readonly outcome: string;
  readonly tone: string;
  /** The markup of the picture, as React wrote it. */
  readonly picture: string;
}

/** By the id of the figure. */
export type Stills = Readonly<Record<string, Still>>;

/** Everything in a figure's directive that decides what it shows at its end. */
export function runKeyOf(block: FigureBlock): string {
  const { scenario, seed, page, parameters, params, defects, plan, fromUs, untilUs, button } = block;
  const settings = Object.entries({ ...parameters, ...params }).map(([name, value]) => `${name}=${value}`);
  const faults = plan.map(({ text }) => text);
  const code = [block.code?.text, block.code?.given, block.link];
  const parts = [scenario, seed, page, ...settings, ...defects, ...faults, fromUs, untilUs, button, ...code];
  return parts.filter((part) => part !== undefined).join("; ");
}
