/** The Map: a user's agents at their positions or as a network, coloured by a field, with their newest messages. */

import { memo, type ReactNode, useMemo } from "react";
import { listedUpTo, pluralize } from "#beam/base/index.ts";
import { listTicks } from "../../../../parts/charts/ticks.ts";
import { type Path, type Point, pathData, pointOn } from "../../../../parts/picture/geometry.ts";
import { type Canvas, type LegendEntry, Picture } from "../../../../parts/picture/picture.tsx";
import { textWidth } from "../../../../parts/picture/search/scales.ts";
import { Label } from "../../../../parts/picture/shapes.tsx";
import type { Tone } from "../../../../parts/picture/tone.ts";
import { shortened } from "../../../../parts/widgets/words.ts";
import type { MapLink, MapSpace, OwnArrow, OwnRow, TeamMap } from "../../view/own-team/assigns.ts";
import { createColourer } from "./field-colours.ts";
import { layOutGraph } from "./graph-layout.ts";
import {
  fitGraph,
  frameSpace,
  type MapPlaces,
  placeInSpace,
  routeAround,
  type SpaceFrame,
} from "./map-places.ts";
import {
  AgentList,
  AgentMark,
  FLUID,
  findAgentState,
  listColourLegend,
  listTroubleLegend,
  type TeamPictureProps,
} from "./team-parts.tsx";
import { abbreviateNumber, describeRow, describeTeam, valueText } from "./team-words.ts";

type Props = TeamPictureProps & { readonly map: TeamMap };

/** With more arrows than this, only those of the selected agent have a text. */
const TEXTS_MAX = 4;
/** The room for the bounds of a space, below it. */
const AXIS_ROOM = 16;
/** The room for the numbers of the y-axis, and for a word below the lowest agent. */
const [Y_AXIS_ROOM, CAPTION_ROOM] = [30, 14];
const CAPTIONS_UP_TO_AGENTS = 40;
/** More links than this cannot be followed one by one, so they stay straight. */
const BENT_UP_TO_LINKS = 600;

const drawArrowMark = (isLost: boolean): ReactNode => (
  <Arrows paths={[{ from: { x: -11, y: 0 }, to: { x: isLost ? 22 : 11, y: 0 } }]} isLost={isLost} />
);

export function TeamMapPicture(props: Props): ReactNode {
  const { data, map } = props;
  const { messages, rows, selected } = data;
  // On a space without links, the messages of all agents would hide the pattern.
  const isQuiet = map.space !== null && map.links.length === 0;
  const arrows = data.arrows.filter(
    ({ from, to }) => !isQuiet || from === selected?.id || to === selected?.id,
  );
  const tags = map.tags.filter((tag) => tag.length > 2 && tag !== "value");
  const legend: readonly LegendEntry[] = [
    ...listColourLegend(data.colouring ?? data.field),
    ...(map.pointers
      ? [
          {
            mark: <Pointers paths={[{ from: { x: -11, y: 0 }, to: { x: 9, y: 0 } }]} />,
            text: map.pointers.name,
          },
        ]
      : []),
    ...(Object.keys(map.space?.starts ?? {}).length > 0
      ? [{ mark: <circle className="team-starts" r={4} />, text: "start" }]
      : []),
    ...(messages.sent > 0 && !isQuiet
      ? [
          {
            mark: drawArrowMark(false),
            text: tags.length > 0 ? `message (${listedUpTo(3, tags)})` : "message",
          },
        ]
      : []),
    ...(messages.lost > 0 && !isQuiet ? [{ mark: drawArrowMark(true), text: "lost" }] : []),
    ...listTroubleLegend(rows),
  ];
  const shape =
    map.space === null
      ? `Their network has ${pluralize(map.links.length, "link")}.`
      : "Each stands at its x and y.";
  return (
    <Picture label="Map" description={`${describeTeam(data)} ${shape}`} legend={legend} {...FLUID}>
      {(canvas) =>
        map.space === null ? (
          <Network {...props} {...{ canvas, arrows }} />
        ) : (
          <Space {...props} {...{ canvas, arrows }} space={map.space} />
        )
      }
    </Picture>
  );
}

interface SceneProps extends Props {
  readonly canvas: Canvas;
  readonly arrows: readonly OwnArrow[];
}

