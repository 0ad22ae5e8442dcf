/** The Cluster page: the nodes with their agents or jobs and any stale copies, and below it what each node believes. */

import type { ReactNode } from "react";
import { listed } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { IncidentLine } from "#dashboard/parts/incident-line.tsx";
import { Page } from "#dashboard/parts/page.tsx";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { withOutage } from "#dashboard/parts/picture/outage.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import type { TopicOutcome } from "#dashboard/parts/picture/topic.tsx";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import type { ClusterAssigns, PlatformCluster } from "../view/cluster-assigns.ts";
import { clusterAction } from "./cluster-action.ts";
import { declareDetails } from "./details.ts";
import { PlacementPicture } from "./placement-picture.tsx";
import { ServicesPicture } from "./services-picture.tsx";

export function topicOf(input: TopicInput<"cluster">): TopicParts | null {
  const { assigns, act } = input;
  if (!assigns.hasServices && !assigns.platform) return null;
  const isOwnTeam = input.run.features?.some(({ ownTeam }) => ownTeam);
  const { label, action } = clusterAction(assigns);
  return {
    outcome: clusterOutcome(assigns, isOwnTeam),
    action: { label, onPress: () => act(action) },
    picture: assigns.platform ? (
      <PlacementPicture {...input} data={assigns.platform.picture} />
    ) : (
      <ServicesPicture {...input} />
    ),
  };
}

export function PageComponent(page: PageProps<"cluster">): ReactNode {
  const { assigns } = page;
  if (!assigns.hasServices && !assigns.platform) return <NoServices />;
  return (
    <Page label="Cluster">
      <PageTopic of={topicOf} page={page} incident={<IncidentLine omit={["nodes"]} />} />
      <PanelSections of={declareDetails(assigns, page)} />
    </Page>
  );
}

/** The address of a scenario that has these services, with this page open. */
const SCENARIO_WITH_SERVICES = "#/run/cluster-services?lens=cluster";

function NoServices(): ReactNode {
  const open = (): void => {
    location.hash = SCENARIO_WITH_SERVICES;
  };
  return (
    <EmptyState
      title="This scenario runs no cluster services"
      reason="It has no membership protocol, leader election or job failover to show."
      action={{ label: "Open the failover scenario", onPress: open }}
    />
  );
}

// The Cluster page's sentence: what has happened to the nodes, and what runs where as a result.

export function clusterOutcome(assigns: ClusterAssigns, isOwnTeam = false): TopicOutcome {
  return assigns.platform ? agentsOutcome(assigns.platform, isOwnTeam) : servicesOutcome(assigns);
}

function agentsOutcome({ placement, word, outage }: PlatformCluster, isOwnTeam: boolean): TopicOutcome {
  const { instances, running, agents, stale, waiting } = placement;
  if (word === "Starting")
    return { tone: "pending", text: "The nodes are electing a leader and starting their agents." };
  const moved = instances.filter(({ state, node, home }) => state !== "stale" && node !== home).length;
  const more = [
    moved > 0 && `${moved} of them away from home`,
    waiting.length > 0 && `${waiting.length} waiting to run again`,
  ].filter((part) => part !== false);
  const copies = stale === 1 ? "1 stale copy is" : `${stale} stale copies are`;
  const sentences = [
    `${[`${running} of ${agents} agents are running`, ...more].join(", ")}.`,
    stale > 0 && `${copies} fenced: still ${isOwnTeam ? "acting" : "training"}, but unable to vote or save.`,
  ];
  const tone = stale + waiting.length > 0 ? "warning" : "neutral";
  const text = sentences.filter((one) => one !== false).join(" ");
  return withOutage({ tone, text }, outage, `${text} No agent can be restarted or moved`);
}

function servicesOutcome({ nodes, cuts, standing, sections, jobs }: ClusterAssigns): TopicOutcome {
  const stopped = Object.values(nodes).filter(({ status }) => status !== "up");
  const doubled = sections.flatMap(({ rows }) =>
    rows.flatMap(({ id, cells }) => {
      const claimants = Object.keys(cells).filter((node) => cells[node]?.isHere);
      return claimants.length > 1 ? `${listed(claimants)} each claim ${id}.` : [];
    }),
  );
  const stale = jobs.flatMap(({ node, copies }) => Object.keys(copies).filter((one) => one !== node)).length;
  const troubles = [
    ...(cuts.length > 0
      ? [cuts.length === 1 ? `The link ${cuts[0]} is cut.` : `${cuts.length} links are cut.`]
      : []),
    ...stopped.map(({ id, status }) => `${id} is ${status}.`),
    ...doubled.slice(0, 2),
  ];
  const facts = [standing.leader, standing.jobs, stale > 0 ? `Stale copies: ${stale}.` : null];
  const known = facts.filter((one) => one !== null);
  const text = [...troubles, ...(known.length > 0 ? known : [standing.alive ?? ""])].join(" ").trim();
  return {
    tone: troubles.length + stale > 0 ? "warning" : "neutral",
    text: text || "All nodes are up and connected.",
  };
}
