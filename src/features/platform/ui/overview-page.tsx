/** The overview. Only the cluster is drawn on every frame; the other cards render when their own data changes. */
import { memo, type ReactNode } from "react";
import type { LensProps } from "../../../web/lens.ts";
import { Card, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { formatCount, formatDuration } from "../../../web/widgets/format.ts";
import type { Figures, History, StoredEventRow } from "../view/assigns.ts";
import { METRICS } from "../view/messages.ts";
import { ClusterCard } from "./cluster-card.tsx";
import { LearningColumn } from "./learning-column.tsx";
import { counted, healthStat, NoPlatform, openPage, seconds } from "./page-elements.tsx";
import "./overview.css";

export function Lens(props: LensProps<"overview">): ReactNode {
  const { assigns } = props;
  if (assigns.data === null) return <NoPlatform />;
  const { figures, history, nodes, leaderPid, events } = assigns.data;
  const { debt } = assigns.data;
  const lead =
    debt &&
    `Roadmap stage ${debt.stage}, with ${debt.flagsOff} of its fixes off. Their absence shows under faults; see the Roadmap page.`;
  return (
    <Page label="Overview" {...(lead !== null && { lead })}>
      <div className="overview">
        <Summary figures={figures} trends={history.trends} />
        <ClusterCard {...props} {...{ nodes, leaderPid }} metric={figures.metric} />
        <LearningColumn {...props} data={assigns.data} />
        <RecentEvents events={events} />
      </div>
    </Page>
  );
}

const Summary = memo(function Summary(props: {
  readonly figures: Figures;
  readonly trends: History["trends"];
}): ReactNode {
  return <StatCards label="Summary" stats={statsOf(props.figures, props.trends)} />;
});

function statsOf(figures: Figures, trends: History["trends"]): readonly Stat[] {
  const { health, alertsFiring, failed } = figures;
  const score = METRICS[figures.metric];
  const eventsPerSecond = trends.eventsPerSecond.at(-1) ?? null;
  return [
    {
      ...healthStat(health),
      detail: health.cause ?? `${counted(alertsFiring, "alert")} firing`,
      trend: trends.health,
      ...(health.word === "Healthy" && alertsFiring > 0 && { tone: "warning" }),
    },
    {
      label: `Validation ${score.name}`,
      value: score.text(figures.accuracy),
      detail: `control ${score.text(figures.baseline)}`,
      hint: "Mean of the running agents. The control keeps the initial hyperparameters and is otherwise equal.",
      trend: trends.accuracy,
    },
    {
      label: "Agents running",
      value: `${figures.running}\u00a0/\u00a0${figures.agents}`,
      detail: `${failed > 0 ? `${failed} failed, ` : ""}${counted(figures.restarts, "restart")}`,
      trend: trends.running,
      tone: failed > 0 ? "warning" : undefined,
    },
    {
      label: "Decision time p99",
      value: formatDuration(figures.decisionP99Us),
      detail: counted(figures.proposals, "proposal"),
      hint: "From the opening of a proposal to the end of its vote",
      trend: trends.decisionUs,
    },
    {
      label: "Events stored",
      value: formatCount(figures.eventsStored),
      detail: eventsPerSecond === null ? undefined : `${formatCount(eventsPerSecond)} per second`,
      hint: "By the event stores of the nodes that are up",
      trend: trends.eventsPerSecond,
    },
  ];
}

const RecentEvents = memo(function RecentEvents(props: {
  readonly events: readonly StoredEventRow[];
}): ReactNode {
  const all = (
    <button
      type="button"
      className="platform-link"
      onClick={() => openPage("events", { tab: "store", correlation: "" })}
    >
      All events
    </button>
  );
  return (
    <Card title="Events" hint="from the event store" action={all}>
      <ol className="overview-events">
        {props.events.map(({ id, atUs, text }) => (
          <li key={id} title={text}>
            <span className="platform-quiet number">{seconds(atUs)}</span>
            {text}
          </li>
        ))}
      </ol>
    </Card>
  );
});
