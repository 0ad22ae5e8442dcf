/** The open run's incident as three cards: problem, response and result. Where faults overlap, a timeline takes their place. */
import { memo, type ReactNode } from "react";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import type { IncidentCard } from "#analysis/incident/card.ts";
import { incidentCards, nameSetting } from "#analysis/incident/cards.ts";
import { findResponse, type Incident } from "#analysis/incident/incident.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { uiStore, useRun, useUi } from "../state/hooks.ts";
import { select, setPage, setParams } from "../state/ui-store.ts";
import { lazyComponent } from "./loading/lazy-component.tsx";
import { type StoryCard, StoryCards } from "./story-cards.tsx";
import { unbroken } from "./widgets/format.ts";

interface IncidentCardsProps {
  /** The label of the page's main fault button, which the cards suggest until something has happened. */
  readonly suggestion?: string | undefined;
  /** With it, an action's first card offers "Replay". */
  readonly onReplay?: (atUs: number) => void;
}

const PAUSED: StoryCard = { tone: "prompt", title: "The run is paused.", detail: "Press Play to go on." };

const IncidentTimeline = lazyComponent<{ readonly incident: Incident }>(
  async () => (await import("./incident-timeline.tsx")).IncidentTimeline,
  { subject: "The timeline", placeholder: ({ incident }) => <StoryCards cards={incidentCards(incident)} /> },
);

export const IncidentCards = memo(function IncidentCards(props: IncidentCardsProps): ReactNode {
  const { suggestion, onReplay } = props;
  const incident = useRun((run) => run.incident);
  const isPaused = useRun((run) => !run.playing && run.seekPercent === null);
  const locks = useUi((state) => state.display.lock);
  const breach = useRun(({ cluster }) => cluster?.broken?.[0]);
  if (incident == null && breach)
    return <StoryCards cards={[{ tone: "problem", title: "A constraint is broken.", detail: breach }]} />;
  if (incident == null)
    return <StoryCards cards={[promptCard(locks.includes("faults") ? undefined : suggestion)]} />;
  if (incident.timeline) return <IncidentTimeline incident={incident} />;
  const { why, cause, atUs } = incident;
  const restart = findResponse(incident, "restart");
  const canReplay = onReplay && cause.kind === "action" && !locks.includes("time");
  const actions = [
    canReplay ? <CardButton key="replay" label="Replay" onPress={() => onReplay(atUs)} /> : undefined,
    findResponse(incident, "election") && !locks.includes("lens") ? (
      <CardButton key="election" label="Consensus" onPress={() => setPage(uiStore, "decision-log")} />
    ) : undefined,
    <>
      {restart?.pid && !locks.includes("lens") && <RestartLinks {...restart} />}
      {why !== null && <CardButton label="Why?" onPress={() => select(uiStore, why)} />}
    </>,
  ];
  const isPending = incident.status === "pending";
  const cards = listDatedCards(incident).map(
    ({ tone, title, detail }, place, { length }): StoryCard => ({
      tone,
      title: unbroken(title),
      detail: detail && unbroken(detail),
      // Without a result card, the response has its buttons.
      actions: actions[!isPending && place === length - 1 ? 2 : place],
    }),
  );
  return <StoryCards cards={isPaused && isPending && cards.length < 3 ? [...cards, PAUSED] : cards} />;
});

/** A finished incident can stay for long, so the first or the last card, whichever has more room, says when it began. */
export function listDatedCards(incident: Incident): readonly IncidentCard[] {
  const [{ atUs, endUs, status, cause }, cards] = [incident, incidentCards(incident)];
  if (endUs === null) return cards;
  const subject = cause.kind === "action" && cause.role !== "fault" ? "action" : "incident";
  const [change, other] = incident.responses.find((one) => "changes" in one)?.changes ?? [];
  const settings = change && !other ? nameSetting(change) : "The settings";
  const changed = cause.kind === "range" ? "The vote ended" : `${settings} changed`;
  const routine = cause.kind === "team" ? "The first vote ended" : changed;
  const lead = status === "routine" ? routine : `The ${subject} began`;
  const time = `${lead} at ${formatSeconds(atUs / SECOND_US)}.`;
  const [first, last] = [cards[0], cards.at(-1)];
  const dated = (first?.detail?.length ?? 0) > (last?.detail?.length ?? 0) ? last : first;
  return cards.map((one) => (one === dated ? { ...one, detail: `${one.detail ?? ""} ${time}`.trim() } : one));
}

function promptCard(suggestion: string | undefined): StoryCard {
  return suggestion === undefined
    ? { tone: "neutral", title: "Nothing has gone wrong yet." }
    : {
        tone: "prompt",
        title: `Press “${suggestion}” to cause trouble.`,
        detail: "Nothing has gone wrong yet.",
      };
}

function CardButton({ label, onPress }: { readonly label: string; readonly onPress: () => void }): ReactNode {
  return (
    <button type="button" onClick={onPress}>
      {label}
    </button>
  );
}

function RestartLinks({
  process,
  isRegistered,
}: {
  readonly process: string;
  readonly isRegistered: boolean;
}): ReactNode {
  const page = useUi((state) => state.lens);
  const showName = (): void => {
    setParams(uiStore, "ownership", { name: process });
    setPage(uiStore, "ownership");
  };
  return (
    <>
      {page !== "supervision" && (
        <CardButton label="Supervisors" onPress={() => setPage(uiStore, "supervision")} />
      )}
      {isRegistered && <CardButton label="Registry" onPress={showName} />}
    </>
  );
}
