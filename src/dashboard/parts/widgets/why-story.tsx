/** The answer to "Why?": a few plain steps from the root cause down to the event, and the raw trace on request. */

import type { ReactNode } from "react";
import type { EventRow } from "#worker/assigns/views.ts";
import { formatTime, unbroken } from "./format.ts";
import { LevelSwitch } from "./level-switch.tsx";
import { WhyList, type WhyListProps } from "./why-list.tsx";
import { isEvent, sayWhy } from "./why-messages.ts";
import "./why-story.css";

/** `children` go behind Raw trace. */
export function WhyStory({ children, ...props }: WhyListProps & { readonly children?: ReactNode }) {
  const { why, selected, onGo, onSeek } = props;
  const { steps, origin } = why.story;
  const go = (step: EventRow) => (isEvent(step) ? onGo(step.id) : onSeek(Math.max(0, step.atUs - 1)));
  return (
    <div>
      {origin === null ? null : (
        <p className="hint story-origin">{why.searched === null ? origin : sayWhy("searching")}</p>
      )}
      <ol className="story" aria-label={sayWhy("story")}>
        {steps.map((step) => (
          <li key={step.id} data-input={!isEvent(step)}>
            <button
              type="button"
              className="row-button"
              aria-current={step.id === selected ? "step" : undefined}
              title={sayWhy(isEvent(step) ? "goThere" : "beforeInput")}
              onClick={() => go(step)}
            >
              <span className="story-time number">{formatTime(step.atUs)}</span> {unbroken(step.text)}
            </button>
          </li>
        ))}
      </ol>
      <details className="story-raw">
        <summary>{sayWhy("raw")}</summary>
        {children}
        <LevelSwitch />
        <WhyList {...props} />
      </details>
    </div>
  );
}
