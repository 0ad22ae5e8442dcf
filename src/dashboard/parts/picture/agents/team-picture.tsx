/** A team that learns: each row shows what its agent gets wrong, or what it knows where agents train on different classes. */
import { memo, type ReactNode } from "react";
import { FIGURES } from "#analysis/figures/named-figures.ts";
import { labelAgent, listedUpTo } from "#beam/base/index.ts";
import type { AgentsAdditions, RowNote, TeamData, TeamRow } from "#worker/assigns/agents.ts";
import type { AgentsSlots } from "../../slots/agents-slots.ts";
import type { LegendEntry } from "../picture.tsx";
import { fitted } from "../search/scales.ts";
import { AgentShape, Label } from "../shapes.tsx";
import { type AgentRow, AgentRows, type BodySize } from "./agent-rows.tsx";
import { DIGIT_SIDE, DigitInk } from "./digit-ink.tsx";
import { ARROW_MARK } from "./row-arrows.tsx";

export interface TeamPictureProps extends Pick<AgentsSlots, "answers"> {
  readonly team: TeamData;
  readonly served?: AgentsAdditions["served"];
  readonly trainsOn?: AgentsAdditions["trainsOn"];
  readonly hasNeverShared?: AgentsAdditions["hasNeverShared"];
  readonly onSelect: (agent: string) => void;
}

interface Row extends AgentRow {
  /** The agent's data; absent in a server's row. */
  readonly member?: TeamRow;
}

const SCORE_WIDTH = 54;
/** The least height of a row that has room for text. In a shorter row, a cell also fills from the left instead of from the bottom. */
const TEXT_HEIGHT_MIN = 12;
const SERVED: RowNote = { text: "clients get its snapshot", tone: "accent" };

const EXAMPLE_SIDE_MAX = 34;

/** Where every agent trains on every class, nearly all answers are right, and only the errors differ. */
const showsErrors = ({ team, trainsOn }: TeamPictureProps): boolean =>
  team.shows === "classes" && trainsOn === undefined;

export const TeamPicture = memo(function TeamPicture(props: TeamPictureProps): ReactNode {
  const { team, onSelect } = props;
  const scale =
    team.target === null ? DIGITS_SCALE : chooseErrorScale(team.rows.flatMap(({ errors }) => errors ?? []));
  const servers = team.servers.map((id): Row => ({ id, badge: "S", label: id, kind: "server" }));
  const title = {
    classes: showsErrors(props)
      ? `Errors by ${team.target === null ? "digit" : "class"}`
      : team.target === null
        ? "Digits it reads"
        : "By class",
    r2: "R²",
    interests: "Its interest",
  };
  return (
    <AgentRows
      label="Team"
      description={describe(team)}
      title={title[team.shows]}
      rows={[...servers, ...team.rows.map((member) => rowOf(member, props))]}
      arrows={team.arrows}
      selected={team.selected}
      legend={legendOf(props, scale)}
      noteWidth={team.shows === "interests" ? 320 : 200}
      {...(showsErrors(props) && team.examples?.length && { headingHeight: EXAMPLE_SIDE_MAX + 8 })}
      heading={(size) => <Heading {...props} {...size} />}
      body={({ id, member }, size) =>
        member ? (
          <Body {...props} {...size} {...{ member, scale }} />
        ) : (
          <BodyText {...size} text={id.replace(/^the /, "")} />
        )
      }
      onSelect={onSelect}
    />
  );
});

function scoreText({ shows }: TeamData, score: number): string {
  return shows === "r2" ? score.toFixed(3) : FIGURES.accuracy.format(score);
}