/** An old copy stands beside its agent. */
function Network(props: SceneProps): ReactNode {
  const { agents, links, firstLinks, columns } = props.map;
  const { width } = props.canvas;
  const height = props.canvas.height - (props.map.caption === null ? 0 : CAPTION_ROOM);
  const shape = firstLinks ?? links;
  // biome-ignore lint/correctness/useExhaustiveDependencies: equal links may come in a new array, and a layout takes long.
  const layout = useMemo(
    () => layOutGraph(agents.length, shape, columns),
    [agents.length, shape.join(), columns],
  );
  const fit = useMemo(
    () => fitGraph(agents, layout, { width, height }, columns !== null),
    [agents, layout, width, height, columns],
  );
  const { radius } = fit;
  const copies = props.data.rows.flatMap(({ id, agent, isCopy }): (readonly [string, Point])[] => {
    const { x = 0, y = 0 } = fit.places.get(agent) ?? {};
    return isCopy
      ? [
          [
            id,
            {
              x: x + (x < width - 2.5 * radius ? 1.5 : -1.5) * radius,
              y: y + (y < 2 * radius ? 1 : -1) * radius,
            },
          ],
        ]
      : [];
  });
  return (
    <>
      <Links {...fit} {...{ agents, links }} />
      <Agents {...props} radius={radius} places={new Map([...fit.places, ...copies])} />
    </>
  );
}

function Space(props: SceneProps & { readonly space: MapSpace }): ReactNode {
  const { space, canvas, data, map } = props;
  const left = space.isBoard ? 0 : Y_AXIS_ROOM;
  const frame = frameSpace(space, { width: canvas.width - left, height: canvas.height - AXIS_ROOM });
  const { places, radius } = placeInSpace(data.rows, space, frame);
  const { box } = frame;
  const describeAxis = (name: "x" | "y"): string =>
    `${name} ${space[name].map((end) => valueText(Number(end.toPrecision(12)))).join(" to ")}`;
  return (
    <g transform={`translate(${left} 0)`}>
      {space.isBoard ? (
        <>
          <Board {...box} unit={frame.unit} />
          <Label at={{ x: canvas.width / 2, y: box.y + box.height + 10 }} tone="neutral">
            {describeAxis("x")}, {describeAxis("y")}
          </Label>
        </>
      ) : (
        <Axes {...{ space, frame }} />
      )}
      <path className="team-starts" d={traceStarts(places, space, frame)} />
      <path className="team-tails" d={traceTails(data.rows, { places, radius }, space, frame)} />
      <Links agents={map.agents} links={map.links} {...{ places, radius }} />
      <Agents {...props} {...{ places, radius }} />
    </g>
  );
}

function Axes({
  space,
  frame: { box, locate },
}: {
  readonly space: MapSpace;
  readonly frame: SpaceFrame;
}): ReactNode {
  const xs = listTicks(...space.x, 7).map((value) => ({ value, x: locate(value, 0).x }));
  const ys = listTicks(...space.y, 7).map((value) => ({ value, y: locate(0, value).y }));
  const grid = [
    ...xs.map(({ x }) => `M${x} ${box.y}v${box.height}`),
    ...ys.map(({ y }) => `M${box.x} ${y}h${box.width}`),
  ];
  return (
    <>
      <rect
        className="team-space"
        rx={8}
        x={box.x - 6}
        y={box.y - 6}
        width={box.width + 12}
        height={box.height + 12}
      />
      <path className="team-cells" d={grid.join("")} />
      {xs.map(({ value, x }, at) => (
        <Label
          key={value}
          at={{ x, y: box.y + box.height + 16 }}
          anchor={x > box.x + box.width - 16 ? "end" : "middle"}
          tone="neutral"
        >
          {`${at === 0 ? "x " : ""}${valueText(value)}`}
        </Label>
      ))}
      {ys.map(({ value, y }, at) => (
        <Label key={value} at={{ x: box.x - 9, y }} anchor="end" tone="neutral">
          {`${valueText(value)}`}
          {at === ys.length - 1 && (
            <tspan x={box.x - 9} dy={15}>
              y
            </tspan>
          )}
        </Label>
      ))}
    </>
  );
}

/** A ring at each agent's first position, and a line from there to its present one. */
function traceStarts(places: MapPlaces["places"], { starts }: MapSpace, { locate }: SpaceFrame): string {
  return Object.entries(starts)
    .map(([agent, start]) => {
      const from = locate(...start);
      const to = places.get(agent) ?? from;
      return `M${to.x} ${to.y}L${from.x} ${from.y}m-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0`;
    })
    .join("");
}

