/** The three cards of the Supervisors page: the latest crash, or the run's incident where that is about an agent or a node. */
import { type ReactNode, use } from "react";
import { findNewestUs, type Incident } from "../../../analysis/incident/incident.ts";
import { listedUpTo } from "../../../engine/base/index.ts";
import type { CrashStory } from "../../../host/assigns/supervision.ts";
import type { PageProps } from "../../../web/page.ts";
import { IncidentCards } from "../../../web/parts/incident-cards.tsx";
import { type StoryCard, StoryCards } from "../../../web/parts/story-cards.tsx";
import { ShowsOpenRun } from "../../../web/shell/incident-line.tsx";
import { useRun } from "../../../web/state/hooks.ts";

interface CrashCardsProps extends Pick<PageProps<"supervision">, "assigns"> {
  /** Whether the full account is open. */
  readonly isExplained: boolean;
  readonly onExplain: (isOn: boolean) => void;
}

function isIncidentTold(incident: Incident | null | undefined, crash: CrashStory | undefined): boolean {
  if (incident?.cause.kind !== "action") return false;
  if (!crash?.isByUser) return true;
  const atUs = findNewestUs(incident);
  if (atUs !== crash.atUs) return atUs > crash.atUs;
  return incident.responses.some(
    (one) => one.kind === "restart" && one.isAgent && (one.atUs ?? atUs) >= atUs,
  );
}

export function CrashCards({
  assigns: { crash, order, rows },
  isExplained,
  onExplain,
}: CrashCardsProps): ReactNode {
  const isIncident = useRun(({ incident, cluster }) => Boolean(cluster) && isIncidentTold(incident, crash));
  if (use(ShowsOpenRun) && isIncident) return <IncidentCards />;
  if (crash === undefined)
    return <StoryCards cards={[quietCard(order.filter((id) => rows[id]?.state === "down"))]} />;
  const actions = (
    <button type="button" onClick={() => onExplain(!isExplained)}>
      {isExplained ? "Live tree" : "Why?"}
    </button>
  );
  return (
    <StoryCards
      cards={crash.cards.map((card) => (card === crash.cards.at(-1) ? { ...card, actions } : card))}
    />
  );
}

function quietCard(down: readonly string[]): StoryCard {
  if (down.length === 0)
    return {
      tone: "prompt",
      title: "Select a process and kill it.",
      detail: "Square boxes are supervisors.",
    };
  const title = `${listedUpTo(3, down)} ${down.length === 1 ? "is" : "are"} down.`;
  return { tone: "problem", title, detail: "A node’s supervisors stop with it." };
}
