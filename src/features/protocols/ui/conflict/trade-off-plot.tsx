/** The tried values between two interests' metrics, with both limits. */
import type { ReactNode } from "react";
import { figureText } from "../../../../analysis/tuning/wording.ts";
import { listed } from "../../../../engine/base/index.ts";
import { Control } from "../../../../web/picture/control.tsx";
import type { Point } from "../../../../web/picture/geometry.ts";
import { InterestColour } from "../../../../web/picture/interest.tsx";
import { Link, Polyline } from "../../../../web/picture/links.tsx";
import { fitted, placeText } from "../../../../web/picture/search/scales.ts";
import { Label, NodeShape } from "../../../../web/picture/shapes.tsx";
import type { Conflict, ConflictInterest, CoordinationData } from "../../view/assigns.ts";
import { momentText, titleOf } from "../activity-text.ts";
import { type Area, type Axis, axisFor, placeLabels } from "./layout.ts";
import { LimitLine } from "./limit-line.tsx";

interface PlotProps {
  readonly data: CoordinationData;
  readonly conflict: Conflict;
  readonly area: Area;
  readonly pair: Readonly<Record<"x" | "y", ConflictInterest>>;
  readonly onNextInterest: (along: "x" | "y") => void;
  readonly onLimit: ((interest: ConflictInterest, limit: number) => void) | undefined;
}

function conditionsText({ load, untilUs }: Conflict): string {
  if (untilUs === null) return "A trial adds a point at its end, unless it is cut short";
  return `Trials until ${momentText(untilUs)}${load ? `; ${load.name} per node: ${figureText(load.level, "", 2)}` : ""}`;
}

export function TradeOffPlot(props: PlotProps): ReactNode {
  const { data, conflict, area, pair, onLimit } = props;
  const frame = { x: 54, y: 68, width: area.width - 76, height: area.height - 112 };
  const levelsOf = ({ id, limit }: ConflictInterest): readonly number[] => [
    limit ?? 0,
    ...conflict.points.flatMap(({ levels }) => levels[id] ?? []),
  ];
  const axes = {
    x: axisFor(levelsOf(pair.x), frame.x, frame.x + frame.width),
    y: axisFor(levelsOf(pair.y), frame.y + frame.height, frame.y),
  };
  const marks = conflict.points.flatMap((point): Mark | [] => {
    const [x, y] = [point.levels[pair.x.id], point.levels[pair.y.id]];
    if (x === undefined && y === undefined) return [];
    const at = {
      x: x === undefined ? frame.x : axes.x.placeOf(x),
      y: y === undefined ? frame.y + frame.height : axes.y.placeOf(y),
    };
    return { ...point, at, unknown: x === undefined ? "x" : y === undefined ? "y" : null };
  });
  const limits = [
    pair.x.limit === null ? [] : { ...frame, x: axes.x.placeOf(pair.x.limit), width: 1 },
    pair.y.limit === null ? [] : { ...frame, y: axes.y.placeOf(pair.y.limit), height: 1 },
  ].flat();
  const noteSize = area.width < 400 ? 10 : 12;
  return (
    <>
      <Label at={{ x: 0, y: 11 }} anchor="start" size={15} isBold>
        {fitted(
          `The trade-off: ${listed(conflict.variables.map((name) => titleOf(data, name)))}`,
          area.width,
          16,
        )}
      </Label>
      <Label at={{ x: 0, y: 30 }} anchor="start" size={noteSize} tone="neutral">
        {fitted(conditionsText(conflict), area.width, noteSize - 1)}
      </Label>
      {(["y", "x"] as const).map((along) => (
        <Scale key={along} {...props} {...{ along, frame }} axis={axes[along]} />
      ))}
      <Points marks={marks} />
      {(["x", "y"] as const).map((along) => {
        const interest = pair[along];
        return interest.limit === null ? null : (
          <InterestColour key={interest.id} index={conflict.interests.indexOf(interest)}>
            <LimitLine
              {...{ interest, along, frame }}
              limit={interest.limit}
              axis={axes[along]}
              onChange={onLimit && ((limit) => onLimit(interest, limit))}
            />
          </InterestColour>
        );
      })}
      <PointLabels {...{ marks, frame, limits }} />
    </>
  );
}

function Scale(
  props: PlotProps & { readonly along: "x" | "y"; readonly frame: Area; readonly axis: Axis },
): ReactNode {
  const { conflict, area, pair, along, frame, axis, onNextInterest } = props;
  const { name, unit, isMaximized } = pair[along].quantity;
  const [isX, bottom, hasChoice] = [along === "x", frame.y + frame.height, conflict.interests.length > 2];
  const title = (
    <Label
      at={isX ? { x: area.width / 2, y: bottom + 33 } : { x: 0, y: 51 }}
      anchor={isX ? "middle" : "start"}
      size={12}
      tone="accent"
      isBold
    >
      {`${fitted(name, area.width - 135, 12)} (${isMaximized ? "higher" : "lower"} is better)${hasChoice ? " ⇄" : ""}`}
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
              size={11}
              tone="neutral"
            >
              {figureText(tick, unit)}
            </Label>
          </g>
        );
      })}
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
}

const TICK = 9;

const isNotable = ({ isInForce, isProposed }: Mark): boolean => isInForce || isProposed;
const toneOf = ({ isInForce, isProposed }: Mark) => (isProposed && !isInForce ? "vote" : undefined);

function Points({ marks }: Pick<PointsProps, "marks">): ReactNode {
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
            radius={isNotable(mark) ? 6.5 : 3}
            fill={toneOf(mark) ? "tint" : "solid"}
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

/** The labels of the plot's points. They are drawn last, so that no limit crosses them out. */
function PointLabels({ marks, frame, limits }: PointsProps): ReactNode {
  const hasPoints = marks.some(({ unknown }) => unknown === null);
  const labelled = marks
    // Among points, the label of a tick would read as that of a point near the axis.
    .filter((mark) => mark.unknown === null || isNotable(mark) || !hasPoints)
    .map((mark) => {
      const role = mark.isInForce ? "in force: " : mark.isProposed ? "proposed: " : "";
      return {
        ...mark,
        text: role + placeText(mark.place),
      };
    })
    .sort((a, b) => Number(isNotable(b)) - Number(isNotable(a)));
  const places = placeLabels(labelled, frame, limits);
  // The note keeps to the half of the plot that the horizontal limit and its handle leave free.
  const isLimitLow = limits.some(({ y }) => y > frame.y + frame.height / 2);
  const noteY = frame.y + (isLimitLow ? 0.3 : 0.7) * frame.height;
  return (
    <g className="decisions-points">
      {!hasPoints ? (
        <Label at={{ x: frame.x + frame.width / 2, y: noteY }} tone="neutral">
          {marks.length === 0
            ? "No trial has a result under this load yet"
            : "These trials measured only one axis"}
        </Label>
      ) : null}
      {labelled.map((mark, index) => {
        const at = places[index];
        return (
          at && (
            <Label
              key={JSON.stringify(mark.place)}
              at={at}
              size={12}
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
