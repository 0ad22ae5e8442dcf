/** A variable against time: the values that work, the trials, the approved range, the value in force, the best fixed value and the visitor's line. */

import type { PointerEvent, ReactNode } from "react";
import { formatCount, formatSeconds } from "#analysis/figures/numbers.ts";
import { labelVariable } from "#analysis/narration/variable-wording.ts";
import type { VariableValue } from "#mabeam/variables/index.ts";
import { TimeAxis } from "../../../../parts/picture/axes.tsx";
import { Control } from "../../../../parts/picture/control.tsx";
import { type Canvas, type LegendEntry, Picture } from "../../../../parts/picture/picture.tsx";
import { fitted, placeText } from "../../../../parts/picture/search/scales.ts";
import { NO_MOTION } from "../../../../parts/picture/search/search-layout.ts";
import { Badge, Box, Label } from "../../../../parts/picture/shapes.tsx";
import { describeRange } from "../../../../parts/range-shade.tsx";
import { preventScrolling, sliderProps } from "../../../../parts/slider-props.ts";
import type { RangeSpan, Step } from "../../view/assigns.ts";
import { describeStep, nameValue } from "../words.ts";
import { labelBand, listCells } from "./band-cells.ts";
import { Conditions, findPlateaus } from "./conditions.tsx";
import { Labels } from "./labels.tsx";
import { type Layout, layOut, listValueTicks, type Scene } from "./layout.ts";
import { LossStrips, listStrips } from "./loss-strips.tsx";
import { type Place, placeLabels, type Rectangle, surround, type WantedLabel } from "./place-labels.ts";
import "./tuning-picture.css";

interface TuningPictureProps {
  readonly scene: Scene;
  /** Each strip of losses ends with its total, for a picture that stands alone. */
  readonly hasTotals: boolean;
  readonly onMove: (value: VariableValue) => void;
  readonly onSelect: (step: string) => void;
}

const SIZES = { wide: { width: 720, height: 400 }, narrow: { width: 360, height: 420 } };
const PILL_HEIGHT = 24;

function describeApproved({ sign, bound }: RangeSpan): string {
  return `pre-approved ${sign > 0 ? "up" : "down"} to ${placeText([bound])}`;
}

function describeScene({ data, standings }: Scene): string {
  const { variable, path, approved, conditions, seconds } = data;
  const during = (fromS: number, toS: number | null): string =>
    toS === null ? `Since ${Math.round(fromS)} s` : `From ${Math.round(fromS)} to ${Math.round(toS)} s`;
  return [
    ...findPlateaus(seconds).map(
      ({ fromS, toS, perSecond }) => `${during(fromS, toS)}: ${formatCount(perSecond)} a second.`,
    ),
    ...conditions.map(({ fromS, toS, text }) => `${during(fromS, toS)}: ${text}.`),
    ...approved.map((range) => `${during(range.fromS, range.toS)}: ${describeApproved(range)}.`),
    ...path.map((step) => `At ${formatSeconds(step.atS)}: ${describeStep(variable, step)}.`),
    ...(standings?.best?.value == null
      ? []
      : [`The best fixed value is ${placeText([standings.best.value])}.`]),
  ].join(" ");
}

function listLegend({ data, standings, band, axis }: Scene, hasTotals: boolean): readonly LegendEntry[] {
  const swatch = (className: string): ReactNode => (
    <rect className={className} x={-10} y={-7} width={20} height={14} rx={3} />
  );
  const trial = { mark: <circle className="tuning-trial" r={5.5} />, text: "trial" };
  const controller = { mark: <path className="tuning-controlled" d="M-10 4H0V-4H10" />, text: "controller" };
  const trials = [
    ...(data.trials.length > 0 || data.tuner === "built-in" ? [trial] : []),
    ...(data.path.some(({ cause }) => cause === "controller") ? [controller] : []),
  ];
  const range = data.range
    ? [{ mark: <path className="tuning-range" d="M-10 0h20" />, text: describeRange(data.range) }]
    : [];
  if (standings === null) return [...trials, ...range];
  const ofBand =
    (band?.rows.length ?? 0) < axis.stops.length
      ? [
          { mark: swatch("tuning-works"), text: "works if fixed" },
          { mark: swatch("tuning-fails"), text: "does not" },
          { mark: swatch("tuning-frame"), text: "not run" },
        ]
      : [
          {
            mark: swatch("tuning-works"),
            text: `${nameValue(data.variable)}s that work, unknown to the agents`,
          },
        ];
  const losses =
    standings.unit === "events" ? "misses" : hasTotals ? "late or failed requests" : "losing requests";
  return [...ofBand, ...trials, { mark: swatch("tuning-loss"), text: losses }, ...range];
}

