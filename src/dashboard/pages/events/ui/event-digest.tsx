/** The incidents and decisions of the run. A row expands into its events, and an event leads to its causes. */

import type { ComponentProps, ReactNode } from "react";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import type { PageProps } from "../../../page.ts";
import { CompareButton } from "../../../parts/incident-timeline.tsx";
import { Button } from "../../../parts/widgets/button.tsx";
import { Icon } from "../../../parts/widgets/icon.tsx";
import { usePush } from "../../../parts/widgets/use-push.ts";
import { isEvent } from "../../../parts/widgets/why-messages.ts";
import { useUi } from "../../../state/hooks.ts";
import { openPage } from "../../shared/ui/page-elements.tsx";
import type { Digest, DigestRow } from "../view/event-digest.ts";
import "./event-digest.css";

const MORE_ROWS = 20;
const SIGNS: Readonly<Record<string, ComponentProps<typeof Icon>>> = {
  Incident: { name: "alert" },
  Decision: { path: "M10 2l7 4v8l-7 4-7-4V6z" },
};

export function EventDigest(props: PageProps<"events"> & { readonly digest: Digest }): ReactNode {
  const { rows, hasEarlier } = props.digest;
  const push = usePush(props);
  const explain = (id: string): void => {
    props.select(id);
    push({ tab: "events", select: id, unfold: [] });
  };
  return (
    <section className="card page-card" aria-label="Incidents and decisions">
      <div className="event-list">
        <header>
          <h3>Incidents and decisions</h3>
          {hasEarlier && (
            <Button onPress={() => push({ rows: rows.length + MORE_ROWS })}>Show earlier</Button>
          )}
        </header>
        {rows.length === 0 && <p className="hint">Nothing has happened yet.</p>}
        <ol className="digest">
          {rows.map((row) => (
            <li key={row.id} className="slab" data-kind={row.kind}>
              <button
                type="button"
                className="row-button"
                aria-expanded={row.events !== null}
                onClick={() => push({ open: row.events === null ? row.id : "" })}
              >
                <i>
                  <Icon {...(SIGNS[row.kind] ?? { name: "info" })} size={16} />
                </i>
                <time>{formatSeconds(row.atUs / 1e6)}</time> <b>{row.kind}</b> <span>{row.text}</span>
                <Icon name={row.events === null ? "chevronDown" : "chevronUp"} size={16} />
              </button>
              <Steps {...{ row, explain }} />
            </li>
          ))}
        </ol>
      </div>
    </section>
  );
}

function Steps({
  row: { events, proposal, bars },
  explain,
}: {
  readonly row: DigestRow;
  readonly explain: (id: string) => void;
}): ReactNode {
  const hasTools = useUi(({ display }) => !display.lock.includes("tools"));
  if (events === null) return null;
  return (
    <ol className="digest-steps">
      {events.map((event) => (
        <li key={event.id}>
          <time>{formatSeconds(event.atUs / 1e6)}</time> <span>{event.text}</span>{" "}
          {isEvent(event) && (
            <button type="button" className="link-button" onClick={() => explain(event.id)}>
              Why?
            </button>
          )}
        </li>
      ))}
      {bars && hasTools && (
        <li>
          <CompareButton bars={bars} className="button" />
        </li>
      )}
      {proposal !== null && (
        <li>
          <Button onPress={() => openPage("coordination", { proposal })}>Show the vote</Button>
        </li>
      )}
    </ol>
  );
}
