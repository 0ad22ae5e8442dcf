/** The card that finds a row and adds it to the page. */

import { type ReactNode, useEffect, useRef, useState } from "react";
import type { Board } from "../../../../host/assigns/board.ts";
import { Card } from "../../../../web/parts/page.tsx";
import type { ListRow } from "./rows.tsx";

const SUGGESTIONS_SHOWN = 3;

/** On a touch screen, the focus in the field would open the keyboard over the suggestions. */
function isTouched(): boolean {
  return matchMedia("(pointer: coarse)").matches;
}

export function AddRowCard({
  offers,
  listRow,
}: Pick<Board, "offers"> & { readonly listRow: ListRow }): ReactNode {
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
