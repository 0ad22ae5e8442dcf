/** The folded log, with one cell for each server. It is a table with a row for each entry, which wide screens draw as a column. */

import type { ReactNode } from "react";
import { type PlainColumn, PlainTable } from "../../../web/parts/plain-table.tsx";
import { counted } from "../../../web/widgets/words.ts";
import type { DecisionLog, LogColumn, LogServer } from "../view/consensus-assigns.ts";
import { entriesText } from "./consensus-cards.ts";
import "../../shared/ui/node-row.css";

/** The share of the column's entries that the server has. */
export function storedShare({ from, to }: LogColumn, { matchIndex }: LogServer): number {
  return Math.max(0, Math.min(1, (matchIndex - from + 1) / (to - from + 1)));
}

/** Each copy says what it holds, so that equal rows read as equal logs. A step of a proposal has its verb on a line of its own. */
function EntryWords({ label, proposal }: LogColumn): ReactNode {
  const [, verb, subject = label] = (proposal !== null && /^(\S+(?: out| back)?) (.+)$/.exec(label)) || [];
  return (
    <>
      {verb && <span>{verb}</span>} <b>{subject}</b>
    </>
  );
}

/** A fold of several entries is hatched, and its heading says how many they are. */
const isHatched = ({ isFolded, from, to }: Pick<LogColumn, "isFolded" | "from" | "to">): boolean =>
  isFolded && from < to;

function Cell({ column, server }: { readonly column: LogColumn; readonly server: LogServer }): ReactNode {
  const { stale } = server;
  const share = storedShare(column, server);
  if (stale?.from === column.from)
    return (
      <span className="log-stale" data-overwritten={stale.isOverwritten}>
        <span>{entriesText(stale)}</span> <span>{stale.isOverwritten ? "overwritten" : "uncommitted"}</span>
      </span>
    );
  return (
    <>
      {share > 0 && (
        <span className="log-copy" style={{ width: `${Math.round(100 * share)}%` }} aria-hidden="true">
          {!isHatched(column) && <EntryWords {...column} />}
        </span>
      )}
      <span className="visually-hidden">
        {share === 1 ? "stored" : share === 0 ? "missing" : "partly stored"}
      </span>
    </>
  );
}

interface TableProps {
  readonly log: DecisionLog;
  readonly onServer: (name: string) => void;
  readonly onColumn: (column: LogColumn) => void;
}

export function ConsensusTable({
  log: { columns, servers, followed },
  onServer,
  onColumn,
}: TableProps): ReactNode {
  const terms = [...new Set(columns.flatMap(({ term }) => term ?? []))];
  const heading = (column: LogColumn, place: number): ReactNode => {
    const { from, to, term, label } = column;
    return (
      <>
        <span className="log-term">
          {term === null || term === columns[place - 1]?.term ? "" : `term ${term}`}
        </span>{" "}
        <button
          type="button"
          className="bare-button"
          title={from === to ? `Entry ${from}` : `Entries ${from} to ${to}`}
          onClick={() => onColumn(column)}
        >
          <span className="log-label">{label}</span>{" "}
          {!isHatched(column) && (
            <span className="log-index">{from === to ? `entry ${from}` : `${from}–${to}`}</span>
          )}
        </button>
      </>
    );
  };
  const copies = servers.map(
    (server): PlainColumn<LogColumn> => ({
      title: (
        <>
          <button type="button" className="bare-button node-disc" onClick={() => onServer(server.name)}>
            {server.name}
          </button>{" "}
          <span className="node-status">{server.status === "follower" ? "" : server.status}</span>
        </>
      ),
      headingClassName: "node-row",
      data: { "data-status": server.status },
      cell: (column) => <Cell {...{ column, server }} />,
    }),
  );
  return (
    <PlainTable
      className="log-table"
      label="Raft log"
      columns={[{ cell: heading }, ...copies]}
      rows={columns}
      rowId={({ from }) => from}
      rowData={({ term, proposal, isCommitted, ...range }) => ({
        // Neighbours alternate, also where a term without a leader lies between them.
        "data-colour": term === null ? "none" : String(((terms[0] ?? 0) + terms.indexOf(term)) % 2),
        "data-kind": proposal !== null ? "decision" : isHatched(range) ? "folded" : "entry",
        "data-followed": proposal !== null && proposal === followed,
        "data-committed": isCommitted,
      })}
    />
  );
}

/** Why the entries beyond the commit line are not committed. */
export function pendingText({ pendingCopies, quorum: { needed } }: DecisionLog): string {
  if (pendingCopies === null) return "";
  return pendingCopies < needed
    ? `on ${counted(pendingCopies, "node")}, needs ${needed}`
    : "not yet confirmed";
}
