/** The headline's button, which plays the last intervention again slowly. */

import type { Outcome } from "#worker/assigns/views.ts";
import { bindToRun } from "../state/bound-session.ts";
import type { Session } from "../state/session.ts";
import { useSession } from "../state/session-context.tsx";
import { Button } from "./widgets/button.tsx";
import "./replay-button.css";

const SLOW_MOTION = 0.1;

/** A replay starts this much virtual time before the intervention, to show the lead-up. */
const RUN_UP_US = 20_000;

export function ReplayButton({ outcome }: { readonly outcome: Outcome }) {
  const session = useSession();
  return (
    <div className="headline-replay">
      <Button
        onPress={() => void playSlowly(session, outcome.atUs)}
        hint="Replay the same events ten times slower"
      >
        Slow motion
      </Button>
    </div>
  );
}

async function playSlowly(session: Session, atUs: number): Promise<void> {
  const bound = bindToRun(session);
  await bound.transport({ kind: "seek", us: Math.max(0, atUs - RUN_UP_US) });
  await bound.transport({ kind: "speed", speed: SLOW_MOTION });
  await bound.transport({ kind: "play" });
}
