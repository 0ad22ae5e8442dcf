/** The values that have been tried: points with intervals for a number, bars for categories, and a map for two variables. */
import type { ReactNode } from "react";
import type { Place, SearchData, SearchPoint } from "#analysis/trials/search-data.ts";
import { figureText } from "#analysis/trials/wording.ts";
import type { Point } from "../geometry.ts";
import { Link } from "../links.tsx";
import { type Canvas, Picture } from "../picture.tsx";
import { Label } from "../shapes.tsx";
import { FigureGrid, MARGIN, TargetLabel } from "./figure-grid.tsx";
import { Markers, ValueTicks } from "./plot-labels.tsx";
import { type FigureAxis, figureAxis, fitted, nearestStop, placeText, type VariableAxis } from "./scales.ts";
import {
  axesOf,
  FEW,
  isAt,
  isFigureLeft,
  type Layout,
  meanText,
  NO_MOTION,
  pointAt,
  quantityText,
  TONES,
  TOP,
  toneAt,
  unitOf,
} from "./search-layout.ts";

interface SearchPlotProps {
  readonly search: SearchData;
  /** What the user is about to propose. */
  readonly draft?: Place | undefined;
  /** A click on a map chooses both values. */
  readonly onPick?: ((place: Place) => void) | undefined;
}

/** In percent. A diverged model would flatten all other points. */
const CHANGE_MAX = 100;
function describe(search: SearchData): string {
  const { titles, points, base, candidate, target } = search;
  const present = points.filter(({ isEarlier }) => !isEarlier);
  const tried = present.slice(-FEW).map((one) => `${placeText(one.place)}: ${meanText(search, one)}`);
  return [
    `${quantityText(search)} against ${titles.join(" and ")}.`,
    `${base.isCurrent ? "Current" : "Before"}: ${placeText(base.place)}.`,
    candidate === null ? "" : `${placeText(candidate.place)} is ${candidate.standing}.`,
    target === null ? "" : `Objective: ${figureText(target, unitOf(search))}.`,
    tried.length === 0
      ? "Nothing has been measured under the present conditions."
      : `Measured: ${tried.join("; ")}.`,
    present.length < points.length
      ? `${points.length - present.length} measured under earlier conditions.`
      : "",
  ].join(" ");
}

const SIZES = { wide: { width: 560, height: 220 }, narrow: { width: 360, height: 240 } };

export function SearchPlot(props: SearchPlotProps): ReactNode {
  return (
    <Picture label="Tried values" description={describe(props.search)} isFluid {...SIZES} {...NO_MOTION}>
      {(canvas) => <Scene {...props} canvas={canvas} />}
    </Picture>
  );
}

function Scene({ search, draft, onPick, canvas }: SearchPlotProps & { readonly canvas: Canvas }): ReactNode {
  const axes = axesOf(search);
  const [right, bottom] = [canvas.width - MARGIN.right, canvas.height - 20];
  const xOf = ([value = 0]: Place): number =>
    MARGIN.left + (right - MARGIN.left) * (axes[0]?.shareOf(value) ?? 0);
  const layout = { search, right, bottom, axes, xOf };
  return (
    <g className="search-scene">
      <path className="search-axis" d={`M${MARGIN.left} ${bottom}H${right}`} />
      {axes.length === 2 ? <TwoVariables {...{ layout, draft, onPick }} /> : <OneVariable layout={layout} />}
      {draft === undefined ? null : (
        <path className="search-draft" d={`M${xOf(draft)} ${TOP}V${canvas.height}`} />
      )}
      <ValueTicks layout={layout} />
    </g>
  );
}

/** It has room for all means. The interval of two or three samples is very wide, and runs off the plot. */
function axisFor(
  { search: { points, target, quantity, isRelative }, bottom }: Layout,
  isBars: boolean,
): FigureAxis {
  const means = [
    ...points.map(({ mean }) => (isRelative ? Math.min(mean, CHANGE_MAX) : mean)).filter(Number.isFinite),
    ...(target === null ? [] : [target]),
  ];
  // A value without a figure stands at the top, clear of the others.
  if (!isRelative && points.some(({ mean }) => mean === Infinity)) means.push(2 * Math.max(1, ...means));
  const [least, most] = [Math.min(...means), Math.max(...means)];
  const slack = 0.3 * (most - least || Math.abs(most) || 10);
  const floor = quantity.isLog ? least / 1.5 : least - slack;
  const ends = points
    .flatMap(({ interval }) => interval ?? [])
    .map((end) => Math.max(floor, Math.min(most + slack, end)));
  return figureAxis([...means, ...ends, ...(isBars ? [0] : [])], {
    top: TOP,
    bottom,
    mayBeLog: quantity.isLog && !isBars,
  });
}

