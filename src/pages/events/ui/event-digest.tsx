/** The incidents and decisions of the run. A row expands into its events, and an event leads to its causes. */
import type { ReactNode } from "react";
import { formatSeconds } from "../../../analysis/figures/numbers.ts";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { usePush } from "../../../web/widgets/use-push.ts";
import { isEvent } from "../../../web/widgets/why-messages.ts";
import { openPage } from "../../shared/ui/page-elements.tsx";
import type { Digest, DigestRow } from "../view/event-digest.ts";
import "./event-digest.css";

const MORE_ROWS = 20;

export function EventDigest(props: PageProps<"events"> & { readonly digest: Digest }): ReactNode {
  const { rows, hasEarlier } = props.digest;
  const push = usePush(props);
  const explain = (id: string): void => {
    props.select(id);
    push({ tab: "events", select: id, unfold: [] });
  };
  return (
    <Page label="Incidents and decisions">
      <ol className="digest">
        {rows.map((row) => (
          <li key={row.id} className="card" data-kind={row.kind}>
            <button
              type="button"
              className="bare-button"
              aria-expanded={row.events !== null}
              onClick={() => push({ open: row.events === null ? row.id : "" })}
            >
              <time>{formatSeconds(row.atUs / 1e6)}</time> <b>{row.kind}</b> <span>{row.text}</span>
            </button>
            <Steps {...{ row, explain }} />
          </li>
        ))}
      </ol>
      {rows.length === 0 && <p>Nothing has happened yet.</p>}
      {hasEarlier && (
        <p>
          <Button onPress={() => push({ rows: rows.length + MORE_ROWS })}>Show earlier</Button>
        </p>
      )}
    </Page>
  );
}

function Steps({
  row: { events, proposal },
  explain,
}: {
  readonly row: DigestRow;
  readonly explain: (id: string) => void;
}): ReactNode {
  if (events === null) return null;
  return (
    <ol className="digest-steps">
      {events.map((event) => (
        <li key={event.id}>
          <time>{formatSeconds(event.atUs / 1e6)}</time> <span>{event.text}</span>{" "}
          {isEvent(event) && <Button onPress={() => explain(event.id)}>Why?</Button>}
        </li>
      ))}
      {proposal !== null && (
        <li>
          <Button onPress={() => openPage("coordination", { proposal })}>Show the vote</Button>
        </li>
      )}
    </ol>
  );
}
