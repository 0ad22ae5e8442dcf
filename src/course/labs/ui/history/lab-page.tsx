/** The history of a lab's run as a picture and a table, zoomed to what its violation refers to. */

import { type ReactNode, useState } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { useWidth } from "#dashboard/parts/charts/use-width.ts";
import { type PlainColumn, PlainTable } from "#dashboard/parts/plain-table.tsx";
import { MESSAGE_LEGEND, MessageArrow } from "#dashboard/parts/sequence-arrow.tsx";
import { Button, IconButton } from "#dashboard/parts/widgets/button.tsx";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import { Icon } from "#dashboard/parts/widgets/icon.tsx";
import type { LabAssigns, LabFault, LabLane, SolutionMessage } from "#worker/assigns/lab.ts";
import { type Entry, entriesOf, serviceTagsOf, tagsOf } from "./entries.ts";
import {
  centred,
  isIn,
  labelsOf,
  type Range,
  rangeOf,
  type Scale,
  scaleOf,
  shifted,
  ticksOf,
  zoomed,
} from "./layout.ts";
import "#dashboard/parts/picture/picture.css";
import "./lab.css";

const ROWS_MAX = 100;
const ZOOM = 3;

const ms = (us: number): number => Math.round(us / 1_000);

function timeOf({ fromUs, toUs }: Entry): string {
  if (toUs === null) return `from ${ms(fromUs)} ms`;
  return fromUs === toUs ? `${ms(toUs)} ms` : `${ms(fromUs)}–${ms(toUs)} ms`;
}

function kindOf({ kind, message }: Entry): string {
  if (message === undefined) return kind === "print" ? "printed" : "observed";
  return `${message.isReply ? "reply" : "sent"} to ${message.to}${message.isLost ? ", lost" : ""}`;
}

const COLUMNS: readonly PlainColumn<Entry>[] = [
  { title: "Time", cell: timeOf, cellClassName: "number" },
  { title: "Node", cell: ({ node }) => node },
  { title: "Event", cell: kindOf },
  {
    title: "Content",
    cellClassName: "data",
    cell: ({ text, toUs, isCited }) => (
      <>
        {text}
        {toUs === null && " → no result"}
        {isCited && <span className="visually-hidden"> (part of the violation)</span>}
      </>
    ),
  },
];

function Table({ entries }: { readonly entries: readonly Entry[] }): ReactNode {
  const rows = entries
    .toReversed()
    .sort((a, b) => (b.toUs ?? b.fromUs) - (a.toUs ?? a.fromUs))
    .filter(({ isCited }, index) => isCited || index < ROWS_MAX);
  if (rows.length === 0) return <p>Nothing was observed, sent or printed in this time.</p>;
  const part =
    rows.length < entries.length ? ` (${rows.length} of ${entries.length}; zoom in for the others)` : "";
  return (
    <PlainTable
      className="ruled history-table"
      caption={`Events, newest first${part}`}
      hasRowHeaders={false}
      columns={COLUMNS}
      rows={rows}
      rowId={({ id }) => id}
      rowData={({ isCited, kind }) => ({ "data-cited": isCited, "data-print": kind === "print" })}
    />
  );
}

interface FilterProps {
  readonly tags: readonly string[];
  readonly hidden: readonly string[];
  readonly onChange: (hidden: readonly string[]) => void;
}

function MessageFilter({ tags, hidden, onChange }: FilterProps): ReactNode {
  if (tags.length === 0) return null;
  return (
    <fieldset className="history-controls" aria-label="Messages">
      Messages:
      {tags.map((tag) => (
        <label key={tag} className="data">
          <input
            type="checkbox"
            checked={!hidden.includes(tag)}
            onChange={() =>
              onChange(hidden.includes(tag) ? hidden.filter((one) => one !== tag) : [...hidden, tag])
            }
          />
          {tag}
        </label>
      ))}
    </fieldset>
  );
}

interface ZoomProps {
  readonly assigns: LabAssigns;
  readonly range: Range;
  readonly onChange: (range: Range) => void;
}

function Zoom({ assigns: { nowUs, observations }, range, onChange }: ZoomProps): ReactNode {
  const cited = observations.findLast((one) => one.isCited && isIn(range, one));
  const zoom = (factor: number) => () =>
    onChange(zoomed(range, factor, cited?.toUs ?? cited?.fromUs ?? range.toUs, nowUs));
  const shift = (share: number) => () => onChange(shifted(range, share, nowUs));
  return (
    <>
      <IconButton label="Earlier" icon={<Icon name="chevronLeft" />} onPress={shift(-0.5)} />
      <Button onPress={zoom(ZOOM)}>Zoom in</Button>
      <Button onPress={zoom(1 / ZOOM)}>Zoom out</Button>
      <IconButton label="Later" icon={<Icon name="chevronRight" />} onPress={shift(0.5)} />
    </>
  );
}

