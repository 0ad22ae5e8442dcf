/** Props that give all plots the same look. Colours are tokens, so a change of theme needs no render. */

import { CHAR_WIDTH_PX } from "../ticks.ts";

/** Keys and screen readers are served by the figure around a plot and by its table. */
export const CHART = {
  accessibilityLayer: false,
  margin: { top: 20, right: 16, bottom: 0, left: 0 },
} as const;

export const GRID = { vertical: false, stroke: "var(--line)" } as const;

const TICK = { fill: "var(--text-hint)", fontSize: 13 } as const;

export const X_AXIS = { tick: TICK, stroke: "var(--line)", height: 22, tickSize: 4 } as const;

export const Y_AXIS = { tick: TICK, axisLine: false, tickLine: false, interval: 0 } as const;

/** The width of a y axis with these labels. */
export function fitAxisWidth(labels: readonly string[]): number {
  return Math.max(52, ...labels.map(({ length }) => length * CHAR_WIDTH_PX + 16));
}

export const LINE = { dot: false, strokeWidth: 1.5, isAnimationActive: false } as const;

export const LABEL = { fill: "var(--text-secondary)", fontSize: 13 } as const;

export const TOOLTIP = {
  isAnimationActive: false,
  separator: ": ",
  wrapperClassName: "chart-tooltip",
  contentStyle: { padding: "2px 8px", backgroundColor: "var(--surface)", border: "1px solid var(--line)" },
  itemStyle: { padding: 0, color: "var(--text)" },
} as const;
