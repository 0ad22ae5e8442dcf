/** The picture as tables: the servers, and the entries in the window, newest first. */

import type { ReplicationAssigns } from "../../../../host/assigns/raft-log.ts";
import { PlainTable } from "../../../../web/parts/plain-table.tsx";
import { committedWords } from "./panels.tsx";
import { KIND_WORDS, progressLine, roleWord } from "./replication-messages.ts";

export interface ConsensusTablesProps {
  readonly assigns: ReplicationAssigns;
  readonly onServer: (id: string) => void;
  readonly onEntry: (entry: string) => void;
}

export function ConsensusTables({ assigns, onServer, onEntry }: ConsensusTablesProps) {
  return (
    <section className="ruled consensus-tables" aria-label="Tables">
      <section className="table-scroll" aria-label="Servers">
        <ServerTable assigns={assigns} onServer={onServer} />
      </section>
      <section className="table-scroll" aria-label="Entries">
        <EntryTable assigns={assigns} onEntry={onEntry} />
      </section>
    </section>
  );
}

function ServerTable({ assigns, onServer }: Pick<ConsensusTablesProps, "assigns" | "onServer">) {
  return (
    <PlainTable
      caption="Servers"
      rows={assigns.order.flatMap((id) => {
        const server = assigns.servers[id];
        return server === undefined ? [] : [{ id, server }];
      })}
      rowId={({ id }) => id}
      columns={[
        {
          title: "Server",
          cell: ({ id }) => (
            <button type="button" className="link-button cell-button data" onClick={() => onServer(id)}>
              {id}
            </button>
          ),
        },
        { title: "Role", cell: ({ server }) => roleWord(server) },
        { title: "Term", cell: ({ server }) => server.term },
        { title: "Vote", cell: ({ server }) => server.votedFor ?? "–" },
        { title: "Last index", cell: ({ server }) => server.lastIndex },
        { title: "Commit index", cell: ({ server }) => server.commitIndex },
        { title: "Applied", cell: ({ server }) => (server.isFromDisk ? "–" : server.appliedIndex) },
        { title: "Replication progress", cell: ({ server }) => progressLine(server) || "–" },
      ]}
    />
  );
}

function EntryTable({ assigns, onEntry }: Pick<ConsensusTablesProps, "assigns" | "onEntry">) {
  const { from, to } = assigns.window;
  return (
    <PlainTable
      caption={`Entries ${from} to ${to}, newest first`}
      rows={assigns.rows ?? []}
      rowId={({ index, term }) => `${index}.${term}`}
      columns={[
        {
          title: "Entry",
          cell: ({ index, term }) => (
            <button
              type="button"
              className="link-button cell-button data"
              onClick={() => onEntry(`${index}.${term}`)}
            >
              {index}
            </button>
          ),
        },
        { title: "Term", cell: ({ term }) => term },
        { title: "Kind", cell: ({ kind }) => KIND_WORDS[kind] },
        {
          title: "Content",
          cellClassName: "cell-text",
          cell: ({ text }) => <span title={text}>{text}</span>,
        },
        { title: "Stored on", cell: ({ holders }) => holders.join(" ") },
        { title: "Committed", cell: (row) => committedWords(row) },
      ]}
    />
  );
}
