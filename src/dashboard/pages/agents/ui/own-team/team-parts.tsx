/** What the Messages picture and the Map share: the list box of agents, an agent's mark, and the legend of the colours. */

import { createContext, type KeyboardEvent, memo, type ReactNode, use, useId } from "react";
import { labelAgent } from "#beam/base/index.ts";
import { rowAfterKey } from "../../../../parts/picture/agents/agent-rows.tsx";
import type { LegendEntry } from "../../../../parts/picture/picture.tsx";
import { Badge } from "../../../../parts/picture/shapes.tsx";
import type { ChosenField, OwnRow, OwnTeamData } from "../../view/own-team/assigns.ts";
import { createColourer, paint } from "./field-colours.ts";
import { valueText } from "./team-words.ts";
import "./team-pictures.css";

export interface TeamPictureProps {
  readonly data: OwnTeamData;
  readonly onSelect: (id: string) => void;
  /** Whether the picture names the chosen field. A figure in a chapter needs that; the page names the field in its menu. */
  readonly namesField?: boolean;
}

/** The props of a picture that lays itself out at any size, and has no animation. */
export const FLUID = {
  isFluid: true,
  playing: false,
  drawTimeUs: (): number => 0,
  wide: { width: 720, height: 380 },
  narrow: { width: 340, height: 420 },
} as const;

const ListId = createContext("");

interface AgentListProps extends TeamPictureProps {
  /** The rows that the keys reach, in order. */
  readonly rows: readonly OwnRow[];
  readonly children: ReactNode;
}

/** The agents are a list box, so one Tab stop and the arrow keys reach them all. */
export function AgentList({ data, rows, onSelect, children }: AgentListProps): ReactNode {
  const id = useId();
  const selected = data.selected?.id ?? null;
  const onKeyDown = (event: KeyboardEvent): void => {
    const next = rowAfterKey(event.key, rows, selected);
    if (next === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    // These keys would also scroll the page and seek on the run's timeline.
    event.preventDefault();
    event.stopPropagation();
    onSelect(next.id);
  };
  return (
    <g
      className="team-list"
      role="listbox"
      aria-label="Team"
      tabIndex={0}
      aria-activedescendant={selected === null ? undefined : id + selected}
      onKeyDown={onKeyDown}
      onClick={({ target }) => {
        const row = (target as Element).closest("[data-row]")?.getAttribute("data-row");
        if (row) onSelect(row);
      }}
    >
      <ListId value={id}>{children}</ListId>
    </g>
  );
}

type AgentState = "working" | "down" | "copy" | "troubled";

export function findAgentState({ isCopy, isWorking, note, fields }: OwnRow): AgentState {
  if (isCopy) return "copy";
  if (!isWorking && fields !== null && note?.tone === "bad") return "down";
  return note?.tone === "warning" || (!isWorking && fields !== null) ? "troubled" : "working";
}

interface AgentMarkProps {
  readonly id: string;
  /** Its tooltip and accessible name. */
  readonly label: string;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  readonly colour: string;
  readonly state: AgentState;
  readonly isSelected: boolean;
  readonly isNumbered: boolean;
  /** Written in the mark in place of the agent's number. */
  readonly value?: string | undefined;
  readonly children?: ReactNode;
}

function traceHexagon(radius: number): string {
  const [x, y] = [(0.866 * radius).toFixed(1), radius / 2];
  return `M0 ${-radius}L${x} ${-y}V${y}L0 ${radius}L-${x} ${y}V${-y}z`;
}

/** One option of an `AgentList`. Its props are plain values, so that only the agents that change are rendered again. */
export const AgentMark = memo(function AgentMark(props: AgentMarkProps): ReactNode {
  const { id, label, x, y, radius, colour, state, isSelected, isNumbered, children } = props;
  const number = props.value ?? labelAgent(id.replace(/@.*/, ""));
  return (
    <g
      id={use(ListId) + id}
      className="team-mark"
      role="option"
      aria-selected={isSelected}
      data-row={id}
      data-state={state}
      transform={`translate(${x} ${y})`}
      style={paint(colour)}
    >
      <title>{label}</title>
      {children}
      {isSelected && <path className="team-halo" d={traceHexagon(radius + 4)} />}
      <path className="team-body" d={traceHexagon(radius)} />
      {isNumbered && <text className="team-number">{number}</text>}
      {(state === "down" || state === "troubled") && (
        <Badge
          at={{ x: 0.8 * radius, y: -0.75 * radius }}
          sign={state === "down" ? "cross" : "alert"}
          radius={Math.min(6.5, 0.7 * radius)}
        />
      )}
    </g>
  );
});

function drawSwatch(colour: string, state: AgentState = "working"): ReactNode {
  return (
    <g className="team-mark" data-state={state} style={paint(colour)}>
      <path className="team-body" d={traceHexagon(9)} />
    </g>
  );
}

/** The legend of a field's colours: each category, or the two ends of a scale. */
export function listColourLegend(field: ChosenField | null): readonly LegendEntry[] {
  if (field === null || field.type === "text") return [];
  const colourOf = createColourer(field);
  const values = field.type === "category" ? field.lines.map(({ name }) => name) : [...new Set(field.extent)];
  return values.map((value, at) => ({
    mark: drawSwatch(colourOf(value)),
    text: `${at === 0 ? `${field.name} ` : ""}${valueText(value)}`,
  }));
}

/** The legend of the agents that are not working as usual. */
export function listTroubleLegend(rows: readonly OwnRow[]): readonly LegendEntry[] {
  const notesOf = (state: AgentState): readonly string[] => [
    ...new Set(
      rows.flatMap((row) =>
        findAgentState(row) === state ? (row.note?.text.replace(/ on n\d+$/, "") ?? []) : [],
      ),
    ),
  ];
  const centre = { x: 0, y: 0 };
  return [
    { mark: <Badge at={centre} sign="cross" />, text: notesOf("down").join(", ") },
    { mark: <Badge at={centre} sign="alert" />, text: notesOf("troubled").join(", ") },
    { mark: drawSwatch("var(--text-hint)", "copy"), text: notesOf("copy").join(", ") },
  ].filter(({ text }) => text !== "");
}