function Legend({ assigns, range }: Omit<ZoomProps, "onChange">): ReactNode {
  const { observations, messagesFromUs: keptUs } = assigns;
  return (
    <div className="control-row history-bar">
      <p>
        A bar is an operation from call to return, a dot an event, and a square a print.
        {observations.some(({ isCited }) => isCited) && " The violation refers to the red ones."}
        {keptUs > range.fromUs && ` To see the messages before ${ms(keptUs)} ms, rewind the run.`}
      </p>
      <ul className="picture-legend" aria-label="Legend of messages">
        {MESSAGE_LEGEND.map(({ mark, text }) => (
          <li key={text}>
            <svg viewBox="-12 -12 24 24" aria-hidden="true">
              {mark}
            </svg>
            {text}
          </li>
        ))}
      </ul>
    </div>
  );
}

export function PageComponent({ assigns, params, setParams }: PageProps<"lab">): ReactNode {
  const { nowUs } = assigns;
  const { ref, width } = useWidth<HTMLDivElement>();
  const [hiddenTags = serviceTagsOf(assigns), setHiddenTags] = useState<readonly string[]>();
  // The user's zoom lasts until the run moves.
  const [chosen, setChosen] = useState<{ readonly nowUs: number; readonly range: Range }>();
  const ownRange = chosen?.nowUs === nowUs ? chosen.range : undefined;
  const isWhole = params["whole"] === true && ownRange === undefined;
  const range = ownRange ?? rangeOf(assigns, isWhole);
  const entries = entriesOf(assigns, hiddenTags).filter((one) => isIn(range, one));
  const hasBegun = assigns.lanes.length > 0;
  const toggleWhole = (): void => {
    setChosen(undefined);
    setParams({ ...params, whole: !isWhole });
  };
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keys
    <section className="history" aria-label="Lab history" tabIndex={0}>
      {hasBegun ? (
        <div className="control-row history-bar">
          <MessageFilter tags={tagsOf(assigns)} hidden={hiddenTags} onChange={setHiddenTags} />
          <div className="history-controls">
            <Zoom {...{ assigns, range }} onChange={(next) => setChosen({ nowUs, range: next })} />
            <Button pressed={isWhole} onPress={toggleWhole}>
              Whole run
            </Button>
          </div>
        </div>
      ) : (
        <EmptyState
          title="No lab history"
          reason="This page shows a lab’s run once its stage has begun. A failed Check under Course → Labs opens one."
        />
      )}
      <div ref={ref}>
        {hasBegun && width > 0 && <HistoryPicture {...{ assigns, entries, range, width }} />}
      </div>
      {hasBegun && <Legend {...{ assigns, range }} />}
      {hasBegun && <Table entries={entries} />}
    </section>
  );
}

// A lab's history on a time axis: a row for each fault, a lane for each node, an arrow for each message, and a line at the violation.

const GUTTER_PX = 58;
const TOP_PX = 22;
const FAULT_PX = 30;
const LANE_PX = 64;
const EMPTY_LANE_PX = 32;
const LABEL_OFFSET_PX = 20;
const FAULT_ROWS_MAX = 6;
/** With less room for each message, the arrows are drawn faintly, so that the observations stand out. */
const MESSAGE_PX = 14;

function FaultRow({ fault, scale, nowUs }: { fault: LabFault; scale: Scale; nowUs: number }): ReactNode {
  const [from, to] = [scale.xOf(fault.fromUs), scale.xOf(fault.toUs ?? nowUs)];
  const { text, left, width } = centred(fault.text, (from + to) / 2, scale);
  return (
    <g className="history-fault">
      <rect x={from - 2} y={18} width={to - from + 4} height={7} rx={2} />
      <text x={left + width / 2} y={9}>
        {text}
      </text>
    </g>
  );
}

function Mark({ observation, scale }: { observation: Entry; scale: Scale }): ReactNode {
  const { fromUs, toUs, text, isCited, kind } = observation;
  const from = scale.xOf(fromUs);
  // An operation that never returns would hide all later ones.
  const to = toUs === null ? (isCited ? scale.right : from + 8) : scale.xOf(toUs);
  const radius = isCited ? 6 : 4;
  return (
    <rect
      className="history-mark"
      data-cited={isCited}
      data-kind={kind}
      data-open={toUs === null}
      x={from - radius}
      y={-radius}
      width={to - from + 2 * radius}
      height={2 * radius}
      rx={fromUs === toUs && kind === undefined ? radius : 1}
    >
      <title>{text}</title>
    </rect>
  );
}

interface LaneProps {
  readonly lane: LabLane;
  readonly observations: readonly Entry[];
  readonly faults: readonly LabFault[];
  readonly scale: Scale;
  readonly nowUs: number;
}

