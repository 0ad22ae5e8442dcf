/**
 * The narration: the latest important sentence, and a button that leads to the earlier ones.
 *
 * Invariant: the sentence is a polite live region only at speeds slow enough to listen to, and on a page whose cards do
 * not tell the story. Otherwise it is not announced, and the history can still be read.
 */

import type { NarrationLine as Line } from "#worker/assigns/views.ts";
import { useHasSpokenCards } from "../parts/announcer.tsx";
import { NO_EVENTS } from "../parts/event-link.tsx";
import { lazyComponent } from "../parts/loading/lazy-component.tsx";
import { formatTime, unbroken } from "../parts/widgets/format.ts";
import { Icon } from "../parts/widgets/icon.tsx";
import { PHONE, useMedia } from "../parts/widgets/use-media.ts";
import { useRun } from "../state/hooks.ts";
import { EventsButton } from "./events-button.tsx";
import { PastNote } from "./past-note.tsx";
import "./narration-line.css";

const IMPORTANCE_MIN = 2;
/** Virtual seconds per second up to which sentences come slowly enough to be spoken. */
const SPOKEN_SPEED_MAX = 2;

export function NarrationLine() {
  const lines = useRun((run) => run.narration) ?? [];
  const isSpoken = useRun((run) => run.speed <= SPOKEN_SPEED_MAX || !run.playing) ?? true;
  const isOpening = useRun((run) => run.openingAtUs !== undefined);
  const hasCards = useHasSpokenCards();
  const isPhone = useMedia(PHONE);
  const latest = latestSentence(lines);
  // A violation stays on show until there is newer narration.
  const violation = useRun(
    (run) =>
      Object.values(run.invariants).find(
        ({ violation: one }) => one !== null && one.atUs >= (latest?.atUs ?? 0),
      )?.violation?.text,
  );
  return (
    <section className="narration dark-frame" aria-label="Narration">
      <p className="narration-sentence" aria-live={isSpoken && (!hasCards || violation) ? "polite" : "off"}>
        {typeof violation === "string" ? (
          <strong className="narration-violation">{`Invariant violated: ${violation}`}</strong>
        ) : latest === undefined ? (
          <span className="narration-none">{isOpening ? null : NO_EVENTS}</span>
        ) : (
          <>
            <span className="narration-time number">{formatTime(latest.atUs)}</span>{" "}
            <span>
              <Terms text={unbroken(latest.text)} />
            </span>
          </>
        )}
      </p>
      {isPhone ? null : <PastNote />}
      <EventsButton list="narration" label="History" className="bare-button narration-toggle">
        <span className="narration-toggle-text">History</span>
        <Icon name="chevronRight" size={14} />
      </EventsButton>
    </section>
  );
}

/** A sentence whose terms link to the glossary once that has loaded. */
const Terms = lazyComponent(async () => (await import("../parts/glossary/terms.tsx")).Terms, {
  placeholder: ({ text }) => text,
});

/** The newest line of importance 2 or more; undefined when there is none. */
function latestSentence(lines: readonly Line[]): Line | undefined {
  return lines.findLast((line) => line.importance >= IMPORTANCE_MIN);
}
