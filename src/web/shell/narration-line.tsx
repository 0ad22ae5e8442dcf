/**
 * The narration: the latest important sentence, and the history of earlier ones.
 *
 * Invariant: the sentence is a polite live region only at speeds slow enough to listen to, and on a page whose cards do
 * not tell the story. Otherwise it is not announced, and the history can still be read.
 */

import { type Language, languageOf } from "../../analysis/narration/language.ts";
import type { NarrationLine as Line } from "../../host/assigns/views.ts";
import { lazyComponent } from "../loading/lazy-component.tsx";
import { uiStore, useRun, useUi } from "../state/hooks.ts";
import { select, setPage } from "../state/ui-store.ts";
import { formatTime, unbroken } from "../widgets/format.ts";
import { Icon } from "../widgets/icon.tsx";
import { LevelSwitch } from "../widgets/level-switch.tsx";
import { PHONE, useMedia } from "../widgets/use-media.ts";
import { useHasSpokenCards } from "./announcer.tsx";
import { PastNote } from "./past-note.tsx";
import "./narration-line.css";

/** Shown while there is no narration, although the run's metrics may already be changing. */
const NO_STORY = "No events yet. Starts, failures and decisions appear here.";

const IMPORTANCE_MIN = 2;
/** Virtual seconds per second up to which sentences come slowly enough to be spoken. */
const SPOKEN_SPEED_MAX = 2;

export function NarrationLine() {
  const lines = useRun((run) => run.narration) ?? [];
  const isSpoken = useRun((run) => run.speed <= SPOKEN_SPEED_MAX || !run.playing) ?? true;
  const hasCards = useHasSpokenCards();
  const isOpen = useUi((state) => state.narrationOpen);
  const isPhone = useMedia(PHONE);
  const level = useUi((state) => state.level);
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
      {isOpen ? <NarrationHistory lines={lines} /> : null}
      <p className="narration-sentence" aria-live={isSpoken && (!hasCards || violation) ? "polite" : "off"}>
        {typeof violation === "string" ? (
          <strong className="narration-violation">{`Invariant violated: ${violation}`}</strong>
        ) : latest === undefined ? (
          <span className="narration-none">{NO_STORY}</span>
        ) : (
          <>
            <span className="narration-time number">{formatTime(latest.atUs)}</span>{" "}
            <span lang={languageOf(level)}>
              <Told text={latest.text} language={languageOf(level)} />
            </span>
          </>
        )}
      </p>
      {isPhone ? null : <PastNote />}
      <button
        type="button"
        className="bare-button narration-toggle"
        aria-expanded={isOpen}
        onClick={() => uiStore.setState({ narrationOpen: !isOpen })}
      >
        <span className="narration-toggle-text">History</span>
        <Icon name={isOpen ? "chevronDown" : "chevronUp"} size={14} />
      </button>
    </section>
  );
}

const Terms = lazyComponent(async () => (await import("../glossary/terms.tsx")).Terms, {
  placeholder: ({ text }) => text,
});

/** A sentence whose terms link to the glossary once that has loaded. */
function Told({ text, language }: { readonly text: string; readonly language: Language }) {
  return <Terms text={unbroken(text)} language={language} />;
}

/** The newest line of importance 2 or more; undefined when there is none. */
function latestSentence(lines: readonly Line[]): Line | undefined {
  return lines.findLast((line) => line.importance >= IMPORTANCE_MIN);
}

function NarrationHistory({ lines }: { readonly lines: readonly Line[] }) {
  const language = languageOf(useUi((state) => state.level));
  return (
    <ol className="narration-history" aria-label="Narration so far, newest first">
      <li>
        <LevelSwitch />
      </li>
      {lines.toReversed().map((line) => (
        <li key={line.id} data-importance={line.importance}>
          <span className="narration-time number">{formatTime(line.atUs)}</span>
          <span lang={language}>
            <Told text={line.text} language={language} />
          </span>
          {line.event === null ? null : <EventLink event={line.event} />}
        </li>
      ))}
      {lines.length === 0 ? <li>{NO_STORY}</li> : null}
    </ol>
  );
}

/** Selects the event behind a sentence and shows it on the events page. */
export function EventLink({
  event,
  text = "show event",
  onShown,
}: {
  readonly event: string;
  readonly text?: string;
  readonly onShown?: () => void;
}) {
  const show = () => {
    uiStore.setState({ narrationOpen: false });
    select(uiStore, event);
    setPage(uiStore, "events");
    onShown?.();
  };
  return (
    <button type="button" className="link-button event-link" aria-label={`${text} ${event}`} onClick={show}>
      {text}
    </button>
  );
}