function Lane({ lane: { node, role }, observations, faults, scale, nowUs }: LaneProps): ReactNode {
  return (
    <>
      <text className="history-node" y={-6}>
        {node}
      </text>
      <text className="history-role" y={8}>
        {/* Not every node that runs the solution is a server in the task's terms. */}
        {role === "server" ? "solution" : role}
      </text>
      <line className="history-line" x1={scale.left} x2={scale.xOf(nowUs)} />
      {faults.map(({ fromUs, toUs, text }) => {
        const [from, to] = [scale.xOf(fromUs), scale.xOf(toUs ?? nowUs)];
        const box = { x: from - 2, y: -9, width: to - from + 4, height: 18 };
        return <rect key={`${fromUs} ${text}`} className="history-struck" {...box} />;
      })}
      {observations
        .filter(({ kind }) => kind !== "message")
        .sort((a, b) => Number(a.isCited) - Number(b.isCited))
        .map((one) => (
          <Mark key={one.id} observation={one} scale={scale} />
        ))}
      {labelsOf(observations, scale).map(({ observation, text, left, width, anchor, side }) => (
        <g
          key={observation.id}
          className="history-label"
          data-cited={observation.isCited}
          data-kind={observation.kind}
        >
          <line x1={anchor} x2={anchor} y1={side * 4} y2={side * 12} />
          <rect x={left} y={side * LABEL_OFFSET_PX - 9} width={width} height={18} rx={3} />
          <text x={left + width / 2} y={side * LABEL_OFFSET_PX}>
            {text}
          </text>
        </g>
      ))}
    </>
  );
}

interface ArrowsProps {
  readonly messages: readonly SolutionMessage[];
  readonly yOf: (node: string) => number;
  readonly scale: Scale;
  readonly nowUs: number;
}

function Arrows({ messages, yOf, scale, nowUs }: ArrowsProps): ReactNode {
  const isDense = messages.length * MESSAGE_PX > scale.right - scale.left;
  return messages.map(({ id, from, to, fromUs, toUs, isLost, text }) => (
    <g key={id} className="history-message" data-dense={isDense}>
      <title>{`${from} → ${to}: ${text}`}</title>
      <MessageArrow
        from={{ x: scale.xOf(fromUs), y: yOf(from) }}
        to={{ x: scale.xOf(toUs), y: yOf(to) }}
        fate={isLost ? "lost" : toUs > nowUs ? "under way" : "delivered"}
        width={1}
      />
    </g>
  ));
}

interface HistoryProps {
  readonly assigns: LabAssigns;
  /** Those in the range. */
  readonly entries: readonly Entry[];
  readonly range: Range;
  readonly width: number;
}

function HistoryPicture({ assigns, entries, range, width }: HistoryProps): ReactNode {
  const messages = entries.flatMap(({ message }) => message ?? []);
  const { nowUs, violation, isFoundAtEnd } = assigns;
  const scale = scaleOf(range, GUTTER_PX, width - 10);
  const faults = assigns.faults.filter((fault) => isIn(range, fault));
  const rows = faults.slice(-FAULT_ROWS_MAX);
  let bottom = TOP_PX + rows.length * FAULT_PX;
  const lanes = assigns.lanes.flatMap((lane) => {
    // The labels of the other lanes are kept for what the lab has observed there.
    const observations = entries.filter(
      ({ node, kind }) => node === lane.node && (kind === undefined || lane.role === "server"),
    );
    const hasMessages = messages.some(({ from, to }) => from === lane.node || to === lane.node);
    if (lane.role === "lab" && observations.length === 0 && !hasMessages) return [];
    const height = observations.length === 0 ? EMPTY_LANE_PX : LANE_PX;
    bottom += height;
    return { lane, observations, y: bottom - height / 2 };
  });
  const yOf = (node: string): number => lanes.find(({ lane }) => lane.node === node)?.y ?? 0;
  const label = "The history on a time axis. The table below lists the same events.";
  return (
    <svg className="history-picture" width={width} height={bottom + 22} role="img" aria-label={label}>
      {ticksOf(range, scale).map((us) => (
        <g key={us} className="history-tick" transform={`translate(${scale.xOf(us)})`}>
          <line y1={TOP_PX} y2={bottom} />
          <text y={bottom + 12} textAnchor={scale.xOf(us) > width - 30 ? "end" : "middle"}>
            {us / 1_000} ms
          </text>
        </g>
      ))}
      {violation && violation.atUs >= range.fromUs && violation.atUs <= range.toUs && (
        <g className="history-violation" transform={`translate(${scale.xOf(violation.atUs)})`}>
          <line y2={bottom} />
          <text x={-6} y={9}>
            {isFoundAtEnd ? "Found when the run ended," : "Violation"} at {Math.round(violation.atUs / 1_000)}{" "}
            ms
          </text>
        </g>
      )}
      {rows.map((fault, index) => (
        <g key={`${fault.fromUs} ${fault.text}`} transform={`translate(0 ${TOP_PX + index * FAULT_PX})`}>
          <text className="history-role" y={20}>
            fault
          </text>
          <FaultRow fault={fault} scale={scale} nowUs={nowUs} />
        </g>
      ))}
      <Arrows {...{ messages, yOf, scale, nowUs }} />
      {lanes.map(({ y, ...lane }) => (
        <g key={lane.lane.node} transform={`translate(0 ${y})`}>
          <Lane
            {...lane}
            {...{ scale, nowUs }}
            faults={faults.filter(({ node }) => node === lane.lane.node)}
          />
        </g>
      ))}
    </svg>
  );
}
