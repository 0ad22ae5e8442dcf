/** The Failover page: silence, suspicion, elections and moving jobs over time, and below them what each node believes. */

import type { ReactNode } from "react";
import { listed } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import { counted, secondsText } from "#dashboard/parts/widgets/words.ts";
import type { ClusterAssigns } from "../view/cluster-assigns.ts";
import type { FailoverHistory } from "../view/failover-view.ts";
import { clusterAction } from "./cluster-action.ts";
import { declareDetails } from "./details.ts";
import { causeOf, FailoverPicture, leadersOf } from "./failover-picture.tsx";
import { leaseNews } from "./lease-lane.tsx";

export function topicOf({
  assigns: { cluster, history },
  act,
  playing,
  drawTimeUs,
}: TopicInput<"failover">): TopicParts | null {
  if (history === null) return null;
  const { label, action } = clusterAction(cluster);
  const outcome = outcomeOf(cluster, history);
  return {
    outcome,
    action: { label, onPress: () => act(action) },
    picture: <FailoverPicture {...{ cluster, history, act, playing, drawTimeUs }} />,
  };
}

function outcomeOf(cluster: ClusterAssigns, history: FailoverHistory): TopicOutcome {
  const { observer, silences } = history;
  const jobs = history.showsJobs ? (cluster.standing.jobs ?? "") : "";
  if (history.leases !== null) {
    const crashed = cluster.order.filter((id) => cluster.nodes[id]?.status === "down");
    const news = leaseNews(history, crashed);
    return { tone: news === "" ? "neutral" : "warning", text: `${news} ${jobs}`.trim() };
  }
  const leaders = leadersOf(cluster);
  if (leaders.length > 1)
    return {
      tone: "bad",
      text: `${listed(leaders)} each act as the leader, because each takes the other for dead.`,
    };
  const open = silences.filter(({ untilUs }) => untilUs === null);
  if (open.length > 0) {
    const causes = new Set(open.map((silence) => causeOf(history, silence)));
    const [cause] = causes;
    const [them, they] = open.length === 1 ? ["it", "it is"] : ["them", "they are"];
    const truth =
      causes.size === 1 && (cause === "paused" || cause === "cut off")
        ? `, although ${they} only ${cause}`
        : "";
    const names = listed(open.map(({ node }) => node));
    return {
      tone: "warning",
      text: `${observer} hears nothing from ${names} and suspects ${them}${truth}. ${takeoverOf(cluster, history) ?? jobs}`.trim(),
    };
  }
  if (cluster.cuts.length > 0 || Object.values(cluster.nodes).some(({ status }) => status !== "up"))
    return { tone: "warning", text: `The cluster has a fault, but ${observer} suspects nobody so far.` };
  const last = silences.at(-1);
  if (last?.untilUs)
    return {
      tone: "good",
      text: `${observer} suspected ${last.node} for ${secondsText(last.untilUs - last.suspectedUs)}, and hears every node again. ${jobs}`.trim(),
    };
  if (!history.showsLeaders) return { tone: "neutral", text: "Heartbeats arrive from every node." };
  if (leaders.length === 0)
    return { tone: "pending", text: "The nodes exchange heartbeats and elect a leader." };
  return {
    tone: "neutral",
    text: `Heartbeats arrive from every node, and ${leaders[0]} leads. ${jobs}`.trim(),
  };
}

/** Undefined until every job runs again on a node that is not suspected, and one has moved for that. */
function takeoverOf({ jobs }: ClusterAssigns, history: FailoverHistory): string | undefined {
  const suspects = history.silences.flatMap(({ node, untilUs }) => (untilUs === null ? node : []));
  const hosts = jobs.map(({ copies }) => Object.keys(copies).filter((node) => copies[node] === "running"));
  const isSettled = hosts.every((own) => own.length === 1 && !suspects.includes(own[0] ?? ""));
  const hasMoved = history.jobChanges.some(({ kind }) => kind === "started");
  return history.showsJobs && isSettled && hasMoved
    ? `The other nodes took over, and run all ${counted(jobs.length, "job")}.`
    : undefined;
}

export function PageComponent(page: PageProps<"failover">): ReactNode {
  const { assigns } = page;
  if (assigns.history === null)
    return (
      <EmptyState
        title="No failure detector to show"
        reason="This page shows the scenarios cluster-services and bully-election."
      />
    );
  return (
    <Page label="Failover">
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={declareDetails(assigns.cluster, page)} />
    </Page>
  );
}