function rowOf(member: TeamRow, { team, served, answers }: TeamPictureProps): Row {
  const { agent, node, score, recall, interest, isWorking } = member;
  const isServed = served?.source === agent;
  const note = isServed && (member.note?.tone ?? "quiet") === "quiet" ? SERVED : member.note;
  const weak = team.classes.filter((_, label) => (recall[label] ?? 100) < 50);
  const facts = [
    `${agent} on ${node}`,
    score !== null && `${team.shows === "r2" ? "R²" : "accuracy"} ${scoreText(team, score)}`,
    weak.length > 0 && `mostly wrong on ${listedUpTo(10, weak)}`,
    team.shows === "interests" && interest,
    answers?.byAgent[agent] !== undefined && `${answers.title} ${answers.byAgent[agent]}`,
    note?.text,
  ];
  return {
    id: agent,
    badge: labelAgent(agent),
    label: facts.filter(Boolean).join(", "),
    tone: isWorking ? "accent" : note?.tone,
    fill: isWorking ? (isServed ? "solid" : "plain") : "dashed",
    note,
    member,
  };
}

function describe({ rows, arrows, sendsModels }: TeamData): string {
  const working = rows.filter(({ isWorking }) => isWorking).length;
  const messages = arrows.map(({ from, to }) => `from ${from} to ${to}`).join(", ");
  const exchange =
    arrows.length === 0 ? "" : ` ${sendsModels ? "Models" : "Messages"} just went ${messages}.`;
  return `${working} of ${rows.length} agents are working.${exchange}`;
}

const listErrorLegend = ({ highPercent }: ErrorScale): readonly LegendEntry[] => [
  { mark: <circle className="agent-errors-low" r={7} />, text: "share that it gets wrong" },
  { mark: <circle className="agent-errors-high" r={10} />, text: `${highPercent}% or more` },
];

function legendOf(
  { team, served, trainsOn, hasNeverShared }: TeamPictureProps,
  scale: ErrorScale,
): readonly LegendEntry[] {
  if (team.shows === "interests") return [];
  const cell = (kind: string, text: string): LegendEntry => ({
    text,
    mark: <rect className={`agent-cells-${kind}`} x={-8} y={-8} width={16} height={16} rx={3} />,
  });
  const cells = trainsOn
    ? [
        cell("trained", "trains on it"),
        hasNeverShared ? cell("empty", "has never seen it") : cell("learnt", "learnt from others"),
      ]
    : team.shows === "r2"
      ? [cell("known", "1 is a perfect fit")]
      : listErrorLegend(scale);
  return [
    { mark: ARROW_MARK, text: `${team.sendsModels ? "model" : "message"} sent (a sample)` },
    ...cells,
    ...(team.rows.some(({ agent }) => agent === served?.source)
      ? [{ mark: <AgentShape at={{ x: 0, y: 0 }} radius={9} fill="solid" />, text: "its snapshot is served" }]
      : []),
    ...(team.shows === "classes" && trainsOn
      ? [{ mark: null, text: "mean of up to three validations" }]
      : []),
  ];
}

function Heading(props: TeamPictureProps & BodySize): ReactNode {
  const { team, answers, width, height } = props;
  if (team.shows !== "classes") return null;
  const step = (width - SCORE_WIDTH) / team.classes.length;
  const isDigits = team.target === null;
  const [y, longest] = [height / 2, Math.max(...team.classes.map(({ length }) => length))];
  // A name that is cut to a letter or two is useless, so narrow cells get a heading with the number of classes instead.
  const hasNames = step >= 8 * Math.min(4, longest) + 2;
  const side = Math.min(EXAMPLE_SIDE_MAX, step - 2);
  const examples = showsErrors(props) && side >= 2 * DIGIT_SIDE ? (team.examples ?? []) : [];
  return (
    <>
      {examples.length > 0 ? (
        [...examples.entries()].map(([label, pixels]) => (
          <g
            key={label}
            className="agent-example"
            transform={`translate(${step * (label + 0.5) - 1 - side / 2} ${y - side / 2}) scale(${side / DIGIT_SIDE})`}
          >
            <DigitInk pixels={pixels} />
          </g>
        ))
      ) : hasNames ? (
        [...team.classes.entries()].map(([label, name]) => (
          <Label
            key={label}
            at={{ x: step * (label + 0.5) - 1, y }}
            size={isDigits && step >= 18 ? 18 : 13}
            isBold
          >
            {isDigits ? name : fitted(name, step - 4, 14)}
          </Label>
        ))
      ) : (
        <Label at={{ x: 0, y }} anchor="start" tone="neutral">
          {fitted(`${team.classes.length} classes of ${team.target ?? "digits"}`, width - SCORE_WIDTH)}
        </Label>
      )}
      <Label at={{ x: width - 2, y }} anchor="end" tone="neutral">
        {answers?.title ?? (showsErrors(props) ? "wrong" : "all")}
      </Label>
    </>
  );
}