export function TuningPicture(props: TuningPictureProps): ReactNode {
  const { scene } = props;
  return (
    <Picture
      label="Value against time"
      description={describeScene(scene)}
      legend={listLegend(scene, props.hasTotals)}
      isFluid
      {...SIZES}
      {...NO_MOTION}
    >
      {(canvas) => <Plot {...props} canvas={canvas} />}
    </Picture>
  );
}

function outline(cells: readonly Rectangle[]): string {
  return cells
    .map(
      ({ left, right, top, bottom }) =>
        `M${left.toFixed(1)} ${top.toFixed(1)}H${right.toFixed(1)}V${bottom.toFixed(1)}H${left.toFixed(1)}z`,
    )
    .join("");
}

function Plot({
  scene,
  hasTotals,
  onMove,
  onSelect,
  canvas,
}: TuningPictureProps & { readonly canvas: Canvas }): ReactNode {
  const { data, standings, band, handle, endS } = scene;
  const strips = listStrips(scene);
  const layout = layOut(scene, canvas, strips.length, hasTotals);
  const { values, xOf, yOf, timeAxisY } = layout;
  const { left, right, top, bottom } = values;
  const cells = listCells(scene, layout);
  const ranges = listRangeAreas(scene, layout);
  const best = standings?.best?.value ?? null;
  const labels = placeLabels(
    [...labelPath(scene, layout), ...labelBand(scene, layout)],
    values,
    listObstacles(scene, layout),
  );
  return (
    <>
      <Conditions {...{ scene, layout }} />
      <rect
        className={standings ? "tuning-frame" : "tuning-slab"}
        x={left}
        y={top}
        width={right - left}
        height={bottom - top}
      />
      <path className="tuning-fails" d={outline(cells.filter(({ works }) => !works))} />
      <path className="tuning-approved" d={outline(ranges)} />
      <path className="tuning-works" d={outline(cells.filter(({ works }) => works))} />
      {listValueTicks(scene, layout)
        .filter((tick) => Math.abs(yOf(tick) - yOf(handle)) > PILL_HEIGHT / 2 + 7)
        .map((tick) => (
          <Label key={String(tick)} at={{ x: left - 10, y: yOf(tick) }} anchor="end" tone="quiet">
            {fitted(placeText([tick]), left - 10)}
          </Label>
        ))}
      <path
        className="tuning-bound"
        d={ranges.map(({ left, right, top }) => `M${left} ${top}H${right}`).join("")}
      />
      {best !== null && (
        <path className="tuning-best" d={`M${left} ${yOf(best)}H${xOf(band?.untilS ?? 0)}`} />
      )}
      <AgentsRange {...{ scene, layout }} />
      <VisitorsLine {...{ scene, layout, onMove }} />
      <AgentsPath {...{ scene, layout, onSelect }} />
      <Labels labels={labels} />
      <LossStrips {...{ strips, layout, hasTotals }} />
      <TimeAxis {...{ left, right }} y={timeAxisY} fromS={data.spanS[0]} toS={endS} textSize={13} />
    </>
  );
}

interface PartProps {
  readonly scene: Scene;
  readonly layout: Layout;
}

/** The limits within which the parameter `ranges` keeps the agents. */
function AgentsRange({ scene: { data }, layout: { values, yOf } }: PartProps): ReactNode {
  const { min, max } = data.range ?? {};
  if (min === undefined || max === undefined) return null;
  return (
    <path
      className="tuning-range"
      d={[min, max].map((end) => `M${values.left} ${yOf(end)}H${values.right}`).join("")}
    />
  );
}

/** `top` is the height of the bound, also for a range that leads downwards. */
function listRangeAreas({ data: { approved, spanS } }: Scene, { xOf, yOf }: Layout): readonly Rectangle[] {
  return approved.map(({ fromS, toS, start, bound }) => ({
    left: xOf(fromS),
    right: xOf(toS ?? spanS[1]),
    top: yOf(bound),
    bottom: yOf(start),
  }));
}

/** The value in force rises or falls at `x`, from the height `fromY` to `y`, and stays there until `right`. */
interface Stair extends Readonly<Record<"x" | "right" | "fromY" | "y", number>> {
  readonly isControlled: boolean;
}

function listStairs({ data: { path, spanS } }: Scene, { xOf, yOf }: Layout): readonly Stair[] {
  const changes = path.flatMap(({ atS, value, moves }) =>
    moves.length === 0
      ? { atS, value, isControlled: false }
      : moves.map((move) => ({ ...move, isControlled: move.cause !== "released" })),
  );
  return changes.map(({ atS, value, isControlled }, at) => ({
    x: xOf(atS),
    right: xOf(changes[at + 1]?.atS ?? spanS[1]),
    fromY: yOf(changes[at - 1]?.value ?? value),
    y: yOf(value),
    isControlled,
  }));
}