function OneVariable({ layout }: { readonly layout: Layout }): ReactNode {
  const { search, right, axes, xOf } = layout;
  const { points, target } = search;
  const isBars = axes[0]?.isNumeric === false;
  const axis = axisFor(layout, isBars);
  const present = points
    .filter(({ isEarlier }) => !isEarlier)
    .toSorted((a, b) => xOf(a.place) - xOf(b.place));
  const barWidth = isBars ? Math.min(44, (0.6 * (right - MARGIN.left)) / (axes[0]?.stops.length ?? 1)) : 0;
  const line = present.map(({ place, mean }) => `${xOf(place)} ${axis.yOf(mean)}`).join("L");
  const isCrowded = present.length > FEW;
  const isBaseAbove =
    target !== null &&
    (pointAt(search, search.base.place)?.mean ?? target) > target &&
    axis.yOf(target) + 17 < layout.bottom;
  return (
    <>
      {points.length === 0 && target === null ? null : (
        <FigureGrid {...{ axis, right, target }} unit={unitOf(search)} />
      )}
      {isBars || present.length < 2 || isCrowded ? null : <path className="search-line" d={`M${line}`} />}
      <TargetLabel
        {...{ axis, right, target }}
        name="objective"
        crossings={[search.base, search.candidate ?? []].flat().map(({ place }) => xOf(place))}
        isBelow={isBaseAbove}
        unit={unitOf(search)}
      />
      <Markers layout={layout} yOf={(place) => axis.yOf(pointAt(search, place)?.mean ?? -Infinity)} />
      {points.map((point) => (
        <TriedValue
          key={`${point.place}${point.isEarlier}`}
          {...{ layout, axis, point, barWidth, isCrowded }}
        />
      ))}
    </>
  );
}

interface TriedValueProps {
  readonly layout: Layout;
  readonly axis: FigureAxis;
  readonly point: SearchPoint;
  /** 0 for a number. */
  readonly barWidth: number;
  readonly isCrowded: boolean;
}

function TriedValue({
  layout: { search, right, bottom, xOf },
  axis: { yOf },
  point,
  barWidth,
  isCrowded,
}: TriedValueProps): ReactNode {
  const { place, mean, interval, isEarlier } = point;
  const { base, candidate, isRelative } = search;
  const [x, y] = [xOf(place), yOf(mean)];
  const isMarked = !isEarlier && (isAt(place, base.place) || isAt(place, candidate?.place));
  const radius = isMarked ? 5 : isEarlier || isCrowded ? 2.5 : 4;
  const [isOff, isBar] = [isRelative && mean > CHANGE_MAX, barWidth > 0 && !isEarlier];
  const hasFigure =
    !isEarlier && (isMarked || (isBar && barWidth > 30) || isOff) && !(isRelative && mean === 0);
  const other = xOf(isAt(place, base.place) ? (candidate?.place ?? place) : base.place);
  const isLeft = isFigureLeft(x, other, [MARGIN.left, right]);
  // Other points lie along the line, so the figure stands below it where there is room.
  const meetsTarget = search.target !== null && Math.abs(yOf(search.target) - y - 12) < 6;
  const isBelow = barWidth === 0 && y + 17 < bottom && !meetsTarget;
  const at = {
    x: x + (isLeft ? -1 : 1) * (isBelow ? 5 : Math.max(9, barWidth / 2 + 4)),
    y: isBelow ? y + 13 : y,
  };
  return (
    <g
      className="search-point"
      data-tone={toneAt(search, place)}
      data-earlier={isEarlier}
      data-faint={radius < 4}
    >
      {isBar ? (
        <path className="search-bar" d={`M${x - barWidth / 2} ${yOf(0)}V${y}h${barWidth}V${yOf(0)}z`} />
      ) : null}
      {interval === null || isOff ? null : (
        <path d={whisker(x, yOf(interval[0]), yOf(interval[1]), radius < 4 ? 0 : 3)} />
      )}
      {isOff ? (
        <path className="search-solid" d={`M${x} ${y - 4}l5 8h-10z`} />
      ) : (
        <Dot at={{ x, y }} {...{ radius, point }} />
      )}
      {hasFigure ? (
        <Label at={at} anchor={isLeft ? "end" : "start"} isBold>
          {meanText(search, point)}
        </Label>
      ) : null}
    </g>
  );
}

