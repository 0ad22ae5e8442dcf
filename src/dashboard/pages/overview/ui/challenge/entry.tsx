/** The parts of "Tune it yourself" that the Overview holds. Everything else is fetched on first use. */

import { type ReactNode, useEffect, useEffectEvent } from "react";
import { tryLoadCode } from "#worker/load-code.ts";
import { lazyComponent } from "../../../../parts/loading/lazy-component.tsx";
import { Button } from "../../../../parts/widgets/button.tsx";
import { bindToRun } from "../../../../state/bound-session.ts";
import { uiStore } from "../../../../state/hooks.ts";
import { noticeLoadFailure } from "../../../../state/retry.ts";
import { useSession } from "../../../../state/session-context.tsx";
import type { Rules } from "../../view/challenge/rules.ts";

export const RoundScreen = lazyComponent(async () => (await import("./round-screen.tsx")).RoundScreen, {
  subject: "This page",
});

interface ChallengeButtonProps {
  readonly rules: Rules;
  /** It acts without a press, for another page that offers the round. */
  readonly isPressed: boolean;
  readonly onEnter: () => void;
}

export function ChallengeButton({ rules, isPressed, onEnter }: ChallengeButtonProps): ReactNode {
  const session = useSession();
  const enter = async (): Promise<void> => {
    onEnter();
    const bound = bindToRun(session);
    const code = await tryLoadCode(() => import("./round-screen.tsx"));
    if (!bound.isCurrent()) return;
    if (code.ok) await code.value.enterRound(session, rules);
    else noticeLoadFailure(uiStore, code.error, enter);
  };
  const press = useEffectEvent(enter);
  useEffect(() => void (isPressed && press()), [isPressed]);
  return (
    <Button onPress={() => void enter()} hint="Play against the agents. Your run is kept.">
      Tune it yourself
    </Button>
  );
}
