/** The panels that explain the lanes: the partition's sides, the last election's votes, and the selected entry. */

import type {
  ConsensusBallot,
  ConsensusEntry,
  ConsensusRound,
  ReplicationAssigns,
} from "../../../../host/assigns/raft-log.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { formatTime } from "../../../../web/widgets/format.ts";
import { KIND_WORDS } from "./replication-messages.ts";

export function SidesPanel({ assigns }: { readonly assigns: ReplicationAssigns }) {
  const { sides, configuration } = assigns;
  return (
    <section className="card consensus-panel" aria-label="Quorum">
      <h3>Who can decide</h3>
      <ul className="side-list">
        {sides.map(({ nodes, title, text, hasQuorum }) => (
          <li key={nodes.join(" ")} data-quorum={hasQuorum}>
            <strong>
              {hasQuorum ? "✓" : "✕"} {title}
            </strong>{" "}
            <span className="data">{nodes.join(" ")}</span>
            <p>{text}</p>
          </li>
        ))}
      </ul>
      {configuration === null ? null : (
        <p className="hint configuration">
          Configuration{configuration.index === 0 ? "" : ` of entry ${configuration.index}`}:{" "}
          {configuration.text}
        </p>
      )}
    </section>
  );
}

export function ElectionPanel({ assigns }: { readonly assigns: ReplicationAssigns }) {
  const { election } = assigns;
  return (
    <section className="card consensus-panel" aria-label="Last election">
      <h3>Last election</h3>
      {election === null ? (
        <p>None yet. A follower starts an election when its election timeout expires without a heartbeat.</p>
      ) : (
        <>
          <p>
            {election.title}. Began at <span className="number">{formatTime(election.startedUs)}</span>
          </p>
          {election.rounds.length === 0 ? (
            <p className="hint">Its messages are no longer in the trace; rewind to see them.</p>
          ) : (
            election.rounds.map((round) => (
              <Round key={`${round.candidate} ${round.kind} ${round.atUs}`} round={round} />
            ))
          )}
        </>
      )}
    </section>
  );
}

const ANSWERS: Readonly<Record<ConsensusBallot["answer"], readonly [mark: string, word: string]>> = {
  granted: ["✓", "yes"],
  refused: ["✕", "no"],
  none: ["–", "no reply"],
};

function Round({ round }: { readonly round: ConsensusRound }) {
  const { candidate, kind, term, atUs, ballots } = round;
  const asks = kind === "pre_vote" ? `PreVote for term ${term}` : `RequestVote for term ${term}`;
  return (
    <div className="election-round">
      <p>
        <strong className="data">{candidate}</strong> sent {asks}{" "}
        <span className="number">{formatTime(atUs)}</span>
      </p>
      <ul>
        {ballots.map(({ from, answer, why }) => (
          <li key={from} data-answer={answer}>
            <span className="data">{from}</span>
            <span>
              {ANSWERS[answer][0]} {ANSWERS[answer][1]}
            </span>
            <span className="ballot-why">{why}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}

export interface EntryPanelProps {
  readonly entry: ConsensusEntry;
  readonly onClose: () => void;
}

export function EntryPanel({ entry, onClose }: EntryPanelProps) {
  const { index, term, kind, text } = entry;
  return (
    <section className="card consensus-panel" aria-label={`Entry ${index}`}>
      <h3>
        Entry {index} of term {term}
        <Button hint="Show the server instead" onPress={onClose}>
          Close
        </Button>
      </h3>
      <p className="entry-text">{text}</p>
      <dl className="server-facts">
        <div>
          <dt>Kind</dt>
          <dd>{KIND_WORDS[kind]}</dd>
        </div>
        <div>
          <dt>Stored on</dt>
          <dd>{entry.holders.join(", ")}</dd>
        </div>
        <div>
          <dt>Committed</dt>
          <dd>{committedWords(entry)}</dd>
        </div>
      </dl>
    </section>
  );
}

export function committedWords({ isCommitted, committedUs, isConflicting }: ConsensusEntry): string {
  if (isCommitted) return committedUs === null ? "yes" : formatTime(committedUs);
  return isConflicting ? "no: it conflicts with the leader's log" : "not yet";
}