function whisker(x: number, low: number, high: number, cap: number): string {
  return `M${x} ${low}V${high}M${x - cap} ${low}h${2 * cap}M${x - cap} ${high}h${2 * cap}`;
}

function Dot({
  at: { x, y },
  radius,
  point,
}: {
  readonly at: Point;
  readonly radius: number;
  readonly point: SearchPoint;
}): ReactNode {
  const side = 2 * radius;
  return point.breaksConstraint ? (
    <path
      className="search-cross"
      d={`M${x - radius} ${y - radius}l${side} ${side}m0 ${-side}l${-side} ${side}`}
    />
  ) : (
    <circle className="search-solid" cx={x} cy={y} r={radius} />
  );
}

/** A point is the larger and the more solid, the better its rank. */
function TwoVariables({
  layout,
  draft,
  onPick,
}: Omit<SearchPlotProps, "search"> & { readonly layout: Layout }): ReactNode {
  const { search, right, bottom, axes, xOf } = layout;
  const { points, base, candidate, quantity } = search;
  const [across, up] = axes as [VariableAxis, VariableAxis];
  const yOf = ([, value = 0]: Place): number => bottom - (bottom - TOP) * up.shareOf(value);
  const at = (place: Place): Point => ({ x: xOf(place), y: yOf(place) });
  const sign = quantity.isMaximized ? 1 : -1;
  const ranked = points.toSorted(
    (a, b) => Number(b.isEarlier) - Number(a.isEarlier) || sign * (a.mean - b.mean),
  );
  const present = ranked.filter(({ isEarlier }) => !isEarlier);
  return (
    <>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the handle and the form that types both values do the same by keys. */}
      <rect
        className="search-map"
        {...{ x: MARGIN.left, y: TOP, width: right - MARGIN.left, height: Math.max(0, bottom - TOP) }}
        onClick={({ currentTarget, clientX, clientY }) => {
          const { x, y, width, height } = currentTarget.getBoundingClientRect();
          onPick?.([nearestStop(across, (clientX - x) / width), nearestStop(up, 1 - (clientY - y) / height)]);
        }}
      />
      <SecondAxis {...{ layout, yOf }} />
      {ranked.map((point) => {
        const rank = point.isEarlier ? 0 : (1 + present.indexOf(point)) / present.length;
        return (
          <g
            key={`${point.place}${point.isEarlier}`}
            className="search-point"
            data-tone="accent"
            data-earlier={point.isEarlier}
            opacity={point.isEarlier ? 1 : 0.25 + 0.75 * rank}
          >
            <Dot at={at(point.place)} radius={2.5 + 3 * rank} point={point} />
          </g>
        );
      })}
      <Markers {...{ layout, yOf }} />
      {candidate === null ? null : (
        <Link from={at(base.place)} to={at(candidate.place)} tone={TONES[candidate.standing]} hasArrow />
      )}
      {[base.place, ...(candidate ? [candidate.place] : [])].map((place) => (
        <Ring key={String(place)} {...{ layout, place }} at={at(place)} />
      ))}
      {draft === undefined ? null : (
        <path className="search-draft" d={`M${MARGIN.left} ${yOf(draft)}H${right}`} />
      )}
    </>
  );
}

function SecondAxis({
  layout: { search, axes },
  yOf,
}: {
  readonly layout: Layout;
  readonly yOf: (place: Place) => number;
}): ReactNode {
  const stops = axes[1]?.stops ?? [];
  return (
    <>
      {[stops[0] ?? 0, stops.at(-1) ?? 0].map((value) => (
        <Label key={String(value)} at={{ x: MARGIN.left - 6, y: yOf([0, value]) }} anchor="end" tone="quiet">
          {fitted(placeText([value]), MARGIN.left - 4)}
        </Label>
      ))}
      <Label at={{ x: MARGIN.left + 4, y: TOP + 8 }} anchor="start" tone="quiet">
        {`↑ ${search.titles[1]}`}
      </Label>
    </>
  );
}

/** Around the current or the proposed values on a map, with their figure. */
function Ring({
  layout: { search, bottom },
  place,
  at: { x, y },
}: {
  readonly layout: Layout;
  readonly place: Place;
  readonly at: Point;
}): ReactNode {
  const point = pointAt(search, place);
  return (
    <>
      <circle className="search-ring" data-tone={toneAt(search, place)} cx={x} cy={y} r={7} />
      {point === undefined ? null : (
        <Label at={{ x, y: y + (y + 21 < bottom ? 15 : -15) }} isBold>
          {meanText(search, point)}
        </Label>
      )}
    </>
  );
}
