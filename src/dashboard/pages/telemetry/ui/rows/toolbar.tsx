/** The controls of the rows: their time range, and the buttons that open a panel beside them. */
import { type ComponentType, type ReactNode, useEffect, useRef, useState } from "react";
import type { Board } from "#worker/assigns/board.ts";
import { RANGE_S } from "#worker/views/board/params.ts";
import { Card } from "../../../../parts/page.tsx";
import { RangeSelect } from "../../../shared/ui/rows/time-layer.tsx";
import type { ListRow, MomentProps } from "./rows.tsx";

const PANELS = ["Add a row", "Details", "Help"] as const;

export type PanelName = (typeof PANELS)[number];

interface ToolbarProps extends Pick<MomentProps, "board"> {
  readonly hasDetails: boolean;
  readonly range: string;
  readonly panel: PanelName | null;
  readonly setRange: (range: string) => void;
  readonly setPanel: (panel: PanelName | null) => void;
}

export function Toolbar({ board, hasDetails, range, panel, setRange, setPanel }: ToolbarProps): ReactNode {
  return (
    <div className="board-range">
      <RangeSelect {...{ range, setRange }} span={board.span} />
      {PANELS.filter((name) => hasDetails || name !== "Details").map((name) => (
        <button
          key={name}
          type="button"
          className="button"
          aria-expanded={name === panel}
          onClick={() => setPanel(name === panel ? null : name)}
        >
          {name}
        </button>
      ))}
    </div>
  );
}

interface PanelProps extends MomentProps {
  readonly panel: PanelName;
  readonly listRow: ListRow;
  readonly Details: ComponentType<MomentProps> | undefined;
}

export function Panel({ panel, listRow, Details, ...moment }: PanelProps): ReactNode {
  if (panel === "Add a row") return <AddRowCard offers={moment.board.offers} listRow={listRow} />;
  if (panel === "Details") return Details && <Details {...moment} />;
  return (
    <Card title="How to read the rows">
      <p>Point, tap or use the arrow keys to read a moment. Click or press Enter to rewind to it.</p>
      <p>{`Drag, or press + and −, to zoom in as far as ${RANGE_S.min} s.`}</p>
      <p>{`A point counts the second before it. ${moment.board.services === undefined ? "A measurement stays until its next event." : "An alert judges several seconds, so it starts and ends late."}`}</p>
    </Card>
  );
}

// The card that finds a row and adds it to the page.

const SUGGESTIONS_SHOWN = 3;

/** On a touch screen, the focus in the field would open the keyboard over the suggestions. */
function isTouched(): boolean {
  return matchMedia("(pointer: coarse)").matches;
}

function AddRowCard({ offers, listRow }: Pick<Board, "offers"> & { readonly listRow: ListRow }): ReactNode {
  const [query, setQuery] = useState("");
  const [showsAll, setShowsAll] = useState(false);
  const [added, setAdded] = useState<Board["offers"][number]>();
  const field = useRef<HTMLInputElement>(null);
  // Elsewhere, the letters of a name would be shortcuts.
  useEffect(() => {
    if (!isTouched()) field.current?.focus();
  }, []);
  const words = query.toLowerCase().split(/\s+/);
  const found = offers.filter(({ id, title }) =>
    words.every((word) => `${id} ${title}`.toLowerCase().includes(word)),
  );
  const add = (id: string, isByKey: boolean): void => {
    listRow(id, { add: true, hide: false });
    setAdded(offers.find((one) => one.id === id));
    // The button goes away.
    if (isByKey || !isTouched()) field.current?.focus();
  };
  const toggle = (
    <button
      type="button"
      className="button button-quiet"
      aria-expanded={showsAll}
      onClick={() => setShowsAll(!showsAll)}
    >
      {showsAll ? "List fewer" : `List all ${offers.length}`}
    </button>
  );
  return (
    <Card title="Add a row" action={toggle}>
      <input
        ref={field}
        type="search"
        aria-label="Find a metric or variable"
        placeholder="Find a metric or variable…"
        value={query}
        onChange={(event) => setQuery(event.target.value)}
        onKeyDown={({ key }) => {
          if (key !== "Enter" || query === "" || found[0] === undefined) return;
          add(found[0].id, true);
          setQuery("");
        }}
      />
      {added && offers.every(({ id }) => id !== added.id) && (
        <p role="status">Added above the row of nodes: {added.title}.</p>
      )}
      <div className="board-offers">
        {found.length === 0 && <p role="status">No further metric or variable has this name.</p>}
        {(query === "" && !showsAll ? found.slice(0, SUGGESTIONS_SHOWN) : found).map(
          ({ id, title, hint }) => (
            <button
              key={id}
              type="button"
              className="button"
              title={`${id}, ${hint}`}
              onClick={(event) => add(id, event.detail === 0)}
            >
              {title}
            </button>
          ),
        )}
      </div>
    </Card>
  );
}
