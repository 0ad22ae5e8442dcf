/** A user's agents as rows: the chosen field as a bar or a colour, the other fields as text, and arrows for their messages. */

import type { ReactNode } from "react";
import { labelAgent } from "#beam/base/index.ts";
import { type AgentRow, AgentRows, type BodySize } from "../../../../parts/picture/agents/agent-rows.tsx";
import { fitted, textWidth } from "../../../../parts/picture/search/scales.ts";
import { Label } from "../../../../parts/picture/shapes.tsx";
import type { ChosenField, OwnRow, OwnTeamData } from "../../view/own-team/assigns.ts";
import { type Colourer, createColourer, paint } from "./field-colours.ts";
import { listColourLegend, type TeamPictureProps } from "./team-parts.tsx";
import { describeRow, describeTeam, listFieldTexts, valueText } from "./team-words.ts";
import "./team-page.css";

interface Row extends AgentRow {
  readonly member: OwnRow;
}

/** The least height of a row's body, in pixels, that has room for text, which also uses the gap between two rows. */
const TEXT_HEIGHT_MIN = 10.5;
const LINE_HEIGHT = 15;
const [VALUE_WIDTH, KIND_WIDTH_MAX, SWATCH_WIDTH, BAR_HEIGHT_MAX] = [58, 84, 26, 24];
/** A row also lists the agent's other fields only from this width on, and up to this many rows. The selected agent's card always has them. */
const [OTHERS_FROM_WIDTH, OTHERS_UP_TO_ROWS] = [240, 40];
/** With more rows than this, they may be too thin for text, so the colours get a legend. */
const LEGEND_FROM_ROWS = 16;

export function TeamRows({ data, onSelect, namesField }: TeamPictureProps): ReactNode {
  const { rows, arrows, selected, field } = data;
  const working = rows.filter(({ isWorking, isCopy }) => isWorking && !isCopy).length;
  const colourOf = createColourer(field);
  const scale =
    field?.type === "category"
      ? field.lines.map(({ name }) => colourOf(name))
      : field?.type === "number" && field.range;
  const context = [
    field?.name,
    field?.type,
    scale,
    data.fields.length,
    data.kinds.length,
    rows.length,
    selected?.id,
  ].join();
  const messages = arrows.map(
    ({ from, to, text, isLost }) => ` ${from} sent ${text} to ${to}${isLost ? ", which was lost" : ""}.`,
  );
  return (
    <AgentRows
      label="Team"
      description={`${working} of ${rows.filter(({ isCopy }) => !isCopy).length} agents are working.${messages.join("")} ${describeTeam(data)}`}
      rows={rows.map((member) => rowOf(member, context))}
      arrows={arrows}
      selected={selected?.id ?? null}
      arrowWidth={164}
      // Bars keep the room for notes free, so that a fault does not change their scale.
      noteWidth={field?.type === "number" || rows.some(({ note }) => note !== null) ? 150 : 40}
      legend={field?.type === "category" && rows.length > LEGEND_FROM_ROWS ? listColourLegend(field) : []}
      {...(!namesField && { headingHeight: 4 })}
      heading={({ height }) =>
        namesField && (
          <Label at={{ x: 0, y: height / 2 }} anchor="start" size={14} isBold>
            {field?.name}
          </Label>
        )
      }
      body={({ member }, size) => <Body {...size} {...{ data, member, colourOf }} />}
      onSelect={onSelect}
    />
  );
}

/** `context` has what the body of a row uses besides its own agent. */
function rowOf(member: OwnRow, context: string): Row {
  const label = describeRow(member);
  const { id, agent, node, isCopy, isWorking, note } = member;
  return {
    id,
    badge: labelAgent(agent),
    label,
    version: `${label} ${isWorking} ${context}`,
    kind: isCopy ? "copy" : undefined,
    tone: isWorking && !isCopy ? "accent" : note?.tone,
    fill: isWorking && !isCopy ? "plain" : "dashed",
    note,
    remark: node,
    member,
  };
}

