/** The headline's button, which plays the last intervention again slowly. */

import { languageOf } from "../../analysis/narration/language.ts";
import type { Outcome } from "../../host/assigns/views.ts";
import { useUi } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import { Button } from "../widgets/button.tsx";
import { useSession } from "./session-context.tsx";
import "./replay-button.css";

const SLOW_MOTION = 0.1;

/** Label and hint. */
const WORDS = {
  en: ["Slow motion", "Replay the same events ten times slower"],
  de: ["Zeitlupe", "Dieselben Ereignisse noch einmal, zehnmal langsamer"],
} as const;

/** A replay starts this much virtual time before the intervention, to show the lead-up. */
const RUN_UP_US = 20_000;

export function ReplayButton({ outcome }: { readonly outcome: Outcome }) {
  const session = useSession();
  const isInLesson = useUi((state) => state.lesson !== null);
  const language = languageOf(useUi((state) => state.level));
  // A lesson gives its own next step.
  if (isInLesson) return null;
  const [label, hint] = WORDS[language];
  return (
    <div className="headline-replay">
      <Button onPress={() => void playSlowly(session, outcome.atUs)} hint={hint}>
        {label}
      </Button>
    </div>
  );
}

async function playSlowly(session: Session, atUs: number): Promise<void> {
  await session.transport({ kind: "seek", us: Math.max(0, atUs - RUN_UP_US) });
  await session.transport({ kind: "speed", speed: SLOW_MOTION });
  await session.transport({ kind: "play" });
}
