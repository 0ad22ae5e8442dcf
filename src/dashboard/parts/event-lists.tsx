/** The two lists of the Events page that every run has: its key events, and its narration. */
import { memo, type ReactNode, useEffect, useRef, useState } from "react";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import type { MarkKind, NarrationLine, TimelineMark } from "#worker/assigns/views.ts";
import { useAssigns, useRun } from "../state/hooks.ts";
import { useSession } from "../state/session-context.tsx";
import { EventLink, NO_EVENTS } from "./event-link.tsx";
import { Terms } from "./glossary/terms.tsx";
import { MarkGlyph } from "./mark-key.tsx";
import { MARK_KINDS, MARK_STYLES, markIndexAt } from "./strip/strip-marks.ts";
import { Button } from "./widgets/button.tsx";
import { formatTime, unbroken } from "./widgets/format.ts";
import { LevelSwitch } from "./widgets/level-switch.tsx";
import "./event-lists.css";

const NO_MARKS: readonly TimelineMark[] = [];
const LINES_STEP = 200;

export function useMarks(): readonly TimelineMark[] {
  return useAssigns("timeline", (timeline) => timeline.marks) ?? NO_MARKS;
}

/** The timeline's marks as buttons that seek to them, which is its text alternative. It opens at the current time. */
export function KeyEventList({ firstKind }: { readonly firstKind?: unknown }): ReactNode {
  const marks = useMarks();
  const here = useAssigns("timeline", (timeline) => markIndexAt(timeline.marks, timeline.nowUs)) ?? -1;
  const [chosen, setChosen] = useState(firstKind);
  const only = MARK_KINDS.find((kind) => kind === chosen);
  const list = useRef<HTMLOListElement>(null);
  const shown = only === undefined ? marks : marks.filter((mark) => mark.kind === only);
  const hereUs = marks[here]?.atUs ?? -1;
  const hereId = shown.findLast((mark) => mark.atUs <= hereUs)?.id ?? null;
  useEffect(() => {
    list.current?.querySelector("[aria-current]")?.scrollIntoView?.({ block: "nearest" });
  }, []);
  const countOf = (kind: MarkKind): number => marks.filter((mark) => mark.kind === kind).length;
  return (
    <div className="event-list">
      <header>
        <h3>Key events</h3>
        <select aria-label="Show" value={only ?? ""} onChange={({ target }) => setChosen(target.value)}>
          <option value="">all kinds ({marks.length})</option>
          {MARK_KINDS.map((kind) => (
            <option key={kind} value={kind} disabled={countOf(kind) === 0}>
              {MARK_STYLES[kind].words[1]} ({countOf(kind)})
            </option>
          ))}
        </select>
      </header>
      {shown.length === 0 ? (
        <p className="hint">No key events yet.</p>
      ) : (
        <ol ref={list} aria-label="Key events, oldest first">
          {shown.map((mark) => (
            <KeyEvent key={mark.id} mark={mark} isHere={mark.id === hereId} />
          ))}
        </ol>
      )}
    </div>
  );
}

function KeyEvent({ mark, isHere }: { readonly mark: TimelineMark; readonly isHere: boolean }): ReactNode {
  const session = useSession();
  return (
    <li>
      <button
        type="button"
        className="row-button key-event"
        aria-current={isHere ? "time" : undefined}
        onClick={() => void session.transport({ kind: "seek", us: mark.atUs })}
      >
        <MarkGlyph kind={mark.kind} />
        <time>{formatTime(mark.atUs)}</time>
        <span>
          <span className="visually-hidden">{MARK_STYLES[mark.kind].words[0]}: </span>
          {mark.text}
        </span>
      </button>
    </li>
  );
}

/** The sentences so far, newest first, in the style that the reader chooses. */
export function NarrationList(): ReactNode {
  const lines = useRun((run) => run.narration) ?? [];
  const [count, setCount] = useState(LINES_STEP);
  return (
    <div className="event-list">
      <header>
        <h3>Narration</h3>
        <LevelSwitch />
      </header>
      {lines.length === 0 ? (
        <p className="hint">{NO_EVENTS}</p>
      ) : (
        <ol className="narration-list" aria-label="Narration so far, newest first">
          {lines
            .slice(-count)
            .toReversed()
            .map((line) => (
              <Sentence key={line.id} {...line} />
            ))}
          {lines.length > count && (
            <li>
              <Button onPress={() => setCount(count + LINES_STEP)}>Show earlier</Button>
            </li>
          )}
        </ol>
      )}
    </div>
  );
}

const Sentence = memo(function Sentence(line: NarrationLine): ReactNode {
  const { atUs, text, importance, event } = line;
  return (
    <li data-importance={importance}>
      <time>{formatSeconds(atUs / 1e6)}</time>
      <span>
        <Terms text={unbroken(text)} />
      </span>
      {event === null ? null : <EventLink event={event} text="Why?" />}
    </li>
  );
});
