/** One server's status, actions and links. */

import type { ConsensusServer, ReplicationAssigns } from "../../../../host/assigns/raft-log.ts";
import type { Action } from "../../../../host/protocol.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { campaignOrder, linkOf, NO_ORDERS, transferOrder } from "./orders.ts";
import { changeWord, progressLine, roleWord } from "./replication-messages.ts";

export interface ServerPanelProps {
  readonly assigns: ReplicationAssigns;
  readonly server: ConsensusServer;
  /** Whether the server is selected, in which case the page's shortcuts act on it. */
  readonly isSelected: boolean;
  readonly act: (action: Action) => void;
}

export function ServerPanel({ assigns, server, isSelected, act }: ServerPanelProps) {
  const { id, term, lastIndex, commitIndex, appliedIndex, baseIndex, waiting } = server;
  const progress = progressLine(server);
  const follows = server.follows === null ? "" : `, following ${server.follows}`;
  return (
    <section className="card consensus-panel" aria-label={`Server ${id}`}>
      <h3>
        Server <span className="data">{id}</span>
      </h3>
      <p>
        {roleWord(server)} in term {term}
        {follows}
        {server.isFromDisk && lastIndex > 0 ? "; showing its state on disk" : ""}
      </p>
      <dl className="server-facts">
        <Fact name="Log" value={baseIndex > 0 ? `${baseIndex + 1} to ${lastIndex}` : `up to ${lastIndex}`} />
        <Fact name="Commit index" value={String(commitIndex)} />
        <Fact name="Applied" value={server.isFromDisk ? "–" : String(appliedIndex)} />
      </dl>
      <ServerActions assigns={assigns} server={server} isSelected={isSelected} act={act} />
      <Links assigns={assigns} id={id} act={act} />
      {/* These figures come and go, or change their length. Above the buttons they would move them. */}
      <dl className="server-facts">
        {server.snapshotIndex > 0 ? <Fact name="Snapshot" value={`up to ${server.snapshotIndex}`} /> : null}
        <Fact name="Member" value={changeWord(server, assigns.configuration) ?? "voter"} />
        {progress === "" ? null : <Fact name="Replication progress" value={progress} />}
        {waiting > 0 ? <Fact name="Pending requests" value={String(waiting)} /> : null}
      </dl>
    </section>
  );
}

function Fact({ name, value }: { readonly name: string; readonly value: string }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  );
}

function ServerActions({ assigns, server, isSelected, act }: ServerPanelProps) {
  const { id, status, role } = server;
  const others = assigns.order.filter((other) => other !== id);
  const isIsolated = others.length > 0 && others.every((other) => assigns.cuts.includes(linkOf(id, other)));
  const isDown = status === "down";
  const key = (name: string) => (isSelected ? name : null);
  const ordered = (isOf: boolean, other: string) => (!assigns.canOrder ? NO_ORDERS : isOf ? "" : other);
  return (
    <div className="consensus-actions">
      {isIsolated ? (
        <Button onPress={() => act({ kind: "rejoin", target: "network", groups: [[id]] })}>Reconnect</Button>
      ) : (
        <Button
          variant="danger"
          shortcut={key("C")}
          disabled={isDown}
          hint={isDown ? "The node is down" : "Cut all its links"}
          onPress={() => act({ kind: "partition", target: "network", group: [id] })}
        >
          Isolate
        </Button>
      )}
      {isDown ? (
        <Button shortcut={key("X")} onPress={() => act({ kind: "restart_node", target: id })}>
          Restart
        </Button>
      ) : (
        <Button variant="danger" shortcut={key("X")} onPress={() => act({ kind: "crash_node", target: id })}>
          Crash
        </Button>
      )}
      <Button
        disabled={isDown}
        shortcut={key("P")}
        hint={isDown ? "The node is down" : "Suspend its processes; its links stay up"}
        onPress={() => act({ kind: status === "paused" ? "resume_node" : "pause_node", target: id })}
      >
        {status === "paused" ? "Resume" : "Pause"}
      </Button>
      <Button
        shortcut="V"
        disabled={!assigns.canOrder || isDown || role === "leader"}
        hint={
          ordered(role !== "leader", "It is already the leader") ||
          "Start an election now; it can win only if the others have no leader"
        }
        onPress={() => act(campaignOrder(id))}
      >
        Campaign
      </Button>
      <Button
        shortcut="L"
        disabled={!assigns.canOrder || isDown || assigns.leader === null || assigns.leader === id}
        hint={ordered(assigns.leader !== id, "It is already the leader") || `Transfer leadership to ${id}`}
        onPress={() => act(transferOrder(id))}
      >
        Make leader
      </Button>
    </div>
  );
}

interface LinksProps {
  readonly assigns: ReplicationAssigns;
  readonly id: string;
  readonly act: (action: Action) => void;
}

function Links({ assigns, id, act }: LinksProps) {
  const others = assigns.order.filter((other) => other !== id);
  if (others.length === 0) return null;
  return (
    <fieldset className="consensus-links">
      <legend>Links: select to cut or heal</legend>
      {others.map((other) => {
        const target = linkOf(id, other);
        const isCut = assigns.cuts.includes(target);
        return (
          <Button
            key={target}
            hint={isCut ? `Heal the link ${target}` : `Cut the link ${target}`}
            onPress={() => act({ kind: isCut ? "heal_link" : "cut_link", target })}
          >
            <span className="data">{target}</span> {isCut ? "✕ cut" : "not cut"}
          </Button>
        );
      })}
    </fieldset>
  );
}