function Pointers({ paths }: { readonly paths: readonly Path[] }): ReactNode {
  return (
    <g className="team-pointers">
      <Arrows paths={paths} isLost={false} tone="vote" />
    </g>
  );
}

/** The word of each agent, below it, unless it would cover another agent or word. */
function Captions({ data: { rows }, map: { caption }, places, radius }: SceneProps & MapPlaces): ReactNode {
  if (caption === null || rows.length > CAPTIONS_UP_TO_AGENTS) return null;
  const taken = [...places.values()].map((place) => ({ ...place, across: 0.8 * radius, up: 0.8 * radius }));
  return rows.map(({ id, fields }) => {
    const [text, { x, y: middle }] = [
      shortened(String(fields?.[caption] ?? ""), 12),
      places.get(id) as Point,
    ];
    const [y, across] = [middle + radius + 8, textWidth(text) / 2];
    if (
      taken.some(
        (other) => Math.abs(other.x - x) < other.across + across && Math.abs(other.y - y) < other.up + 6,
      )
    )
      return null;
    taken.push({ x, y, across, up: 7 });
    return (
      <text key={id} className="team-text" textAnchor="middle" {...{ x, y }}>
        {text}
      </text>
    );
  });
}

/** A short line behind each agent shows from where it has come. A long way is left out: the agent has wrapped around an edge. */
function traceTails(
  rows: readonly OwnRow[],
  { places, radius }: MapPlaces,
  { before }: MapSpace,
  { locate, box }: SpaceFrame,
): string {
  return rows
    .map(({ id }) => {
      const [now, earlier] = [places.get(id), before[id]];
      if (now === undefined || earlier === undefined) return "";
      const from = locate(...earlier);
      const length = Math.hypot(from.x - now.x, from.y - now.y);
      if (length < radius || length > Math.max(box.width, box.height) / 2) return "";
      const end = pointOn({ from: now, to: from }, Math.min(1, (radius + 16) / length));
      return `M${now.x} ${now.y}L${end.x.toFixed(1)} ${end.y.toFixed(1)}`;
    })
    .join("");
}

const Board = memo(function Board({
  x,
  y,
  width,
  height,
  unit,
}: SpaceFrame["box"] & { readonly unit: number }): ReactNode {
  const lines = (length: number): readonly number[] =>
    Array.from({ length: Math.round(length / unit) - 1 }, (_, at) => (at + 1) * unit);
  return (
    <>
      <rect className="team-space" rx={6} {...{ x, y, width, height }} />
      <path
        className="team-cells"
        d={[
          ...lines(width).map((at) => `M${x + at} ${y}v${height}`),
          ...lines(height).map((at) => `M${x} ${y + at}h${width}`),
        ].join("")}
      />
    </>
  );
});

interface LinksProps extends MapPlaces {
  readonly agents: readonly string[];
  readonly links: readonly MapLink[];
}

const Links = memo(function Links({ agents, links, ...placed }: LinksProps): ReactNode {
  const paths = links.map((link) => {
    const [from, to] = link.map((at) => placed.places.get(agents[at] ?? "")) as [Point, Point];
    return links.length > BENT_UP_TO_LINKS ? { from, to } : routeAround(from, to, placed);
  });
  return <path className="team-links" d={paths.map(pathData).join("")} />;
});

/** The part of a path between two shares of its length. */
function cutPath(path: Path, start: number, end: number): Path {
  return { from: pointOn(path, start), to: pointOn(path, end), bend: (path.bend ?? 0) * (end - start) ** 2 };
}

