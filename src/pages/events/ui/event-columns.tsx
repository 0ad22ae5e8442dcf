/** The columns of the log. On a phone everything about an event stands in one cell of two lines. */
import type { EventRow } from "../../../host/assigns/views.ts";
import type { GridColumn } from "../../../web/widgets/data-grid.tsx";
import { formatTime } from "../../../web/widgets/format.ts";
import { isEvent, partiesText } from "../../../web/widgets/why-messages.ts";

export const WIDE_COLUMNS: readonly GridColumn<EventRow>[] = [
  column("time", "Time", "7.6rem", (row) => <span className="event-time">{formatTime(row.atUs)}</span>),
  column("node", "Node", "4.2rem", (row) => row.node),
  column("kind", "Kind", "7rem", (row) => <span className="event-kind">{row.kind}</span>),
  column("parties", "Actor → peer", "13rem", (row) => <span className="data">{partiesText(row)}</span>),
  column("text", "Description", "", (row) => <span title={row.text}>{row.text}</span>),
];

/** Columns for when the causes panel is open. It names the parties, so the log leaves their space to the description. */
const TIGHT_WIDTHS: Readonly<Partial<Record<string, string>>> = { time: "6.2rem", kind: "5.8rem" };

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

const PLAIN_TIME = column("time", "Time", "6.6rem", (row) => (
  <span className="event-time">{formatTime(row.atUs)}</span>
));
const PLAIN_TEXT = column("text", "What happened", "", sentence);

/** For domain events, whose sentences name the node and the parties themselves. */
export const PLAIN_COLUMNS = {
  wide: [
    PLAIN_TIME,
    column("kind", "Subject", "7.5rem", (row) => <span className="event-time">{row.kind}</span>),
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
