/** The tried values between two interests' metrics, with both limits. */
import type { ReactNode } from "react";
import { figureText, metricDescription } from "#analysis/trials/wording.ts";
import { listed } from "#beam/base/index.ts";
import { Control } from "../../../../../parts/picture/control.tsx";
import type { Point } from "../../../../../parts/picture/geometry.ts";
import { InterestColour } from "../../../../../parts/picture/interest.tsx";
import { Link, Polyline } from "../../../../../parts/picture/links.tsx";
import { fitted, placeText, textWidth } from "../../../../../parts/picture/search/scales.ts";
import { Label, NodeShape } from "../../../../../parts/picture/shapes.tsx";
import type { Conflict, ConflictInterest, CoordinationData } from "../../../view/proposals/assigns.ts";
import { titleOf } from "../activity-text.ts";
import { type Area, type Axis, axisFor, fitAxis, overlap, placeLabels } from "./layout.ts";
import { handleOf, LimitLine } from "./limit-line.tsx";

interface PlotProps {
  readonly data: CoordinationData;
  readonly conflict: Conflict;
  readonly area: Area;
  /** A figure is small, and its chapter is about the limits, so its axes are never broken. */
  readonly isFigure: boolean;
  readonly pair: Readonly<Record<"x" | "y", ConflictInterest>>;
  readonly onNextInterest: (along: "x" | "y") => void;
  readonly onLimit: ((interest: ConflictInterest, limit: number) => void) | undefined;
}

/** Labels beyond these would crowd the curve. The picture's description has every value. */
const LABELS_MAX = 6;
const LARGE_HEIGHT_MIN = 420;

/** The stretch of an axis that is within the interest's limit, as its start and its length. */
function allowedOn(
  { limit, quantity: { isMaximized } }: ConflictInterest,
  { min, max, placeOf }: Axis,
): readonly [number, number] {
  const [from, to] = [
    placeOf(isMaximized ? (limit ?? min) : min),
    placeOf(isMaximized ? max : (limit ?? max)),
  ];
  return [Math.min(from, to), Math.abs(to - from)];
}

/** The value in force is named here while the plot has no point for it, if there is room. */
function headingOf({ data, area, conflict: { variables } }: PlotProps, marks: readonly Mark[]): string {
  const isLabel = data.variables.some((one) => one.isLabel && variables.includes(one.spec.name));
  const heading = `What each ${isLabel ? "value of " : ""}${listed(variables.map((name) => titleOf(data, name)))} gives`;
  const place = variables.flatMap(
    (name) => data.variables.find(({ spec }) => spec.name === name)?.value ?? [],
  );
  if (place.length === 0 || marks.some(({ isInForce }) => isInForce)) return heading;
  const withValue = `${heading} (in force: ${placeText(place)})`;
  return fitted(withValue, area.width, 15) === withValue ? withValue : heading;
}

/** A ratio, such as headroom, needs its definition, which is the first clause of its description. */
function axisTitle(
  { quantity: { name, unit, isMaximized }, description }: ConflictInterest,
  width: number,
): string {
  const [clause = ""] = metricDescription(description).split(/[,.](?: |$)/);
  const defined = `${name}: ${clause.replace(/^[A-Z](?=[a-z ])/, (letter) => letter.toLowerCase())}`;
  if (clause !== "" && unit === "×" && fitted(defined, width, 13) === defined) return defined;
  return `${fitted(name, width - 125, 13)} (${isMaximized ? "higher" : "lower"} is better)`;
}

