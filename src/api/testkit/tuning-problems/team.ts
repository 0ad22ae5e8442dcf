/** The agents of a generated problem in which they want different things. */

import { isMaximised, type Model } from "./model.ts";

export interface TeamInterest {
  readonly name: string;
  /** How its metric depends on the values. That of the first interest is the problem's own latency. */
  readonly model: Model;
  /** Whether its metric is a gauge, and not a histogram. */
  readonly isGauge: boolean;
  /** In the metric's unit. */
  readonly limit: number | undefined;
  readonly agents: number;
}

export interface Team {
  /** If not, each setting has the metric of one interest as its objective. */
  readonly isDeclared: boolean;
  readonly interests: readonly TeamInterest[];
  readonly protocol: string;
  readonly agentsPerNode: number;
}

/** The factor by which a figure is past the limit: at most 1 within it, and 0 without one. */
export function overLimit({ model, limit }: TeamInterest, figure: number): number {
  if (limit === undefined) return 0;
  return isMaximised(model.goal) ? limit / figure : figure / limit;
}
