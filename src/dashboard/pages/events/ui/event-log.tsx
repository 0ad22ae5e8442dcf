/** The list of events itself, with the line below that says whether it follows the run or is held. */

import type { EventRow } from "#worker/assigns/views.ts";
import { useTextScale, useWidth } from "../../../parts/charts/use-width.ts";
import { Button } from "../../../parts/widgets/button.tsx";
import { DataGrid, type GridColumn } from "../../../parts/widgets/data-grid.tsx";
import { EmptyState } from "../../../parts/widgets/empty-state.tsx";
import { formatTime } from "../../../parts/widgets/format.ts";
import { isEvent, partiesText } from "../../../parts/widgets/why-messages.ts";
import { counted } from "../../../parts/widgets/words.ts";
import type { Log } from "./use-log.ts";

const ROW_PX = 28;
const ROW_NARROW_PX = 48;

/** Room for two, three and four lines of a sentence. A narrow row also has a heading. */
const SENTENCE_ROW_PX = { wide: 34, tight: 48, narrow: 86 } as const;

// The columns of the log. On a phone everything about an event stands in one cell of two lines.

/** A column grows with its text, which is larger on a projector. */
const widthOf = (rem: number): string => `max(${rem}rem, ${rem} * 1.15 * var(--text-s))`;

const WIDE_COLUMNS: readonly GridColumn<EventRow>[] = [
  column("time", "Time", widthOf(7.6), (row) => <span className="event-time">{formatTime(row.atUs)}</span>),
  column("node", "Node", widthOf(4.2), (row) => row.node),
  column("kind", "Kind", widthOf(7), (row) => <span className="event-kind">{row.kind}</span>),
  column("parties", "Actor → peer", widthOf(13), (row) => <span className="data">{partiesText(row)}</span>),
  column("text", "Description", "", (row) => <span title={row.text}>{row.text}</span>),
];

/** Columns for when the causes panel is open. It names the parties, so the log leaves their space to the description. */
const TIGHT_WIDTHS: Readonly<Partial<Record<string, string>>> = { time: widthOf(6.2), kind: widthOf(5.8) };

const TIGHT_COLUMNS: readonly GridColumn<EventRow>[] = WIDE_COLUMNS.filter(({ id }) => id !== "parties").map(
  (wide) => ({ ...wide, width: TIGHT_WIDTHS[wide.id] ?? wide.width }),
);

const NARROW_COLUMNS: readonly GridColumn<EventRow>[] = [
  column("event", "Event", "", (row) => (
    <span className="event-stacked">
      <span className="event-stacked-head">
        <span className="event-kind">{row.kind}</span>
        <span className="data">{partiesText(row)}</span>
        <span className="event-time">{formatTime(row.atUs)}</span>
      </span>
      <span className="event-stacked-text">{row.text}</span>
    </span>
  )),
];

const sentence = (row: EventRow) => (
  <span className="event-sentence" data-input={!isEvent(row)} title={row.text}>
    {row.text}
  </span>
);

const PLAIN_TIME = column("time", "Time", widthOf(6.6), (row) => (
  <span className="event-time">{formatTime(row.atUs)}</span>
));
const PLAIN_TEXT = column("text", "What happened", "", sentence);

/** For domain events, whose sentences name the node and the parties themselves. */
const PLAIN_COLUMNS = {
  wide: [
    PLAIN_TIME,
    column("kind", "Subject", widthOf(7.5), (row) => <span className="event-time">{row.kind}</span>),
    PLAIN_TEXT,
  ],
  tight: [PLAIN_TIME, PLAIN_TEXT],
  narrow: [
    column("event", "Event", "", (row) => (
      <span className="event-stacked">
        <span className="event-stacked-head event-time">{`${formatTime(row.atUs)} · ${row.kind}`}</span>
        {sentence(row)}
      </span>
    )),
  ],
} as const;

function column(
  id: string,
  title: string,
  width: string,
  render: (row: EventRow) => React.ReactNode,
): GridColumn<EventRow> {
  return { id, title, width, numeric: false, sortable: false, render };
}

const COLUMNS = { wide: WIDE_COLUMNS, tight: TIGHT_COLUMNS, narrow: NARROW_COLUMNS } as const;

export interface EventLogProps {
  readonly log: Log;
  readonly query: string;
  /** Whether the rows are records of the trace. */
  readonly isRaw: boolean;
  readonly room: "wide" | "tight" | "narrow";
  /** Id of the event whose causes are shown. */
  readonly selected: string | null;
  /** True when there are events, so an empty list means that the filter hides them all. */
  readonly filtered: boolean;
  readonly onAsk: (row: EventRow) => void;
  readonly onWindow: (from: number, count: number) => void;
  readonly onClear: () => void;
}

export function EventLog(props: EventLogProps) {
  const { log, room, selected, onAsk } = props;
  const { ref, width } = useWidth<HTMLDivElement>();
  const rowPx = props.isRaw ? (room === "narrow" ? ROW_NARROW_PX : ROW_PX) : SENTENCE_ROW_PX[room];
  const rowHeight = Math.round(rowPx * useTextScale(ref, width));
  return (
    <div className="event-log" ref={ref} data-room={room}>
      {log.rows.length === 0 ? (
        <NoEvents filtered={props.filtered} onClear={props.onClear} />
      ) : (
        <DataGrid
          label="Events, newest first"
          columns={(props.isRaw ? COLUMNS : PLAIN_COLUMNS)[room]}
          rowCount={log.rows.length}
          rowHeight={rowHeight}
          rowAt={(index): EventRow | undefined => log.rows[index]}
          isSelected={(row) => row.id === selected}
          active={log.active}
          onActive={log.move}
          onOpen={onAsk}
          onWindow={props.onWindow}
          onScrolled={log.scrolled}
          topKey={`${props.query} ${log.round}`}
        />
      )}
      <FollowBar log={log} />
    </div>
  );
}

function FollowBar({ log }: { readonly log: Log }) {
  if (!log.held)
    return (
      <p className="event-follow">Following the run, newest first. Select an event to see why it happened.</p>
    );
  return (
    <p className="event-follow event-follow-held">
      <span>{newerText(log.newer)}</span>
      <Button onPress={log.follow}>Resume following</Button>
    </p>
  );
}

function newerText(newer: number): string {
  if (newer === 0) return "Log paused.";
  return `${counted(newer, "newer event")}. Log paused.`;
}

function NoEvents({ filtered, onClear }: { readonly filtered: boolean; readonly onClear: () => void }) {
  if (!filtered) return <EmptyState title="No events yet" reason="Events appear once the run starts." />;
  return (
    <EmptyState
      title="No event matches"
      reason="No retained event matches the filters."
      action={{ label: "Clear the filters", onPress: onClear }}
    />
  );
}