function BodyText({ text, width, height }: BodySize & { readonly text: string }): ReactNode {
  return height < TEXT_HEIGHT_MIN ? null : (
    <Label at={{ x: 0, y: height / 2 }} anchor="start" size={14}>
      {fitted(text, width, 14)}
    </Label>
  );
}

function Body(
  props: TeamPictureProps & BodySize & { readonly member: TeamRow; readonly scale: ErrorScale },
): ReactNode {
  const { team, member, scale, trainsOn, answers, width, height } = props;
  const { agent, score, isWorking } = member;
  if (team.shows === "interests")
    return <BodyText {...{ width, height }} text={member.interest ?? "Better settings"} />;
  const figure = height >= TEXT_HEIGHT_MIN && (
    <Label
      at={{ x: width - 2, y: height / 2 }}
      anchor="end"
      size={answers ? 16 : 13}
      isBold={answers !== undefined || showsErrors(props)}
    >
      {answers
        ? answers.byAgent[agent]
        : score !== null && scoreText(team, showsErrors(props) ? 1 - score : score)}
    </Label>
  );
  if (showsErrors(props))
    return (
      <>
        <ErrorCells
          {...{ isWorking, height, scale }}
          errors={member.errors ?? []}
          width={width - SCORE_WIDTH}
        />
        {figure}
      </>
    );
  const isBar = team.shows === "r2";
  const shares = isBar ? [100 * (score ?? 0)] : team.classes.map((_, label) => member.recall[label]);
  const step = (width - SCORE_WIDTH) / shares.length;
  const cellWidth = step - Math.min(4, 0.12 * step);
  const own = trainsOn?.[agent];
  const paths = new Map<string, string>();
  const add = (kind: string, path: string): unknown => paths.set(kind, (paths.get(kind) ?? "") + path);
  for (const [label, percent] of shares.entries()) {
    if (percent === null) continue;
    add("empty", cellPath(label * step, 0, cellWidth, height));
    if (!percent) continue;
    const kind = !isWorking
      ? "idle"
      : own === undefined
        ? "known"
        : own.includes(label)
          ? "trained"
          : props.hasNeverShared
            ? "idle"
            : "learnt";
    const share = percent / 100;
    if (isBar || height < TEXT_HEIGHT_MIN) add(kind, cellPath(label * step, 0, share * cellWidth, height));
    else add(kind, cellPath(label * step, (1 - share) * height, cellWidth, share * height));
  }
  return (
    <>
      {[...paths].map(([kind, path]) => (
        <path key={kind} className={`agent-cells-${kind}`} d={path} />
      ))}
      {figure}
    </>
  );
}

/** A rectangle with round corners. A row's cells are a few paths, because an element for each would be costly in a large team. */
function cellPath(x: number, y: number, width: number, height: number): string {
  const r = Math.min(width, height) < 8 ? 0 : 3;
  const [left, top, w, h] = [x + r, y, width - 2 * r, height - 2 * r].map((value) => value.toFixed(1));
  return r === 0
    ? `M${left} ${top}h${w}v${h}h-${w}z`
    : `M${left} ${top}h${w}q3 0 3 3v${h}q0 3-3 3h-${w}q-3 0-3-3v-${h}q0-3 3-3z`;
}

// What an agent still gets wrong: a disc for each class, whose area is the share of that class that it misreads.

export interface ErrorScale {
  /** A disc fills its cell at this percentage. Beyond it, only its figure grows. */
  readonly fullPercent: number;
  /** From this percentage of wrong answers, a class is drawn as trouble. */
  readonly highPercent: number;
}

