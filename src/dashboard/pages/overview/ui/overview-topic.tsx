/** The overview's pictures as figures. The parameter `picture` chooses: the cluster or a user's application, `tuning` (the cluster with trials and votes) or `search`. */

import type { Offer, Offers } from "#analysis/cluster/offers.ts";
import { cardText } from "#analysis/incident/card.ts";
import { incidentCards, incidentText, incidentTone, presentValueSentence } from "#analysis/incident/cards.ts";
import { findResponse, type Incident } from "#analysis/incident/incident.ts";
import { responseSentences } from "#analysis/incident/response-text.ts";
import { pluralize } from "#beam/base/index.ts";
import { tellExits } from "#beam/world/application-exits.ts";
import { ApplicationPicture } from "../../../parts/picture/application/application-picture.tsx";
import { ClusterPicture } from "../../../parts/picture/cluster/cluster-picture.tsx";
import type { StoryStep, TopicInput, TopicOutcome, TopicParts } from "../../../parts/picture/contract.ts";
import { SearchPlot } from "../../../parts/picture/search/search-plot.tsx";
import type { OverviewData } from "../view/assigns.ts";
import { marksOf } from "./story/tuning-marks.ts";

function outcomeAtRest({ picture: { nodes, leader }, figures, application }: OverviewData): TopicOutcome {
  if (application?.exits.length) return { tone: "bad", text: tellExits(application.exits).join(" ") };
  if (application?.rows.length && !application.prefersQueues) {
    const running = nodes.filter((_, node) => application.rows.some(({ cells }) => cells[node]));
    const text = `${application.name} runs on ${pluralize(running.length, "node")}.`;
    return { tone: "neutral", text };
  }
  const name = nodes[leader ?? -1]?.name;
  if (name === undefined) return { tone: "pending", text: "The nodes have no leader yet." };
  return {
    tone: "neutral",
    text: `${name} is the leader, and ${figures.running} of ${figures.agents} agents are running.`,
  };
}

/** The story of a user's team leaves out the details of its problem and response, and ends with the present values. */
export function describeIncident(incident: Incident): string {
  const [problem, , result] = incidentCards(incident);
  if (incident.timeline || !problem || !findResponse(incident, "decision")?.team)
    return incidentText(incident);
  return [
    incident.cause.kind === "unknown" ? cardText(problem) : problem.title,
    ...incident.responses.flatMap((one) => responseSentences(one, incident).slice(0, 1)),
    ...(result ? [cardText(result)] : []),
    ...(incident.replaced ?? []).map(presentValueSentence),
  ].join(" ");
}

function stepsIn(incident: Incident): readonly StoryStep[] {
  const { atUs, responses, cure, timeline } = incident;
  const cards = incidentCards(incident);
  const result = cards[timeline ? 0 : 2];
  const story = timeline?.bars.flatMap(({ fromUs, text, title, steps }) => [
    [fromUs, `${text}.`] as const,
    ...steps.map((one) => [one.atUs, `${title}: ${one.text}.`] as const),
  ]) ?? [
    [atUs, cards[0]?.title] as const,
    ...responses.map((one) => [one.atUs, responseSentences(one, incident)[0]] as const),
    [cure?.atUs ?? null, `${cure?.text}.`] as const,
  ];
  const steps = [...story, [incident.endUs, result?.title] as const].flatMap(([atUs, caption]) =>
    atUs === null || caption === undefined ? [] : { atUs, caption },
  );
  return steps
    .filter(({ atUs }, at) => steps.findIndex((one) => one.atUs === atUs) === at)
    .sort((a, b) => a.atUs - b.atUs);
}

/** Beside a user's system, the dashboard's button crashes any node. The cluster's picture is about the leader. */
function findLeaderCrash({ crash, faults }: Offers): Offer {
  if (crash.isReverse || crash.leader !== undefined) return crash;
  return faults.find(({ leader, action }) => leader !== undefined && action?.kind === "crash_node") ?? crash;
}

/** When the last thing that an incident tells happened. It is infinite while the incident, its fault or a breach goes on. */
function findLastUs({
  cause,
  endUs,
  cure,
  impact,
  responses,
  remaining,
  breaches,
  timeline,
}: Incident): number {
  if (endUs === null || remaining.length + breaches.length > 0) return Infinity;
  const isFault = !timeline && cause.kind === "action" && cause.role === "fault";
  const timesUs = [...responses, ...(cure?.responses ?? [])].map(({ atUs }) => atUs ?? Infinity);
  return Math.max(endUs, impact?.later?.lastUs ?? 0, isFault ? (cause.endedUs ?? Infinity) : 0, ...timesUs);
}

/** The parameter `action` chooses the button: `crash`, `traffic` or `handwriting`. By default it is the first that suits the picture. */
export function topicOf(input: TopicInput<"overview">): TopicParts | null {
  const { assigns, params, run, act, playing, drawTimeUs, startUs = 0 } = input;
  const { data, requests, tuning } = assigns;
  if (data === null) return null;
  const showsTuning = params["picture"] === "tuning" || params["picture"] === "search";
  // A figure is about its own action, however long it runs.
  const newest = [run.incident?.previous, run.incident].find((one) => one && findLastUs(one) >= startUs);
  const incident = showsTuning || newest?.status !== "routine" ? newest : null;
  // A decision cannot be seen without its trials and votes.
  const hasMarks =
    showsTuning ||
    incident?.responses.some(({ kind }) => /^(trials|decision|probation|rollback)$/.test(kind));
  const showsTree = !showsTuning && data.application?.rows.length && !data.application.prefersQueues;
  const application = showsTree ? data.application : undefined;
  const { lead, own, traffic, handwriting } = data.offers;
  const crash = application ? data.offers.crash : findLeaderCrash(data.offers);
  const chosen = new Map(Object.entries({ crash, traffic, handwriting })).get(String(params["action"]));
  const offer = chosen ?? (showsTuning ? (traffic ?? handwriting) : (lead ?? own)) ?? crash;
  const { title: label, action } = offer;
  const marks = hasMarks || application ? marksOf(data.picture, data.loop) : undefined;
  const speed = run.slowMotion ?? run.speed;
  return {
    outcome:
      incident == null
        ? outcomeAtRest(data)
        : { tone: incidentTone(incident), text: describeIncident(incident) },
    action: { label, onPress: action ? () => act(action) : undefined },
    ...(incident && { steps: stepsIn(incident) }),
    picture:
      params["picture"] === "search" && tuning !== null ? (
        <SearchPlot search={tuning.search} />
      ) : application ? (
        <ApplicationPicture
          cluster={data.picture}
          application={application}
          requests={requests}
          marks={marks}
          playing={playing}
          drawTimeUs={drawTimeUs}
        />
      ) : (
        <ClusterPicture
          data={data.picture}
          requests={requests}
          marks={marks}
          playing={playing}
          drawTimeUs={drawTimeUs}
          speed={speed}
        />
      ),
  };
}