function Body({
  data: { kinds, field, fields: names, rows },
  member,
  colourOf,
  width,
  height,
}: BodySize & {
  readonly data: OwnTeamData;
  readonly member: OwnRow;
  readonly colourOf: Colourer;
}): ReactNode {
  const { kind, fields } = member;
  const hasText = height >= TEXT_HEIGHT_MIN;
  const kindWidth =
    kinds.length > 1
      ? Math.min(KIND_WIDTH_MAX, Math.max(...kinds.map(({ name }) => textWidth(name) + 8)))
      : 0;
  const value = field && fields && Object.hasOwn(fields, field.name) ? fields[field.name] : undefined;
  const room = width - kindWidth;
  const hasOthers = names.length > 1 && room >= OTHERS_FROM_WIDTH && rows.length <= OTHERS_UP_TO_ROWS;
  // A colour needs less room than a bar.
  const share = field?.type !== "number" ? 0.3 : names.length > 2 ? 0.48 : 0.68;
  const valueWidth =
    value === undefined
      ? 0
      : hasOthers
        ? Math.max(SWATCH_WIDTH + VALUE_WIDTH + 26, Math.round(share * room))
        : room;
  const others = fields === null ? ["has not begun"] : listFieldTexts(fields, field?.name);
  const lines = hasText && valueWidth < room ? breakLines(others, room - valueWidth, height) : [];
  return (
    <g className="team-row" data-idle={!member.isWorking} data-copy={member.isCopy}>
      {hasText && kindWidth > 0 && (
        <Label at={{ x: 0, y: height / 2 }} anchor="start">
          {fitted(kind, kindWidth - 4)}
        </Label>
      )}
      {field && value !== undefined && (
        <g transform={`translate(${kindWidth} 0)`}>
          <FieldValue {...{ field, value, height, colourOf }} width={valueWidth} />
        </g>
      )}
      {[...lines.entries()].map(([at, line]) => (
        <Label
          key={at}
          at={{ x: kindWidth + valueWidth, y: height / 2 + LINE_HEIGHT * (at - (lines.length - 1) / 2) }}
          anchor="start"
          tone="neutral"
        >
          {fitted(line, room - valueWidth)}
        </Label>
      ))}
    </g>
  );
}

/** Fills the lines that a row has room for. The last one gets all that is left. */
function breakLines(parts: readonly string[], width: number, height: number): readonly string[] {
  const lines: string[] = [];
  for (const part of parts) {
    const joined = `${lines.at(-1)}, ${part}`;
    const hasRoom = LINE_HEIGHT * (lines.length + 1) <= height;
    if (lines.length === 0 || (hasRoom && textWidth(joined) > width)) lines.push(part);
    else lines[lines.length - 1] = joined;
  }
  return lines;
}

function FieldValue(
  props: BodySize & {
    readonly field: ChosenField;
    readonly value: string | number | boolean;
    readonly colourOf: Colourer;
  },
): ReactNode {
  const { field, value, width } = props;
  const height = Math.min(BAR_HEIGHT_MAX, props.height);
  const box = { y: (props.height - height) / 2, height, rx: Math.min(3, height / 4) };
  const textAt = (x: number): ReactNode =>
    height >= TEXT_HEIGHT_MIN && (
      <Label at={{ x, y: props.height / 2 }} anchor="start" size={14}>
        {fitted(valueText(value), Math.max(VALUE_WIDTH + 16, 0.93 * (width - x - 6)), 14)}
      </Label>
    );
  if (field.type === "category") {
    const swatchWidth = height >= TEXT_HEIGHT_MIN ? SWATCH_WIDTH : width - VALUE_WIDTH;
    return (
      <>
        <rect
          className="team-bar"
          style={paint(props.colourOf(value))}
          width={Math.max(0, swatchWidth)}
          {...box}
        />
        {textAt(SWATCH_WIDTH + 6)}
      </>
    );
  }
  if (field.type === "text" || typeof value !== "number") return textAt(0);
  const [low, high] = field.range;
  const xOf = (level: number): number =>
    (Math.max(0, width - VALUE_WIDTH) * (level - low)) / (high - low || 1);
  const [from, to] = [xOf(Math.min(0, value)), xOf(Math.max(0, value))];
  return (
    <>
      {low < 0 && <path className="team-zero" d={`M${xOf(0)} -3V${props.height + 3}`} />}
      <rect
        className="team-bar"
        data-tone={value < 0 ? "second" : "accent"}
        x={from}
        width={to - from}
        {...box}
      />
      {textAt(to + 6)}
    </>
  );
}
