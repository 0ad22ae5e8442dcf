/** The history of a lab's run as a picture and a table, zoomed to what its violation refers to. */

import { type ReactNode, useState } from "react";
import type { LabAssigns } from "../../../../host/assigns/lab.ts";
import { useWidth } from "../../../../web/charts/use-width.ts";
import type { PageProps } from "../../../../web/page.ts";
import { type PlainColumn, PlainTable } from "../../../../web/parts/plain-table.tsx";
import { MESSAGE_LEGEND } from "../../../../web/parts/sequence-arrow.tsx";
import { Button, IconButton } from "../../../../web/widgets/button.tsx";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import { Icon } from "../../../../web/widgets/icon.tsx";
import { type Entry, entriesOf, serviceTagsOf, tagsOf } from "./entries.ts";
import { HistoryPicture } from "./history-picture.tsx";
import { isIn, type Range, rangeOf, shifted, zoomed } from "./layout.ts";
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
