/** Chooses an exit reason, shows the worker's preview of its effects, and triggers the exit. */
import { useId, useState } from "react";
import type { ExitPreview, SupervisionRow } from "../../../host/assigns/views.ts";
import type { Action } from "../../../host/protocol.ts";
import { exitAction } from "../../../web/picture/supervision/row-actions.ts";
import { exitWords } from "../../../web/picture/supervision/row-messages.ts";
import { Button } from "../../../web/widgets/button.tsx";
import "./exit-panel.css";

export interface ExitPanelProps {
  readonly row: SupervisionRow;
  readonly exit: ExitPreview | null;
  readonly reason: string;
  readonly setReason: (reason: string) => void;
  readonly act: (action: Action) => void;
}

const REASONS = ["killed", "normal", "shutdown", "oops"];

export function ExitPanel({ row, exit, reason, setReason, act }: ExitPanelProps) {
  const titleId = useId();
  return (
    <section className="detail-part" aria-labelledby={titleId}>
      <h3 id={titleId}>If {row.label} exits now</h3>
      {row.pid === null ? (
        <p className="detail-empty">{emptyWords(row)}</p>
      ) : (
        <>
          <ReasonChoice reason={reason} setReason={setReason} />
          <Button
            variant="danger"
            disabled={Boolean(exit?.problem)}
            onPress={() => act(exitAction(row.pid ?? "", reason))}
          >
            {reason === "killed" ? `Kill ${row.label}` : `Exit ${row.label} with ${reason}`}
          </Button>
          <Forecast exit={exit} />
        </>
      )}
    </section>
  );
}

function emptyWords(row: SupervisionRow): string {
  if (row.kind === "node") return "Select a process to see what its exit would stop or restart.";
  return row.state === "restarting"
    ? "Not running: its supervisor is about to restart it."
    : "It has exited and will not be restarted.";
}

interface ReasonChoiceProps {
  readonly reason: string;
  readonly setReason: (reason: string) => void;
}

function ReasonChoice({ reason, setReason }: ReasonChoiceProps) {
  const name = useId();
  const isOther = !REASONS.includes(reason);
  const [other, setOther] = useState(isOther ? reason : "{shutdown, done}");
  return (
    <fieldset className="control-row reasons">
      <legend className="visually-hidden">Exit reason</legend>
      {REASONS.map((one) => (
        <label key={one} className="reason data">
          <input type="radio" name={name} checked={reason === one} onChange={() => setReason(one)} />
          {one}
        </label>
      ))}
      <span className="reason-other">
        <label className="reason">
          <input type="radio" name={name} checked={isOther} onChange={() => setReason(other)} />
          <span className="visually-hidden">Custom reason</span>
        </label>
        <input
          className="reason-text data"
          aria-label="Custom reason, an atom or a tuple"
          value={other}
          spellCheck={false}
          autoComplete="off"
          // A click selects the custom reason, but tabbing through the field does not.
          onPointerDown={() => setReason(other)}
          onChange={(event) => {
            setOther(event.currentTarget.value);
            setReason(event.currentTarget.value);
          }}
        />
      </span>
    </fieldset>
  );
}

function Forecast({ exit }: { readonly exit: ExitPreview | null }) {
  if (exit === null) return <p className="detail-empty">Trying it on a copy of the run…</p>;
  if (exit.problem !== null) return <p className="error-text">{exit.problem}</p>;
  return (
    <div className="forecast">
      <ol className="forecast-lines">
        {exit.lines.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ol>
      <p className="detail-note">{exit.basis}</p>
      <p className="detail-note">
        It {exitWords(exit)}. {exit.explanation}{" "}
        {exit.orderly
          ? "Normal exit: a transient child is not restarted."
          : "Abnormal exit: a transient child is restarted."}
      </p>
    </div>
  );
}
