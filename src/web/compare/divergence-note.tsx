/**
 * Describes the first divergence of two runs: its time, each run's event, and the number of identical events before it.
 */

import type { EventRow } from "../../host/assigns/views.ts";
import type { DivergenceFacts } from "../../host/compare-protocol.ts";
import { Button } from "../widgets/button.tsx";
import { formatTime } from "../widgets/format.ts";
import { counted } from "../widgets/words.ts";

export interface DivergenceNoteProps {
  /** First event that differs in anything. */
  readonly content: DivergenceFacts | null;
  /** First event that differs in more than its payload. */
  readonly course: DivergenceFacts | null;
  readonly atUs: number;
  readonly onJump: (divergence: DivergenceFacts) => void;
}

export function DivergenceNote({ content, course, atUs, onJump }: DivergenceNoteProps) {
  if (content === null)
    return (
      <p className="hint">{`No event differs up to ${formatTime(atUs)}: so far both runs are the same.`}</p>
    );
  const isSilent = course === null || course.atUs > content.atUs;
  return (
    <>
      <Moment
        title={isSilent ? "First payload difference" : "First divergence"}
        text={isSilent ? "The same event occurs in both runs, with a different payload." : ""}
        divergence={content}
        onJump={onJump}
        jump={isSilent ? "Jump to the first payload difference" : "Jump to the first divergence"}
      />
      {isSilent && course === null ? (
        <p className="hint">{`Up to ${formatTime(atUs)} the same events occur at the same times.`}</p>
      ) : null}
      {isSilent && course !== null ? (
        <Moment
          title="First diverging event"
          text="From here on, the events or their timing differ."
          divergence={course}
          onJump={onJump}
          jump="Jump to the first divergence"
        />
      ) : null}
    </>
  );
}

interface MomentProps {
  readonly title: string;
  readonly text: string;
  readonly divergence: DivergenceFacts;
  readonly jump: string;
  readonly onJump: (divergence: DivergenceFacts) => void;
}

function Moment({ title, text, divergence, jump, onJump }: MomentProps) {
  const { atUs, node, a, b, field, common } = divergence;
  return (
    <section className="card compare-moment" aria-label={title}>
      <h3>
        {title}{" "}
        <span className="number">{`${formatTime(atUs)} ${node === "clients" ? "at the" : "on"} ${node}`}</span>
      </h3>
      <p className="hint compare-hint">
        {`${text} The ${counted(common, "earlier event is", "earlier events are")} identical.`.trim()}
      </p>
      {field === undefined ? null : (
        <p className="compare-field">
          <code>{field.path}</code> is <code>{field.a}</code> in A and <code>{field.b}</code> in B.
        </p>
      )}
      <dl>
        <dt>A</dt>
        <dd>{eventText(a)}</dd>
        <dt>B</dt>
        <dd>{eventText(b)}</dd>
      </dl>
      <Button onPress={() => onJump(divergence)}>{jump}</Button>
    </section>
  );
}

function eventText(event: EventRow | null): string {
  if (event === null) return "no event at this time";
  return `${event.id} ${event.actor ?? event.node}: ${event.text}`;
}
