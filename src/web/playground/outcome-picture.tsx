/** Draws what an entry's requests came to: their time in a server's queue, or the places where the server put their data. */

import type { CSSProperties, ReactNode } from "react";
import type { EntryOutcome, Queue, Storage } from "../../analysis/console/entry-outcome.ts";
import { formatRoundedDuration } from "../../analysis/figures/numbers.ts";
import { pluralize } from "../../engine/base/index.ts";
import "./outcome-picture.css";

export function OutcomePicture({ outcome }: { readonly outcome: EntryOutcome }): ReactNode {
  return outcome.kind === "queue" ? <QueuePicture {...outcome} /> : <StoragePicture storage={outcome} />;
}

function QueuePicture({ server, requests, waitsUs }: Queue): ReactNode {
  const spanUs = Math.max(1, ...requests.map(({ endedUs }) => endedUs));
  const place = (fromUs: number, toUs: number): CSSProperties => ({
    left: `${(100 * fromUs) / spanUs}%`,
    width: `${(100 * Math.max(0, toUs - fromUs)) / spanUs}%`,
  });
  return (
    <figure className="outcome-queue" aria-label={`Requests to ${server}`}>
      <ol>
        {requests.map(({ number, isCall, sentUs, beganUs, endedUs, waitedUs }) => (
          <li key={number} data-call={isCall}>
            <span>{`${isCall ? "call" : "cast"} ${number}`}</span>
            <span className="outcome-track">
              <i data-part="queued" style={place(sentUs, beganUs)} />
              <i data-part="handled" style={place(beganUs, endedUs)} />
            </span>
            <b>{isCall ? formatRoundedDuration(waitedUs) : "no wait"}</b>
          </li>
        ))}
      </ol>
      <figcaption data-call={waitsUs !== null}>
        <span>
          <i data-part="queued" /> in the mailbox
        </span>
        <span>
          <i data-part="handled" /> being handled
        </span>
        <span>{waitsUs === null ? "sender's wait" : "caller's wait"}</span>
      </figcaption>
    </figure>
  );
}

function StoragePicture({ storage: { server, state, tables } }: { readonly storage: Storage }): ReactNode {
  return (
    <ul className="outcome-stores" aria-label="Where the data is">
      {[state, ...tables].map(({ table, size, lines, isChanged }) => (
        <li key={table} className="slab" data-changed={isChanged}>
          <b>{table === null ? `State of ${server}` : `ETS table ${table}`}</b>
          {lines.map((line) => (
            <code key={line}>{line}</code>
          ))}
          {size === 0 && <span>empty</span>}
          {size > lines.length && <span>{pluralize(size - lines.length, "more row")}</span>}
        </li>
      ))}
    </ul>
  );
}