export function TradeOffPlot(props: PlotProps): ReactNode {
  const { conflict, area, pair, isFigure, onLimit } = props;
  const isLarge = !isFigure && area.height >= LARGE_HEIGHT_MIN;
  const frame = { x: 60, y: 60, width: area.width - 80, height: area.height - 104 };
  const axisOf = ({ id, limit }: ConflictInterest, from: number, to: number): Axis => {
    const levels = conflict.points.flatMap((point) => point.levels[id] ?? []);
    return isFigure ? axisFor([limit ?? 0, ...levels], from, to) : fitAxis(levels, limit, from, to);
  };
  const axes = {
    x: axisOf(pair.x, frame.x, frame.x + frame.width),
    y: axisOf(pair.y, frame.y + frame.height, frame.y),
  };
  const measured = conflict.points.flatMap((point): Mark | [] => {
    const [x, y] = [point.levels[pair.x.id], point.levels[pair.y.id]];
    if (x === undefined && y === undefined) return [];
    const at = {
      x: x === undefined ? frame.x : axes.x.placeOf(x),
      y: y === undefined ? frame.y + frame.height : axes.y.placeOf(y),
    };
    return { ...point, at, unknown: x === undefined ? "x" : y === undefined ? "y" : null };
  });
  // Among points, a tick would read as a point near the axis.
  const hasPoints = measured.some(({ unknown }) => unknown === null);
  const marks = measured.filter((mark) => mark.unknown === null || isNotable(mark) || !hasPoints);
  const limits = [
    pair.x.limit === null ? [] : { ...frame, x: axes.x.placeOf(pair.x.limit), width: 1 },
    pair.y.limit === null ? [] : { ...frame, y: axes.y.placeOf(pair.y.limit), height: 1 },
  ].flat();
  const lines = (["x", "y"] as const).flatMap((along) => {
    const interest = pair[along];
    const onChange = onLimit && ((limit: number) => onLimit(interest, limit));
    return interest.limit === null
      ? []
      : { interest, along, frame, onChange, limit: interest.limit, axis: axes[along] };
  });
  const [[x, width], [y, height]] = [allowedOn(pair.x, axes.x), allowedOn(pair.y, axes.y)];
  return (
    <>
      <Label at={{ x: 0, y: 11 }} anchor="start" size={15} isBold>
        {fitted(headingOf(props, marks), area.width, 15)}
      </Label>
      {lines.length > 0 && <rect className="decisions-allowed" {...{ x, y, width, height }} />}
      {(["y", "x"] as const).map((along) => (
        <Scale key={along} {...props} {...{ along, frame }} axis={axes[along]} />
      ))}
      {lines.map((line) => (
        <InterestColour key={line.interest.id} index={conflict.interests.indexOf(line.interest)}>
          <LimitLine {...line} />
        </InterestColour>
      ))}
      <Points {...{ marks, isLarge }} />
      <PointLabels
        {...{ marks, frame, limits, isLarge }}
        handles={lines.map(handleOf)}
        isUntried={conflict.isUntried && !conflict.hasVote}
      />
    </>
  );
}

function Scale(
  props: PlotProps & { readonly along: "x" | "y"; readonly frame: Area; readonly axis: Axis },
): ReactNode {
  const { conflict, area, pair, along, frame, axis, onNextInterest } = props;
  const { unit } = pair[along].quantity;
  const [isX, bottom, hasChoice] = [along === "x", frame.y + frame.height, conflict.interests.length > 2];
  const title = (
    <Label
      at={isX ? { x: area.width / 2, y: bottom + 33 } : { x: 0, y: 33 }}
      anchor={isX ? "middle" : "start"}
      tone="accent"
      isBold
    >
      {`${axisTitle(pair[along], area.width)}${hasChoice ? " ⇄" : ""}`}
    </Label>
  );
  return (
    <InterestColour index={conflict.interests.indexOf(pair[along])}>
      {axis.ticks.map((tick, at) => {
        const place = { [along]: axis.placeOf(tick) };
        return (
          <g key={tick}>
            <Link
              from={{ x: frame.x, y: frame.y, ...place }}
              to={{ x: frame.x + frame.width, y: bottom, ...place }}
              width={at === 0 ? 1 : 0.2}
            />
            <Label
              at={{ x: frame.x - 6, y: bottom + 13, ...place }}
              anchor={isX ? "middle" : "end"}
              tone="neutral"
            >
              {axis.ticks.length <= 4 || at % 2 === 0 ? figureText(tick, unit) : ""}
            </Label>
          </g>
        );
      })}
      {axis.breakPlace !== undefined && (
        <path
          className="decisions-break"
          transform={
            isX
              ? `translate(${axis.breakPlace} ${bottom}) rotate(90)`
              : `translate(${frame.x} ${axis.breakPlace})`
          }
          d="M-8 0l16 -6M-8 6l16 -6"
        />
      )}
      {hasChoice ? (
        <Control label={`Show another interest on the ${along} axis`} onPress={() => onNextInterest(along)}>
          {title}
        </Control>
      ) : (
        title
      )}
    </InterestColour>
  );
}

