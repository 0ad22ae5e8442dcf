/** The controls of a page that tells a story of its own: buttons that play the run, and "Why?" on the result. */

import { type ReactNode, use } from "react";
import { ensure } from "#beam/base/index.ts";
import { runStore } from "../state/hooks.ts";
import { SessionContext } from "../state/session-context.tsx";
import { commandsOnDashboard } from "./figures/dashboard-run.ts";
import type { TopicCommands } from "./picture/contract.ts";
import { ReadOnlyRun } from "./picture/page-topic.tsx";
import { useExactPress } from "./picture/use-exact-press.ts";
import type { StoryCard } from "./story-cards.tsx";

/** Gives the commands for the moment of a press. Undefined where the page shows another run than the dashboard's. */
export function useRunCommands(): (() => TopicCommands & { readonly nowUs: number }) | undefined {
  const [session, other] = [use(SessionContext), use(ReadOnlyRun)];
  if (session == null || other !== null) return undefined;
  return () => {
    const run = ensure(runStore.getState().assigns.run, "a page has a run");
    return { ...commandsOnDashboard(session, run), nowUs: run.nowUs };
  };
}

interface PlayButtonProps {
  readonly label: string;
  readonly isPrimary?: boolean;
  /** Set it if the press plays the run itself. */
  readonly leavesClock?: boolean;
  /** Null while it cannot be pressed. The button keeps the focus meanwhile. */
  readonly onPress: (() => void) | null;
}

/** A press also plays a paused run, so that its effect shows. */
export function PlayButton({ label, isPrimary, leavesClock, onPress }: PlayButtonProps): ReactNode {
  const commands = useRunCommands();
  const isEnabled = onPress !== null && commands !== undefined;
  const press = useExactPress({
    label,
    onPress: isEnabled ? onPress : undefined,
    leavesClock: leavesClock === true,
  });
  return (
    <button
      type="button"
      className={isPrimary ? "button button-primary" : "button"}
      aria-disabled={!isEnabled}
      onClick={press}
    >
      {label}
    </button>
  );
}

/** Gives the third card a button that opens the causes of an event. */
export function withWhy(
  cards: readonly StoryCard[],
  event: string | undefined,
  select: (event: string) => void,
): readonly StoryCard[] {
  if (event === undefined) return cards;
  const actions = (
    <button type="button" onClick={() => select(event)}>
      Why?
    </button>
  );
  return cards.map((card, place) => (place === 2 ? { ...card, actions } : card));
}
