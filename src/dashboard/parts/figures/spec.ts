/** What a figure shows, as plain data. */

import { SCENARIO_OUTLINES } from "#catalog/outlines.ts";
import type { InputRecord, Parameters } from "#worker/protocol.ts";
import { firstPageOf, type PageId } from "../../state/navigation/index.ts";
import { DEFAULT_SEED } from "../../state/session-address.ts";

export interface FigureSpec {
  readonly scenario: string;
  readonly seed: number;
  readonly parameters: Parameters;
  readonly defects: readonly string[];
  /** The scripted inputs, which are applied without a press of a button, before or after `startUs`. */
  readonly inputs: readonly InputRecord[];
  /** The page whose `topicOf` draws it. */
  readonly page: PageId;
  /** The parameters of that page's view, which may choose among its pictures. */
  readonly params: Readonly<Record<string, unknown>>;
  /** The scrubber's range. The figure opens at its start and stops at its end. An action moves the end as far ahead again. */
  readonly startUs: number;
  readonly endUs: number;
  /** Virtual seconds per second. */
  readonly speed: number;
  /** The label of a button that only plays, in place of the picture's own action. */
  readonly button?: string | undefined;
}

export type FigureOptions = Pick<FigureSpec, "scenario"> & {
  readonly [K in keyof FigureSpec]?: FigureSpec[K] | undefined;
} & {
  /** In place of the preset that the scenario has today. */
  readonly preset?: Parameters | undefined;
};

/** How long a figure lasts, unless it says otherwise. */
export const SPAN_US = 10_000_000;

/** Fills in what the gallery would open the scenario with. `parameters` are added to its preset. */
export function figureSpec(options: FigureOptions): FigureSpec {
  const { scenario, seed = DEFAULT_SEED, defects = [], inputs = [], params = {}, startUs = 0 } = options;
  const outline = SCENARIO_OUTLINES.find(({ id }) => id === scenario);
  const {
    page = firstPageOf(scenario),
    endUs = startUs + SPAN_US,
    speed = outline?.defaultSpeed ?? 1,
  } = options;
  const parameters = { ...(options.preset ?? outline?.preset), ...options.parameters };
  return {
    scenario,
    seed,
    parameters,
    defects,
    inputs,
    page,
    params,
    startUs,
    endUs,
    speed,
    button: options.button,
  };
}
