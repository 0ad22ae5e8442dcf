/** How the n-th line of a chart looks: a colour token and a dash pattern, so that colour is never the only cue. */
import { type ChartLine, LINES_MAX } from "./chart-types.ts";
import { OTHERS_ID } from "./fold-lines.ts";

export interface SeriesStyle {
  readonly colour: string;
  readonly dash: string;
}

const GHOST_DASH = "4 3";
/** The style of every line of a compared run. */
export const GHOST_STYLE: SeriesStyle = { colour: "var(--text-hint)", dash: GHOST_DASH };

const DASHES = ["none", "9 2", "2 2", "10 3 2 3", "6 5", "1 4"];

export function seriesStyle(lines: readonly { readonly id: ChartLine["id"] }[], index: number): SeriesStyle {
  if (lines[index]?.id === OTHERS_ID) return { colour: "var(--text-hint)", dash: "1 3" };
  const slot = index % LINES_MAX;
  return {
    colour: `var(--series-${slot + 1})`,
    dash: DASHES[slot] ?? "none",
  };
}