function Agents(props: SceneProps & MapPlaces): ReactNode {
  const { data, arrows, places, radius, canvas } = props;
  const field = data.colouring ?? data.field;
  const colourOf = createColourer(field);
  const selected = data.selected?.id;
  // An arrow between two agents that touch would point backwards.
  const trace = <A extends Pick<OwnArrow, "from" | "to">>(arrow: A) => {
    const [from, to] = [places.get(arrow.from), places.get(arrow.to)];
    const share = from && to ? radius / Math.hypot(from.x - to.x, from.y - to.y) : 1;
    return from && to && share < 0.5
      ? { ...arrow, path: cutPath(routeAround(from, to, props), share, 1 - share) }
      : [];
  };
  const drawn = arrows.flatMap(trace);
  const { pointers, caption } = props.map;
  const values = data.rows.map(({ fields }) =>
    abbreviateNumber(fields?.[field?.name ?? ""], Math.floor(radius / 4.5)),
  );
  const hasValues = field?.type === "number" && !values.includes(undefined);
  const pathsOf = (isLost: boolean) => drawn.flatMap((one) => (one.isLost === isLost ? one.path : []));
  const hasFewTexts = drawn.length <= TEXTS_MAX || new Set(drawn.map(({ text }) => text)).size <= 1;
  const titled = drawn.filter(({ from, to }) => hasFewTexts || from === selected || to === selected);
  // In a space, the numbers of a crowd would hide its pattern.
  const isCrowd = props.map.space !== null && data.rows.length > 12;
  // Beside the colours of a number, an agent's own number would be taken for its value.
  const isNumbered =
    !isCrowd &&
    (hasValues || field?.type !== "number") &&
    radius >= (props.map.agents.length < 100 ? 11 : 14);
  return (
    <>
      <g className={pointers === null && caption === null ? undefined : "team-faint"}>
        <Arrows paths={pathsOf(false)} isLost={false} size={Math.min(9, radius + 2)} />
      </g>
      {pointers && <Pointers paths={pointers.arrows.flatMap(trace).map(({ path }) => path)} />}
      <Arrows paths={pathsOf(true)} isLost />
      <AgentList {...props} rows={data.rows}>
        {data.rows.map((row, at) => (
          <AgentMark
            key={row.id}
            id={row.id}
            label={describeRow(row, data.rows.length > 24 ? field?.name : undefined)}
            colour={colourOf(field === null ? undefined : row.fields?.[field.name])}
            value={hasValues ? values[at] : undefined}
            state={findAgentState(row)}
            isSelected={row.id === selected}
            {...{ radius, isNumbered }}
            {...(places.get(row.id) as Point)}
          />
        ))}
      </AgentList>
      <Captions {...props} />
      {listTexts(titled, props, canvas.width).map(({ text, x, y, isLost }) => (
        <text
          key={text}
          className="team-text"
          textAnchor="middle"
          data-tone={isLost ? "bad" : "neutral"}
          {...{ x, y }}
        >
          {text}
        </text>
      ))}
    </>
  );
}

/** Each different text once, beside the middle of its arrow, unless it would cover another or an agent. */
function listTexts(
  arrows: readonly (OwnArrow & { readonly path: Path })[],
  { places, radius }: MapPlaces,
  width: number,
) {
  const texts: (Point & Pick<OwnArrow, "text" | "isLost">)[] = [];
  for (const { path, isLost, text: whole } of arrows) {
    const text = shortened(whole, 28);
    const [middle, half] = [pointOn(path, 0.5), textWidth(text) / 2];
    const [x, y] = [Math.max(half, Math.min(width - half, middle.x)), Math.max(8, middle.y - 11)];
    const isClear = (other: (typeof texts)[number]): boolean =>
      other.text !== text &&
      (Math.abs(other.y - y) > 15 || Math.abs(other.x - x) > half + textWidth(other.text) / 2);
    const isApart = (agent: Point): boolean =>
      Math.abs(agent.y - y) > radius + 5 || Math.abs(agent.x - x) > radius + half;
    if (texts.length < TEXTS_MAX && texts.every(isClear) && [...places.values()].every(isApart))
      texts.push({ text, x, y, isLost });
  }
  return texts;
}

/** All the arrows are two paths, however many they are. A lost message ends halfway in a cross. */
function Arrows(props: {
  readonly paths: readonly Path[];
  readonly isLost: boolean;
  readonly size?: number;
  readonly tone?: Tone;
}): ReactNode {
  const { paths, isLost, size = 9, tone = "neutral" } = props;
  const at = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;
  const traceHead = (path: Path): string => {
    const [from, to] = [pointOn(path, 0.9), path.to];
    const angle = Math.atan2(from.y - to.y, from.x - to.x);
    const corner = (turn: number): string =>
      at({ x: to.x + size * Math.cos(angle + turn), y: to.y + size * Math.sin(angle + turn) });
    return `M${at(to)}L${corner(0.45)}L${corner(-0.45)}z`;
  };
  const ends = paths.map((path) => (isLost ? cutPath(path, 0, 0.5) : path));
  return (
    <g className="team-arrows" data-tone={isLost ? "bad" : tone} data-lost={isLost}>
      <path d={ends.map(pathData).join("")} />
      <path
        d={ends.map((path) => (isLost ? `M${at(path.to)}m-4-4l8 8m0-8l-8 8` : traceHead(path))).join("")}
      />
    </g>
  );
}