function isRollback({ cause }: Step): boolean {
  return cause === "rollback" || cause === "undo";
}

/** An adopted value changes nothing on the nodes, so its mark is as small as the controller's. */
function isMinor({ cause }: Step): boolean {
  return cause === "controller" || cause === "adopted";
}

function AgentsPath({
  scene,
  layout,
  onSelect,
}: PartProps & Pick<TuningPictureProps, "onSelect">): ReactNode {
  const { path, trials, spanS, variable, evidence } = scene.data;
  const { xOf, yOf } = layout;
  const stairs = listStairs(scene, layout);
  const trace = (isControlled: boolean): string =>
    stairs
      .filter((one) => one.isControlled === isControlled)
      .map(({ x, right, fromY, y }) => `M${x} ${fromY}V${y}H${right}`)
      .join("");
  return (
    <>
      <path className="tuning-path" d={trace(false)} />
      <path className="tuning-controlled" d={trace(true)} />
      <path
        className="tuning-trial-time"
        d={trials.map(({ atS, toS, value }) => `M${xOf(atS)} ${yOf(value)}H${xOf(toS ?? spanS[1])}`).join("")}
      />
      {trials.map(({ atS, value, toS }, at) => (
        <circle
          // biome-ignore lint/suspicious/noArrayIndexKey: two agents can try one value at the same moment.
          key={at}
          className="tuning-trial"
          data-running={toS === null}
          cx={xOf(atS)}
          cy={yOf(value)}
          r={TRIAL_RADIUS}
        />
      ))}
      {path.slice(1).map((step) => {
        const at = { x: xOf(step.atS), y: yOf(step.value) };
        const radius = markRadius(scene, layout, step);
        return (
          <Control
            key={step.id}
            label={`At ${formatSeconds(step.atS)}: ${describeStep(variable, step)}`}
            onPress={() => onSelect(step.id)}
          >
            <circle
              className="tuning-halo"
              data-selected={step.id === evidence?.step}
              cx={at.x}
              cy={at.y}
              r={radius + 4}
            />
            {step.cause === "controller" ? (
              <path
                className="tuning-move"
                d={`M${at.x} ${at.y - radius}l${radius} ${radius}l-${radius} ${radius}l-${radius}-${radius}z`}
              />
            ) : (
              <Badge
                {...{ at, radius }}
                sign={isRollback(step) ? "cross" : "tick"}
                tone={isRollback(step) ? "bad" : "vote"}
              />
            )}
          </Control>
        );
      })}
    </>
  );
}

/** A press anywhere in the plot moves the line there. A finger drags it by its handle, and scrolls the page elsewhere. */
function VisitorsLine({ scene, layout, onMove }: PartProps & Pick<TuningPictureProps, "onMove">): ReactNode {
  const { axis, fixed, handle, data } = scene;
  const { left, right, top, bottom } = layout.values;
  const [y, width] = [layout.yOf(handle), left - 5];
  const shareUnder = ({ clientX, clientY, currentTarget }: PointerEvent): number =>
    layout.shareAt(
      new DOMPoint(clientX, clientY).matrixTransform((currentTarget as SVGGElement).getScreenCTM()?.inverse())
        .y,
    );
  const label = `Your value of ${labelVariable(data.variable)}`;
  const slider = {
    ...sliderProps(label, { ...axis, shareUnder }, handle, onMove),
    ...(fixed === null && { "aria-valuetext": "none chosen" }),
    "aria-orientation": "vertical" as const,
  };
  return (
    <g className="tuning-line" {...slider}>
      <rect x={left} y={top} width={right - left} height={bottom - top} fill="transparent" />
      {fixed !== null && <path d={`M${left - 4} ${y}H${right}`} />}
      <g ref={preventScrolling}>
        <rect y={y - 22} width={left} height={44} fill="transparent" />
        <Box
          at={{ x: 2, y: y - PILL_HEIGHT / 2 }}
          width={width}
          height={PILL_HEIGHT}
          radius={PILL_HEIGHT / 2}
          tone="accent"
          fill="solid"
        >
          <Label at={{ x: (width - 10) / 2, y: PILL_HEIGHT / 2 }} isBold>
            {fixed === null ? "Try one" : fitted(`You: ${placeText([fixed])}`, width - 14)}
          </Label>
          <path className="tuning-arrows" d={`M${width - 11} 5l3.5 5h-7zm0 14l3.5-5h-7z`} />
        </Box>
      </g>
    </g>
  );
}

// The labels of the agents' path and of the best fixed value, and the marks and lines that no label may cover.

