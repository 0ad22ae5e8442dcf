/** A sequence diagram with time from top to bottom, for a few messages whose text matters. */
import type { ReactNode } from "react";
import type { Sequence } from "../../host/assigns/sequence.ts";
import "./sequence-diagram.css";

interface SequenceDiagramProps extends Sequence {
  /** Called with the event of the arrow that was pressed. */
  readonly onGo: (event: string) => void;
}

export function SequenceDiagram({ participants, arrows, onGo }: SequenceDiagramProps): ReactNode {
  const lanes = (count: number): string => `${(100 * count) / participants.length}%`;
  return (
    <div className="sequence-diagram">
      <div className="sequence-participants" aria-hidden="true">
        {participants.map(({ id, name }) => (
          <b key={id}>{name}</b>
        ))}
      </div>
      <ol aria-label="Messages, oldest first" style={{ backgroundSize: lanes(1) }}>
        {arrows.map(({ event, from, to, kind, text, peer }) => (
          <li key={event}>
            <button type="button" title={`Rewind to ${text}`} onClick={() => onGo(event)}>
              <span className="visually-hidden">{`${participants[from]?.name} to ${participants[to]?.name}: `}</span>
              <span className="sequence-text data">
                {kind === "message" ? null : <b>{`${kind} `}</b>}
                {text}
              </span>
              <span
                className="sequence-arrow"
                data-kind={kind}
                data-direction={Math.sign(to - from)}
                style={{ marginLeft: lanes(Math.min(from, to) + 0.5), width: lanes(Math.abs(to - from)) }}
              />
              {peer === undefined ? null : <span className="sequence-peer">{peer}</span>}
            </button>
          </li>
        ))}
      </ol>
    </div>
  );
}
