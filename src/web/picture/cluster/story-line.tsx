/** The steps of a fault's story from left to right. Those still to come are hollow and have no time. */
import type { ReactNode } from "react";
import type { Story } from "../../../analysis/cluster/story.ts";
import { durationText, type StoryStep } from "../../../analysis/cluster/story-steps.ts";
import { Badge, type Sign } from "../shapes.tsx";
import type { Tone } from "../tone.ts";
import "./story-line.css";

const LOOKS: Readonly<Record<StoryStep["kind"], readonly [Tone, Sign]>> = {
  fault: ["bad", "cross"],
  election: ["vote", "tick"],
  detection: ["warning", "alert"],
  recovery: ["good", "tick"],
};

interface StoryLineProps {
  readonly story: Story;
  /** Shows the causes of a step's event. */
  readonly onWhy: (event: string) => void;
}

export function StoryLine({ story, onWhy }: StoryLineProps): ReactNode {
  const current = story.steps.findLastIndex(({ atUs }) => atUs !== null);
  return (
    <ol className="story-line picture" aria-label="What happened">
      {story.steps.map(({ label, atUs, kind, event }, index) => {
        const [tone, sign] = LOOKS[kind];
        return (
          <li
            key={label}
            data-tone={atUs === null ? "quiet" : tone}
            aria-current={index === current ? "step" : undefined}
          >
            <svg viewBox="-10 -10 20 20" aria-hidden="true">
              {atUs === null ? (
                <circle className="story-coming" r={7.5} />
              ) : (
                <Badge at={{ x: 0, y: 0 }} {...{ sign, tone }} />
              )}
            </svg>
            <b>{label}</b>
            <span className="number">
              {atUs === null ? "not yet" : `${index === 0 ? "" : "+"}${durationText(atUs - story.atUs)}`}
              {event === undefined ? null : (
                <span className="story-why" aria-hidden="true">
                  Why?
                </span>
              )}
            </span>
            {event === undefined ? null : (
              <button
                type="button"
                aria-label="Why?"
                title={`Show what caused this: ${label}`}
                onClick={() => onWhy(event)}
              />
            )}
          </li>
        );
      })}
    </ol>
  );
}
