/**
 * Follow-up actions for the last intervention (slow motion, space-time diagram, undo, lessons), in the narration's
 * language.
 *
 * Invariant: each offer changes one thing only: the speed, the page, or the intervention.
 */

import { type Language, languageOf } from "../../analysis/narration/language.ts";
import type { Outcome } from "../../host/assigns/views.ts";
import { uiStore, useUi } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import { toggleLessons } from "../state/ui-store.ts";
import { Button } from "../widgets/button.tsx";
import { useSession } from "./session-context.tsx";
import "./offers.css";

const SLOW_MOTION = 0.1;

/** Label and hint of each offer. */
const en = {
  title: "What next?",
  slow: ["Slow motion", "Replay the same events ten times slower"],
  replay: ["Replay", "Go back and play the same events in slow motion"],
  diagram: ["Space-time diagram", "See which nodes learned of it, and when (8)"],
  undo: ["Undo", "Undo this intervention (Ctrl/⌘ Z)"],
  lessons: ["Related lessons", "Lessons about what has just happened (L)"],
} as const;

type Words = { readonly [K in keyof typeof en]: K extends "title" ? string : readonly [string, string] };

const WORDS: Readonly<Record<Language, Words>> = {
  en,
  de: {
    title: "Was jetzt?",
    slow: ["Zeitlupe", "Dieselben Ereignisse noch einmal, zehnmal langsamer"],
    replay: ["Noch einmal", "Dieselben Ereignisse noch einmal in Zeitlupe"],
    diagram: ["Raum-Zeit-Diagramm", "Welche Knoten wann davon erfahren haben (8)"],
    undo: ["Rückgängig", "Diesen Eingriff rückgängig machen (Strg/⌘ Z)"],
    lessons: ["Passende Lektionen", "Lektionen zu dem, was gerade geschehen ist (L)"],
  },
};

/** A replay starts this much virtual time before the intervention, to show the lead-up. */
const RUN_UP_US = 20_000;

interface OffersProps {
  readonly outcome: Outcome;
  /** The page's own way to play it again slowly. */
  readonly replay?: (() => void) | undefined;
}

export function Offers({ outcome, replay }: OffersProps) {
  const session = useSession();
  const page = useUi((state) => state.lens);
  const isInLesson = useUi((state) => state.lesson !== null);
  const language = languageOf(useUi((state) => state.level));
  // A lesson gives its own next step.
  if (isInLesson) return null;
  const words = WORDS[language];
  const offer = ([label, hint]: readonly [string, string], press: () => void) => (
    <Button onPress={press} hint={hint}>
      {label}
    </Button>
  );
  return (
    <section className="offers" aria-label={words.title} lang={language}>
      {replay ? offer(words.replay, replay) : offer(words.slow, () => void playSlowly(session, outcome.atUs))}
      {page === "spacetime" ? null : (
        <span className="offer-elsewhere">
          {offer(words.diagram, () => uiStore.setState({ lens: "spacetime" }))}
        </span>
      )}
      {outcome.isYours ? offer(words.undo, () => void session.transport({ kind: "undo" })) : null}
      <span className="offer-elsewhere">{offer(words.lessons, () => toggleLessons(uiStore))}</span>
    </section>
  );
}

async function playSlowly(session: Session, atUs: number): Promise<void> {
  await session.transport({ kind: "seek", us: Math.max(0, atUs - RUN_UP_US) });
  await session.transport({ kind: "speed", speed: SLOW_MOTION });
  await session.transport({ kind: "play" });
}
