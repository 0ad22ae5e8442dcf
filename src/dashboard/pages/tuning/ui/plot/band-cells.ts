/** The band as rectangles, with labels for its largest areas. A value that was not run has no rectangle. */

import type { Band } from "#analysis/variants/band.ts";
import { listed } from "#beam/base/index.ts";
import type { VariableValue } from "#mabeam/variables/index.ts";
import { placeText } from "../../../../parts/picture/search/scales.ts";
import type { Layout, Scene } from "./layout.ts";
import { type Rectangle, spreadOver, type WantedLabel } from "./place-labels.ts";

export interface Cell extends Rectangle {
  readonly works: boolean;
}

/** A row is drawn at least this far above and below its value, so that it can be seen on a wide axis. */
const HALF_ROW_MIN = 7;
const LISTED_MAX = 3;

/** A row reaches halfway to the next value that the variable can have, and never into its neighbour. */
function measureRow(
  { axis, data }: Scene,
  { yOf, values }: Layout,
  rows: Band["rows"],
  at: number,
): Pick<Rectangle, "top" | "bottom"> {
  const { value } = rows[at] as Band["rows"][number];
  const y = yOf(value);
  const reach = (side: 1 | -1): number => {
    const next =
      data.variable.spec.type === "integer"
        ? Number(value) + side
        : axis.isNumeric
          ? value
          : axis.stops[axis.stops.indexOf(value) + side];
    const isOutermost = value === axis.stops.at(side === 1 ? -1 : 0);
    const own = next === undefined || isOutermost ? Infinity : Math.abs(yOf(next) - y) / 2;
    const neighbour = rows[at + side];
    return Math.min(
      Math.max(HALF_ROW_MIN, own),
      neighbour ? Math.abs(yOf(neighbour.value) - y) / 2 : Infinity,
    );
  };
  return { top: Math.max(values.top, y - reach(1)), bottom: Math.min(values.bottom, y + reach(-1)) };
}

/** Equal cells of a row are joined. */
export function listCells(scene: Scene, layout: Layout): readonly Cell[] {
  const { rows = [], periods = [] } = scene.band ?? {};
  return rows.flatMap((row, at) => {
    const cells: Cell[] = [];
    const heights = measureRow(scene, layout, rows, at);
    for (const [index, { fromS, toS }] of periods.entries()) {
      const works = row.works[index];
      if (works == null) continue;
      const left = row.works[index - 1] === works ? (cells.pop()?.left ?? 0) : layout.xOf(fromS);
      cells.push({ ...heights, left, right: layout.xOf(toS), works });
    }
    return cells;
  });
}

/** Consecutive periods in which the same values work. */
function listStretches({
  periods,
  rows,
}: Band): readonly { fromS: number; toS: number; working: readonly number[] }[] {
  const stretches: { fromS: number; toS: number; working: readonly number[] }[] = [];
  for (const [index, { fromS, toS }] of periods.entries()) {
    const working = rows.flatMap(({ works }, at) => (works[index] ? at : []));
    const isSame = stretches.at(-1)?.working.join() === working.join();
    if (rows.every(({ works }) => works[index] != null))
      stretches.push({ fromS: (isSame ? stretches.pop()?.fromS : undefined) ?? fromS, toS, working });
  }
  return stretches;
}

/** Names the area above the working values, that below them, and the narrowest band, each where it is largest. */
export function labelBand(scene: Scene, layout: Layout): readonly WantedLabel[] {
  const { band, axis, data } = scene;
  if (!band?.isComplete || band.rows.length === 0 || !axis.isNumeric) return [];
  const { rows } = band;
  const stretches = listStretches(band).map(({ fromS, toS, working }) => {
    const [lowest = 0, highest = 0] = [working[0], working.at(-1)];
    const across = { left: layout.xOf(fromS), right: layout.xOf(toS) };
    const [top, bottom] = [
      measureRow(scene, layout, rows, highest).top,
      measureRow(scene, layout, rows, lowest).bottom,
    ];
    return { working, lowest, highest, area: { ...across, top, bottom } };
  });
  const label = (
    text: string,
    areas: readonly Rectangle[],
    tone: "quiet" | "good",
  ): readonly WantedLabel[] => {
    const size = ({ left, right, top, bottom }: Rectangle): number => (right - left) * (bottom - top);
    return areas
      .toSorted((a, b) => size(b) - size(a))
      .slice(0, 1)
      .map((within) => ({
        texts: [text],
        tone,
        within,
        places: spreadOver(within),
        isBold: tone === "good",
      }));
  };
  const open = stretches.filter(({ working }) => working.length > 0);
  // "Only" is a claim about the neighbouring values too, so they must have been run.
  const isExact = ({ lowest, highest }: (typeof open)[number]): boolean =>
    data.variable.spec.type === "integer" &&
    Number(rows[highest + 1]?.value) - Number(rows[lowest - 1]?.value) === highest - lowest + 2;
  const [narrowest] = open
    .filter((one) => one.working.length <= LISTED_MAX && isExact(one))
    .toSorted((a, b) => b.area.right - b.area.left - (a.area.right - a.area.left));
  const texts = narrowest?.working.map((at) => placeText([rows[at]?.value as VariableValue])) ?? [];
  return [
    ...label(
      `only ${listed(texts)} work${texts.length > 1 ? "" : "s"}`,
      narrowest ? [narrowest.area] : [],
      "good",
    ),
    ...label(
      "too large",
      open.flatMap(({ highest, area }) =>
        highest < rows.length - 1 ? { ...area, top: layout.values.top, bottom: area.top } : [],
      ),
      "quiet",
    ),
    ...label(
      "too small",
      open.flatMap(({ lowest, area }) =>
        lowest > 0 ? { ...area, top: area.bottom, bottom: layout.values.bottom } : [],
      ),
      "quiet",
    ),
    ...label(
      "none of these works",
      stretches.flatMap(({ working, area }) =>
        working.length > 0 ? [] : { ...layout.values, left: area.left, right: area.right },
      ),
      "quiet",
    ),
  ];
}
