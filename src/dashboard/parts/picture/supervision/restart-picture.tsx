/**
 * A supervision tree with a lifeline beside each process: where it ended, why, and in which order it came back. A restart
 * takes microseconds, so the axis is the order of the steps. Of a large tree it draws the rows that matter, and counts the rest.
 */
import { type ReactNode, use } from "react";
import type { Restart } from "#worker/assigns/supervision.ts";
import { formatDuration } from "../../widgets/format.ts";
import { counted, shortened, shortenLabel } from "../../widgets/words.ts";
import { Control } from "../control.tsx";
import { Lifeline } from "../lifeline.tsx";
import { type Canvas, type LegendEntry, Picture, type PictureProps, PictureWidth } from "../picture.tsx";
import { Box, Label } from "../shapes.tsx";
import type { Tone } from "../tone.ts";
import { type Lane, ruleCaptions } from "./restart-lanes.ts";

interface RestartPictureProps extends Pick<PictureProps, "playing" | "drawTimeUs"> {
  readonly lanes: readonly Lane[];
  readonly restart: Restart | null;
  /** No supervisor has seen the old processes end, so the restart has no duration. */
  readonly isFailover?: boolean;
  /** What a crash of the chosen process would do, by process; drawn while there is no restart. */
  readonly forecast: Readonly<Record<string, string>>;
  readonly chosen: string | undefined;
  readonly onChoose: (id: string) => void;
}

export const ROWS_MAX = 12;
const ROW = { wide: 40, narrow: 46 } as const;
const TOP = 34;
/** About the width of a letter in the picture's type. */
const LETTER = 7.2;

const POLICIES: Readonly<Record<string, string>> = { permanent: "", dynamic: "on demand" };

const LEGEND: readonly LegendEntry[] = [
  { mark: <Box at={{ x: -10, y: -7 }} width={20} height={14} radius={2} />, text: "supervisor" },
  { mark: <Box at={{ x: -10, y: -7 }} width={20} height={14} radius={7} />, text: "worker" },
  { mark: <Lifeline from={{ x: -10, y: 0 }} to={{ x: 10, y: 0 }} life="first" />, text: "running" },
  { mark: <Lifeline from={{ x: -10, y: 0 }} to={{ x: 10, y: 0 }} life="new" />, text: "new process" },
];

/** The rows to draw, in the tree's order: the crashed and the chosen process, the affected ones, their neighbours. Each comes with its ancestors. */
function rowsToDraw(
  props: Pick<RestartPictureProps, "lanes" | "restart" | "forecast" | "chosen">,
): readonly Lane[] {
  const { lanes, restart, forecast, chosen } = props;
  const byId = new Map<string | null | undefined, Lane>(lanes.map((lane) => [lane.id, lane]));
  const first = byId.get(restart?.steps[0]?.row ?? chosen);
  const at = first === undefined ? 0 : lanes.indexOf(first);
  const nearest = lanes
    .map((lane, index) => ({ lane, distance: Math.abs(index - at) }))
    .sort((a, b) => a.distance - b.distance)
    .map(({ lane }) => lane);
  const affected = nearest.filter(({ id, end }) => (restart === null ? id in forecast : end !== null));
  const kept = new Set<Lane>();
  for (const wanted of [first, byId.get(chosen), ...affected, ...nearest]) {
    const path: Lane[] = [];
    for (let lane = wanted; lane !== undefined && !kept.has(lane); lane = byId.get(lane.parent))
      path.push(lane);
    // Of a very deep tree, the first process brings only its nearest ancestors.
    if (kept.size === 0 || kept.size + path.length <= ROWS_MAX)
      for (const lane of path.slice(0, ROWS_MAX)) kept.add(lane);
  }
  return lanes.filter((lane) => kept.has(lane));
}

function Mark(props: {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly tone: Tone;
  readonly text: string;
}): ReactNode {
  const { x, y, width, tone, text } = props;
  return (
    <Box
      at={{ x: x - width / 2, y: y - 10 }}
      width={width}
      height={20}
      radius={10}
      tone={tone}
      fill={tone === "accent" ? "dashed" : "solid"}
    >
      <Label at={{ x: width / 2, y: 10 }} isBold>
        {text}
      </Label>
    </Box>
  );
}

