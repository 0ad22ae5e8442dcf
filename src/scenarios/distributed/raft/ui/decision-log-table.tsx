/** The folded log, with one cell for each server. It is a table with a row for each entry, which wide screens draw as a column. */

import type { CSSProperties, ReactNode } from "react";
import { counted } from "../../../../web/widgets/words.ts";
import type { DecisionLog, LogColumn, LogServer } from "../view/decision-log-assigns.ts";
import { entriesText } from "./decision-log-cards.ts";

/** Neither red, amber nor green, which mean trouble and recovery. */
const TERM_COLOURS = ["var(--series-4)", "var(--series-1)"];

function Cell({
  column: { from, to },
  server: { matchIndex, stale },
}: {
  readonly column: LogColumn;
  readonly server: LogServer;
}): ReactNode {
  const share = Math.max(0, Math.min(1, (matchIndex - from + 1) / (to - from + 1)));
  if (stale?.from === from)
    return (
      <td>
        <span className="log-stale" data-overwritten={stale.isOverwritten}>
          <span>{entriesText(stale.count)}</span>{" "}
          <span>{stale.isOverwritten ? "overwritten" : "uncommitted"}</span>
        </span>
      </td>
    );
  return (
    <td>
      {share > 0 && <span className="log-copy" style={{ width: `${Math.round(100 * share)}%` }} />}
      <span className="visually-hidden">
        {share === 1 ? "stored" : share === 0 ? "missing" : "partly stored"}
      </span>
    </td>
  );
}

interface TableProps {
  readonly log: DecisionLog;
  readonly onServer: (name: string) => void;
  readonly onColumn: (column: LogColumn) => void;
}

function Entries({ log: { columns, servers, followed }, onColumn }: Omit<TableProps, "onServer">): ReactNode {
  const terms = [...new Set(columns.flatMap(({ term }) => term ?? []))];
  return columns.map((column, place) => {
    const { from, to, term, label, proposal, isFolded, isCommitted } = column;
    const colour =
      term === null
        ? "var(--text-hint)"
        : TERM_COLOURS[((terms[0] ?? 0) + terms.indexOf(term)) % TERM_COLOURS.length];
    return (
      <tr
        key={from}
        style={{ "--term": colour } as CSSProperties}
        data-kind={proposal !== null ? "decision" : isFolded ? "folded" : "entry"}
        data-followed={proposal !== null && proposal === followed}
        data-committed={isCommitted}
      >
        <th scope="row">
          <span className="log-term">
            {term === null || term === columns[place - 1]?.term ? "" : `term ${term}`}
          </span>{" "}
          <button
            type="button"
            title={from === to ? `Entry ${from}` : `Entries ${from} to ${to}`}
            onClick={() => onColumn(column)}
          >
            {label}
          </button>
        </th>
        {servers.map((server) => (
          <Cell key={server.name} {...{ column, server }} />
        ))}
      </tr>
    );
  });
}

export function DecisionLogTable({ log, onServer, onColumn }: TableProps): ReactNode {
  return (
    <table
      className="log-table"
      aria-label="Raft log"
      style={{ "--servers": log.servers.length } as CSSProperties}
    >
      <thead>
        <tr>
          <td />
          {log.servers.map(({ name, status }) => (
            <th key={name} scope="col" data-status={status}>
              <button type="button" className="log-node" onClick={() => onServer(name)}>
                {name}
              </button>{" "}
              <span>{status === "follower" ? "" : status}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        <Entries {...{ log, onColumn }} />
      </tbody>
    </table>
  );
}

/** Why the entries beyond the commit line are not committed. */
export function pendingText({ pendingCopies, quorum: { needed } }: DecisionLog): string {
  if (pendingCopies === null) return "";
  return pendingCopies < needed
    ? `on ${counted(pendingCopies, "node")}, needs ${needed}`
    : "not yet confirmed";
}
