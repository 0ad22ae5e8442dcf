/** The latest crash in which a row exited, with each exit linked to its event. */
import { useId } from "react";
import type { StoryStep, SupervisionFocus } from "../../../host/assigns/views.ts";
import { formatTime } from "../../../web/widgets/format.ts";

export interface StoryPanelProps {
  readonly label: string;
  readonly focus: SupervisionFocus | null;
  readonly select: (target: string | null) => void;
}

export function StoryPanel({ label, focus, select }: StoryPanelProps) {
  const titleId = useId();
  const steps = focus?.last ?? [];
  return (
    <section className="detail-part" aria-labelledby={titleId}>
      <h3 id={titleId}>Last crash</h3>
      {steps.length === 0 ? (
        <p className="detail-empty">{label} was in none of the recent crashes.</p>
      ) : (
        <ol className="story">
          {steps.map((step) => (
            <Step key={step.text} step={step} select={select} />
          ))}
        </ol>
      )}
    </section>
  );
}

function Step({ step, select }: { readonly step: StoryStep; readonly select: StoryPanelProps["select"] }) {
  const { event } = step;
  return (
    <li>
      <span className="story-time data">{formatTime(step.atUs)}</span>
      <span className="story-words">
        {event === null ? (
          step.text
        ) : (
          <button
            type="button"
            className="link-button link-quiet detail-door"
            title="Show this event and its causes"
            onClick={() => select(event)}
          >
            {step.text}
          </button>
        )}
      </span>
    </li>
  );
}
