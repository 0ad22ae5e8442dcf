/** The columns of the log. On a phone everything about an event stands in one cell of two lines. */
import type { EventRow } from "../../../host/assigns/views.ts";
import type { GridColumn } from "../../../web/widgets/data-grid.tsx";
import { formatTime } from "../../../web/widgets/format.ts";
import { isEvent, partiesText } from "../../../web/widgets/why-messages.ts";

/** A column grows with its text, which is larger on a projector. */
const widthOf = (rem: number): string => `max(${rem}rem, ${rem} * 1.15 * var(--text-s))`;

export const WIDE_COLUMNS: readonly GridColumn<EventRow>[] = [
  column("time", "Time", widthOf(7.6), (row) => <span className="event-time">{formatTime(row.atUs)}</span>),
  column("node", "Node", widthOf(4.2), (row) => row.node),
  column("kind", "Kind", widthOf(7), (row) => <span className="event-kind">{row.kind}</span>),
  column("parties", "Actor → peer", widthOf(13), (row) => <span className="data">{partiesText(row)}</span>),
  column("text", "Description", "", (row) => <span title={row.text}>{row.text}</span>),
];

/** Columns for when the causes panel is open. It names the parties, so the log leaves their space to the description. */
const TIGHT_WIDTHS: Readonly<Partial<Record<string, string>>> = { time: widthOf(6.2), kind: widthOf(5.8) };

export const TIGHT_COLUMNS: readonly GridColumn<EventRow>[] = WIDE_COLUMNS.filter(
  ({ id }) => id !== "parties",
).map((wide) => ({ ...wide, width: TIGHT_WIDTHS[wide.id] ?? wide.width }));

export const NARROW_COLUMNS: readonly GridColumn<EventRow>[] = [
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
export const PLAIN_COLUMNS = {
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