interface LifeProps {
  readonly lane: Lane;
  readonly y: number;
  readonly left: number;
  readonly steps: number;
  /** Null while a restart is drawn. */
  readonly forecast: string | null;
  readonly canvas: Canvas;
}

function Life({
  lane: { end, startStep, isRunning },
  y,
  left,
  steps,
  forecast,
  canvas,
}: LifeProps): ReactNode {
  const right = canvas.width - 2;
  const width = canvas.isNarrow ? 30 : 104;
  const numbered = (step: number, word: string): string =>
    canvas.isNarrow ? String(step) : `${step}. ${word}`;
  const at = (x: number) => ({ x, y });
  const xOf = (step: number): number =>
    left + 10 + width / 2 + ((right - left - 20 - width) * (step - 1)) / Math.max(1, steps - 1);
  // The two marks of one process keep clear of each other, however many steps there are.
  const endX =
    end === null ? right : Math.min(xOf(end.step), startStep === null ? right : right - 1.5 * width - 12);
  const startX = startStep === null ? right : Math.max(xOf(startStep), endX + width + 2);
  return (
    <>
      <Lifeline from={at(left)} to={at(endX)} life={end === null && !isRunning ? "down" : "first"} />
      {forecast ? (
        <Mark
          x={(left + right) / 2}
          y={y}
          width={forecast.length * LETTER + 30}
          tone="accent"
          text={forecast}
        />
      ) : null}
      {end === null ? null : (
        <>
          <Lifeline from={at(endX)} to={at(startX)} life="down" />
          <Lifeline from={at(startX)} to={at(right)} life="new" />
          <Mark
            x={endX}
            {...{ y, width }}
            tone={end.isOwn ? "bad" : "warning"}
            text={numbered(end.step, end.word)}
          />
          {startStep === null ? null : (
            <Mark x={startX} {...{ y, width }} tone="good" text={numbered(startStep, "restarted")} />
          )}
        </>
      )}
    </>
  );
}

function Name(props: {
  readonly lane: Lane;
  readonly x: number;
  readonly y: number;
  readonly room: number;
  /** The whole height of its row can be pressed. */
  readonly row: number;
  readonly isChosen: boolean;
}): ReactNode {
  const { lane, x, y, room, row, isChosen } = props;
  const name = shortenLabel(lane.label, Math.floor((room - 10) / (LETTER + 0.4)));
  const width = Math.min(room, name.length * (LETTER + 0.4) + 18);
  const policy = POLICIES[lane.strategy ?? lane.restart ?? ""] ?? lane.strategy ?? lane.restart ?? "";
  return (
    <>
      <rect x={x} y={y - row / 2} width={room} height={row} fill="transparent" />
      <Box
        at={{ x, y: y - 12 }}
        width={width}
        height={24}
        radius={lane.kind === "worker" ? 12 : 3}
        tone={isChosen ? "accent" : "neutral"}
        fill={!lane.isRunning ? "down" : isChosen ? "solid" : "plain"}
      >
        <Label at={{ x: width / 2, y: 12 }}>{name}</Label>
      </Box>
      {width + policy.length * LETTER + 6 > room ? null : (
        <Label at={{ x: x + width + 5, y }} anchor="start" tone="quiet">
          {policy}
        </Label>
      )}
    </>
  );
}

/** A lane's longest caption that fits. Before a crash, the chosen process's supervisor explains the forecast by its strategy. */
function captionOf(lane: Lane, { lanes, restart, chosen }: RestartPictureProps, room: number): string {
  const { id, strategy, caption, shorterCaptions = [] } = lane;
  const isDeciding = restart === null && lanes.some((one) => one.id === chosen && one.parent === id);
  const captions =
    caption === "" && isDeciding && strategy !== null
      ? ruleCaptions(strategy)
      : [caption, ...shorterCaptions];
  return captions.find(({ length }) => length <= room) ?? shortened(captions.at(-1) ?? "", room);
}

