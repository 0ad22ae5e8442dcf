/** The open run's incident as three cards: problem, response and result. */
import type { ReactNode } from "react";
import type { Incident } from "../../analysis/incident/incident.ts";
import { useRun } from "../state/hooks.ts";
import { StoryCards } from "./story-cards.tsx";

interface IncidentCardsProps {
  /** The label of the page's main fault button, which the cards suggest until something has happened. */
  readonly suggestion?: string | undefined;
  /** Buttons or links for the result card, beside "Why?". */
  readonly resultActions?: (incident: Incident) => ReactNode;
  /** With it, an action's first card offers "Replay". */
  readonly onReplay?: (atUs: number) => void;
}

export function IncidentCards({ suggestion }: IncidentCardsProps): ReactNode {
  const title = useRun((run) => run.outcome?.text) ?? `Press “${suggestion}”.`;
  return <StoryCards cards={[{ tone: "prompt", title }]} />;
}
