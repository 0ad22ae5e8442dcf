/** The list of events itself, with the line below that says whether it follows the run or is held. */

import type { EventRow } from "../../../host/assigns/views.ts";
import { useTextScale, useWidth } from "../../../web/charts/use-width.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { DataGrid } from "../../../web/widgets/data-grid.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { counted } from "../../../web/widgets/words.ts";
import { NARROW_COLUMNS, PLAIN_COLUMNS, TIGHT_COLUMNS, WIDE_COLUMNS } from "./event-columns.tsx";
import type { Log } from "./use-log.ts";

const ROW_PX = 28;
const ROW_NARROW_PX = 48;

/** Room for two, three and four lines of a sentence. A narrow row also has a heading. */
const SENTENCE_ROW_PX = { wide: 34, tight: 48, narrow: 86 } as const;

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