const TRIAL_RADIUS = 4.5;
/** Marks are small where decisions have less than this width each. */
const ROOM_PER_DECISION = 48;
/** The distances of a label from its line. The second clears a line that runs close beside it. */
const OFFSETS = [-13, 13, -26, 26];

function markRadius({ data }: Scene, { values }: Layout, step: Step): number {
  return isMinor(step) || (values.right - values.left) / data.path.length < ROOM_PER_DECISION ? 6 : 9;
}

export function listObstacles(scene: Scene, layout: Layout): readonly Rectangle[] {
  const { data, fixed, standings } = scene;
  const { xOf, yOf, values } = layout;
  const level = (y: number, left = values.left, right = values.right): Rectangle => ({
    left,
    right,
    top: y - 2,
    bottom: y + 2,
  });
  const stairs = listStairs(scene, layout).flatMap(({ x, right, fromY, y }) => [
    level(y, x, right),
    { left: x - 2, right: x + 2, top: Math.min(y, fromY), bottom: Math.max(y, fromY) },
  ]);
  return [
    ...stairs,
    ...data.path
      .slice(1)
      .map((step) => surround({ x: xOf(step.atS), y: yOf(step.value) }, markRadius(scene, layout, step) + 2)),
    ...listRangeAreas(scene, layout).map(({ left, right, top }) => level(top, left, right)),
    ...data.trials.map(({ atS, value }) => surround({ x: xOf(atS), y: yOf(value) }, TRIAL_RADIUS + 1)),
    ...data.trials.map(({ atS, toS, value }) => level(yOf(value), xOf(atS), xOf(toS ?? data.spanS[1]))),
    ...[fixed, standings?.best?.value].flatMap((value) => (value == null ? [] : level(yOf(value)))),
  ];
}

function listPlacesAlong(y: number, left: number, right: number): readonly Place[] {
  return [0.55, 0.4, 0.7, 0.25, 0.85, 0.12].flatMap((share) =>
    [-11, 11].map((offset): Place => ({ x: left + share * (right - left), y: y + offset, anchor: "middle" })),
  );
}

/** The selected decision chooses first, then the ranges and the best fixed value, and then the choices among the most values. */
export function labelPath(
  { data, standings, band }: Scene,
  { xOf, yOf, values }: Layout,
): readonly WantedLabel[] {
  const { path, approved, variable, evidence, tuner, spanS } = data;
  const [start, ...decisions] = path;
  // The legend names the controller's line, so its steps need no labels.
  const ranked = decisions
    .filter((step) => !isMinor(step) || step.id === evidence?.step)
    .toSorted(
      (a, b) =>
        Number(b.id === evidence?.step) - Number(a.id === evidence?.step) ||
        b.triedCount - a.triedCount ||
        b.atS - a.atS,
    );
  const [selected, ...others] = ranked.map((step): WantedLabel => {
    const [x, y] = [xOf(step.atS), yOf(step.value)];
    return {
      texts: [describeStep(variable, step), describeStep(variable, { ...step, triedCount: 0 })],
      tone: isRollback(step) ? "bad" : step.cause === "controller" ? "neutral" : "vote",
      isBold: true,
      places: OFFSETS.flatMap((offset): Place[] => [
        { x: x + 14, y: y + offset, anchor: "start" },
        { x: x - 14, y: y + offset, anchor: "end" },
        { x, y: y + 1.6 * offset, anchor: "middle" },
      ]),
    };
  });
  const best = standings?.best?.value;
  const ofBest: readonly WantedLabel[] =
    best == null
      ? []
      : [
          {
            texts: [`best fixed ${nameValue(variable)}, ${placeText([best])}`, "best fixed"],
            tone: "neutral",
            places: listPlacesAlong(yOf(best), values.left, xOf(band?.untilS ?? spanS[1])),
          },
        ];
  const ofRanges = approved.toReversed().map(
    (range): WantedLabel => ({
      texts:
        data.isFrozen && range.toS === null
          ? ["pre-approved, but frozen", "frozen"]
          : [describeApproved(range), "pre-approved"],
      tone: "vote",
      places: listPlacesAlong(yOf(range.bound), xOf(range.fromS), xOf(range.toS ?? spanS[1])),
    }),
  );
  const ofStart: readonly WantedLabel[] =
    start === undefined || tuner === "off"
      ? []
      : [
          {
            texts: ["agents"],
            tone: "vote",
            isBold: true,
            places: [13, -13].map((offset) => ({
              x: values.left + 5,
              y: yOf(start.value) + offset,
              anchor: "start",
            })),
          },
        ];
  return [...(selected ? [selected] : []), ...ofRanges, ...ofBest, ...ofStart, ...others];
}
