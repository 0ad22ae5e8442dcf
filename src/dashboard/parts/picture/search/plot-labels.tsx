/** The labels of a search's plot: the current and the proposed value above it with the legend, and the tried values below. */

import type { ReactNode } from "react";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import type { Place, SearchData } from "#analysis/trials/search-data.ts";
import { Box, Label } from "../shapes.tsx";
import { MARGIN } from "./figure-grid.tsx";
import { placeText, textWidth, withoutOverlap } from "./scales.ts";
import { FEW, type Layout, TOP, toneAt } from "./search-layout.ts";

function legendOf({ points, specs, quantity, asOfUs }: SearchData): readonly string[] {
  const better =
    specs.length === 2 ? "larger dot is better" : `${quantity.isMaximized ? "higher" : "lower"} is better`;
  return [
    ...(asOfUs === undefined ? [] : [`as of ${formatSeconds(asOfUs / 1e6)}`]),
    ...(points.some(({ breaksConstraint }) => breaksConstraint) ? ["✕ misses an objective"] : []),
    ...(points.some(({ isEarlier }) => isEarlier) ? ["grey: earlier conditions"] : []),
    better,
  ];
}

/** The labels of the current and the proposed value above the plot, and as much of the legend as fits beside them. */
export function Markers({
  layout,
  yOf,
}: {
  readonly layout: Layout;
  readonly yOf: (place: Place) => number;
}): ReactNode {
  const { search, right, xOf } = layout;
  const { base, candidate } = search;
  const marks = [
    { place: base.place, text: `${base.isCurrent ? "current" : "was"} ${placeText(base.place)}` },
    ...(candidate
      ? [{ place: candidate.place, text: `${candidate.standing} ${placeText(candidate.place)}` }]
      : []),
  ]
    .map((mark) => ({ ...mark, x: xOf(mark.place), width: textWidth(mark.text) + 14, from: 0 }))
    .sort((a, b) => a.x - b.x);
  const end = right + MARGIN.right - 1;
  let free = 1;
  for (const [at, mark] of marks.entries()) {
    const needed = marks.slice(at).reduce((sum, { width }) => sum + width + 4, -4);
    const next = marks[at + 1];
    const crowding =
      next === undefined ? 0 : Math.max(0, (mark.width + next.width) / 2 + 4 - (next.x - mark.x)) / 2;
    mark.from = Math.max(free, Math.min(mark.x - mark.width / 2 - crowding, end - needed));
    free = mark.from + mark.width + 4;
  }
  const taken = marks.map(({ from, width }) => ({ text: "", from, to: from + width }));
  for (const text of legendOf(search)) {
    const width = textWidth(text, 12);
    const starts = [end - width, 1, ...taken.flatMap(({ from, to }) => [to + 8, from - width - 8])];
    const from = starts.find(
      (x) => x >= 1 && x + width <= end && taken.every((one) => x + width + 4 < one.from || x - 4 > one.to),
    );
    if (from !== undefined) taken.push({ text, from, to: from + width });
  }
  return (
    <>
      {marks.map(({ place, text, x, from, width }) => (
        <g key={text}>
          <path
            className="search-leader"
            data-tone={toneAt(search, place)}
            d={`M${Math.max(from + 8, Math.min(from + width - 8, x))} 18L${x} ${TOP - 2}V${yOf(place)}`}
          />
          <Box at={{ x: from, y: 1 }} {...{ width }} height={17} tone={toneAt(search, place)} fill="tint">
            <Label at={{ x: width / 2, y: 8.5 }} isBold tone={toneAt(search, place)}>
              {text}
            </Label>
          </Box>
        </g>
      ))}
      {taken.slice(marks.length).map(({ text, from, to }) => (
        // The width is an estimate, so a label at the right edge is anchored there.
        <Label
          key={text}
          at={{ x: to > end - 1 ? end : from, y: 9.5 }}
          anchor={to > end - 1 ? "end" : "start"}
          tone="quiet"
        >
          {text}
        </Label>
      ))}
    </>
  );
}

export function ValueTicks({
  layout: { search, axes, bottom, xOf },
}: {
  readonly layout: Layout;
}): ReactNode {
  const { base, candidate, points } = search;
  const { stops = [], isNumeric } = axes[0] ?? {};
  const tried =
    points.length > FEW || axes.length === 2
      ? stops.filter((_, at) => at % 16 === 0).map((value) => [value])
      : points.map(({ place }) => place).toReversed();
  const ends = (isNumeric ? [...stops.slice(0, 1), ...stops.slice(-1)] : stops).map((value) => [value]);
  const ticks = [
    base.place,
    ...(candidate ? [candidate.place] : []),
    ...(points.length > FEW ? [...ends, ...tried] : [...tried, ...ends]),
  ].map((place, at) => {
    const text = placeText(place.slice(0, 1));
    const [x, half] = [xOf(place), textWidth(text) / 2 + 2];
    return { place, text, x, from: x - half, to: x + half, isMarked: at <= (candidate ? 1 : 0) };
  });
  return withoutOverlap(ticks).map(({ place, text, x, isMarked }) => (
    <Label
      key={x}
      at={{ x, y: bottom + 10 }}
      isBold={isMarked}
      tone={isMarked ? toneAt(search, place) : "quiet"}
    >
      {text}
    </Label>
  ));
}