function Tree(
  props: RestartPictureProps & { readonly rows: readonly Lane[]; readonly canvas: Canvas },
): ReactNode {
  const { rows, lanes, restart, forecast, chosen, onChoose, canvas } = props;
  const { width, height, isNarrow } = canvas;
  const [left, row] = isNarrow ? [170, ROW.narrow] : [250, ROW.wide];
  const steps = Math.max(1, ...lanes.flatMap(({ end, startStep }) => [end?.step ?? 0, startStep ?? 0]));
  const places = new Map<string | null, { readonly x: number; readonly y: number }>();
  for (const [index, { id, parent }] of rows.entries()) {
    const x = Math.min(left / 2, (places.get(parent)?.x ?? 2 - (isNarrow ? 13 : 20)) + (isNarrow ? 13 : 20));
    places.set(id, { x, y: TOP + index * row });
  }
  const hidden = lanes.filter((lane) => !places.has(lane.id));
  const affected = hidden.filter(({ id, end }) => (restart === null ? id in forecast : end !== null)).length;
  return (
    <>
      <Label at={{ x: width - 2, y: 8 }} anchor="end" tone="neutral">
        {restart === null
          ? "If the selected process crashes"
          : `In order${props.isFailover ? "" : `, within ${formatDuration(restart.tookUs)}`}`}
      </Label>
      {rows.map((lane, index) => {
        const { x = 0, y = 0 } = places.get(lane.id) ?? {};
        const above = places.get(lane.parent);
        const captionX = isNarrow ? x + 12 : left;
        const room = Math.floor((width - captionX) / 6.6);
        // Neighbours that share a cause say it once.
        const isRepeated = lane.caption !== "" && lane.caption === rows[index - 1]?.caption;
        const caption = isRepeated ? "" : captionOf(lane, props, room);
        return (
          <g key={lane.id}>
            {above && (
              <path
                className="picture-link"
                data-tone="quiet"
                d={`M${above.x + 6} ${above.y + 12}V${y}H${x}`}
              />
            )}
            <Life
              {...{ lane, y, left, steps, canvas }}
              forecast={restart ? null : (forecast[lane.id] ?? "")}
            />
            <Control label={`Select ${lane.label}`} onPress={() => onChoose(lane.id)}>
              <Name {...{ lane, x, y, row }} room={left - x - 4} isChosen={lane.id === chosen} />
            </Control>
            <Label
              at={{ x: captionX, y: y + (isNarrow ? 20 : lane.end === null ? 13 : 19) }}
              anchor="start"
              tone={lane.end === null ? undefined : lane.end.isOwn ? "bad" : "warning"}
            >
              {caption}
            </Label>
          </g>
        );
      })}
      {hidden.length === 0 ? null : (
        <Label at={{ x: 2, y: height - 8 }} anchor="start" tone={affected > 0 ? "warning" : "neutral"}>
          {`Not drawn: ${counted(hidden.length, "more process", "more processes")}${affected > 0 ? `, ${affected} affected` : ""}`}
        </Label>
      )}
    </>
  );
}

export function RestartPicture(props: RestartPictureProps): ReactNode {
  const { lanes, restart, forecast, playing, drawTimeUs } = props;
  const rows = rowsToDraw(props);
  // A smaller canvas keeps the text at its size.
  const widthPx = use(PictureWidth) ?? Number.POSITIVE_INFINITY;
  const heightAt = (row: number): number =>
    TOP + Math.max(5, Math.min(ROWS_MAX, lanes.length)) * row + (lanes.length > ROWS_MAX ? 6 : -8);
  const told = rows.flatMap(({ id, label, caption }) => {
    const text = restart === null ? forecast[id] : caption;
    return text ? `${label}: ${text}.` : [];
  });
  return (
    <Picture
      label="Supervision tree"
      description={told.join(" ")}
      legend={LEGEND}
      wide={{ width: Math.max(520, Math.min(720, widthPx)), height: heightAt(ROW.wide) }}
      narrow={{ width: Math.min(360, widthPx), height: heightAt(ROW.narrow) }}
      {...{ playing, drawTimeUs }}
    >
      {(canvas) => <Tree {...props} {...{ rows, canvas }} />}
    </Picture>
  );
}