/** The agents learn the digits almost without errors. */
export const DIGITS_SCALE: ErrorScale = { fullPercent: 25, highPercent: 20 };

/** A table may be hard to learn, so its scale is the smallest at which three quarters of the team's discs differ in size. */
export function chooseErrorScale(errors: readonly (number | null)[]): ErrorScale {
  const drawn = errors.filter((percent) => percent !== null && percent > 0) as readonly number[];
  const fits = (full: number): boolean =>
    4 * drawn.filter((percent) => percent > full).length <= drawn.length;
  const fullPercent = [25, 50].find(fits) ?? 100;
  return { fullPercent, highPercent: 0.8 * fullPercent };
}

/** A high figure that its disc cannot hold is written smaller, on a capsule of this height. */
const CAPSULE = { height: 13, fontSize: 11, digitWidth: 6.6 } as const;
/** The least radius of a disc that holds a text, by the text's length. */
const TEXT_RADIUS = [0, 7.5, 9.5, 15, 18] as const;

interface ErrorCellsProps extends BodySize {
  /** The percentage that it gets wrong of each class; null for a class without rows. */
  readonly errors: readonly (number | null)[];
  readonly isWorking: boolean;
  readonly scale: ErrorScale;
}

/** A row's discs are two paths, because an element for each would be costly in a large team. */
export function ErrorCells({ errors, isWorking, scale, width, height }: ErrorCellsProps): ReactNode {
  const step = width / errors.length;
  const radiusMax = Math.max(0, Math.min(step - 2, 1.08 * height) / 2);
  const discs = errors.flatMap((percent, label) => {
    if (!percent) return [];
    const r = Math.round(10 * radiusMax * Math.sqrt(Math.min(1, percent / scale.fullPercent))) / 10;
    const at = { x: Math.round(step * (label + 0.5) - 1), y: Math.round(height / 2) };
    const path = `M${at.x} ${at.y}m${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
    const isHigh = isWorking && percent >= scale.highPercent;
    // Without its sign, a figure below 10 would be taken for a digit that the agent has read.
    const texts = isHigh ? [`${percent}%`, `${percent}`] : [`${percent}%`];
    // "8%" needs the room of "10%", or else the smaller error would have a figure and the larger none.
    const fits = ({ length }: string): boolean =>
      r >= (TEXT_RADIUS[isHigh ? length : Math.max(3, length)] ?? 0);
    const text = texts.find(fits);
    const needsCapsule = isHigh && text === undefined && height >= CAPSULE.height - 1;
    const capsuleWidth = needsCapsule ? Math.min(step - 1, 5 + CAPSULE.digitWidth * `${percent}`.length) : 0;
    return { label, at, path, isHigh, capsuleWidth, text: needsCapsule ? `${percent}` : text };
  });
  const pathOf = (isHigh: boolean): string =>
    discs.map((disc) => (disc.isHigh === isHigh ? disc.path : "")).join("");
  return (
    <>
      <path className="agent-errors-track" d={`M0 ${Math.round(height / 2)}H${width}`} />
      <path className={isWorking ? "agent-errors-low" : "agent-cells-idle"} d={pathOf(false)} />
      <path className="agent-errors-high" d={pathOf(true)} />
      {discs
        .filter(({ text }) => text)
        .map(({ label, text, at, isHigh, capsuleWidth }) => (
          <g key={label} className={isHigh ? "agent-errors-high" : undefined}>
            {capsuleWidth > 0 && (
              <rect
                x={at.x - capsuleWidth / 2}
                y={at.y - CAPSULE.height / 2}
                width={capsuleWidth}
                height={CAPSULE.height}
                rx={CAPSULE.height / 2}
              />
            )}
            <Label at={at} isBold={isHigh} {...(capsuleWidth > 0 && { size: CAPSULE.fontSize })}>
              {text}
            </Label>
          </g>
        ))}
    </>
  );
}