/** A value that was measured along one axis only is a tick on that axis, because a line would look like a limit. */
type Mark = Conflict["points"][number] & { readonly at: Point; readonly unknown: "x" | "y" | null };

interface PointsProps {
  readonly marks: readonly Mark[];
  readonly frame: Area;
  readonly limits: readonly Area[];
  readonly handles: readonly Area[];
  readonly isUntried: boolean;
  readonly isLarge: boolean;
}

const TICK = 9;

const isNotable = ({ isInForce, isProposed, isBase }: Mark): boolean => isInForce || isProposed || isBase;
const toneOf = ({ isInForce, isProposed }: Mark) => (isProposed && !isInForce ? "vote" : undefined);

function Points({ marks, isLarge }: Pick<PointsProps, "marks" | "isLarge">): ReactNode {
  const isOrdered = marks.every(({ place }) => place.length === 1 && typeof place[0] === "number");
  const curve = isOrdered
    ? marks.filter(({ unknown }) => unknown === null).sort((a, b) => Number(a.place[0]) - Number(b.place[0]))
    : [];
  return (
    <g className="decisions-points">
      <Polyline points={curve.map(({ at }) => at)} />
      {marks.map((mark) => {
        const [{ at, unknown }, key] = [mark, JSON.stringify(mark.place)];
        return unknown === null ? (
          <NodeShape
            key={key}
            at={at}
            tone={toneOf(mark)}
            radius={(mark.isInForce || mark.isProposed ? 8 : 4.5) * (isLarge ? 1.6 : 1)}
            fill="solid"
          />
        ) : (
          <Link
            key={key}
            from={at}
            to={{ ...at, [unknown]: at[unknown] + (unknown === "x" ? TICK : -TICK) }}
            tone={toneOf(mark) ?? "neutral"}
            width={isNotable(mark) ? 3 : 2}
          />
        );
      })}
    </g>
  );
}

const UNTRIED = "No trial has a result yet";

/** In a corner of the frame, or as near to it as the limits' handles allow. */
function placeHint(frame: Area, handles: readonly Area[], isLarge: boolean): Area | undefined {
  const [width, height] = [textWidth(UNTRIED, 13) + 8, 24];
  const x = isLarge ? frame.x + frame.width - width - 8 : frame.x + 8;
  return [0, 1, 2, 3]
    .map((step) => (isLarge ? frame.y + frame.height - 30 - step * height : frame.y + 12 + step * height))
    .map((y) => ({ x, y, width, height }))
    .find((box) => !handles.some((handle) => overlap(box, handle)));
}

/** The labels of the plot's points. They are drawn last, so that no limit crosses them out. */
function PointLabels({ marks, frame, limits, handles, isUntried, isLarge }: PointsProps): ReactNode {
  const labelled = marks
    .map((mark) => {
      const role = mark.isInForce
        ? "in force: "
        : mark.isProposed
          ? "proposed: "
          : mark.isBase
            ? "before: "
            : "";
      return {
        ...mark,
        isRequired: isNotable(mark),
        text: role + placeText(mark.place),
      };
    })
    .sort((a, b) => Number(b.isInForce) - Number(a.isInForce) || Number(b.isRequired) - Number(a.isRequired))
    .slice(0, LABELS_MAX);
  const size = isLarge ? 19 : 13;
  const hint = isUntried || marks.length === 0 ? placeHint(frame, handles, isLarge) : undefined;
  const places = placeLabels(labelled, frame, limits, { handles: handles.concat(hint ?? []), size });
  return (
    <g className="decisions-points">
      {hint && (
        <Label at={{ x: hint.x + hint.width / 2, y: hint.y + hint.height / 2 }} tone="neutral">
          {UNTRIED}
        </Label>
      )}
      {labelled.map((mark, index) => {
        const at = places[index];
        return (
          at && (
            <Label
              key={JSON.stringify(mark.place)}
              at={at}
              {...(isLarge && { size })}
              tone={toneOf(mark)}
              isBold={isNotable(mark)}
            >
              {mark.text}
            </Label>
          )
        );
      })}
    </g>
  );
}
