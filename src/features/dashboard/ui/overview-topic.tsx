/** The overview's pictures as figures. The parameter `picture` chooses: the cluster, `tuning` (the cluster with trials and votes) or `search`. */

import type { Story } from "../../../analysis/cluster/story.ts";
import { ClusterPicture } from "../../../web/picture/cluster/cluster-picture.tsx";
import { storyOf, toldNow } from "../../../web/picture/cluster/overview-story.ts";
import { marksOf } from "../../../web/picture/cluster/tuning-marks.ts";
import type { StoryStep, TopicInput, TopicOutcome, TopicParts } from "../../../web/picture/contract.ts";
import { SearchPlot } from "../../../web/picture/search/search-plot.tsx";
import type { OverviewData } from "../view/assigns.ts";
import { crashToggle, handwritingToggle, trafficToggle } from "./cluster-actions.ts";

function outcomeAtRest({ picture: { nodes, leader }, figures }: OverviewData): TopicOutcome {
  const name = nodes[leader ?? -1]?.name;
  if (name === undefined) return { tone: "pending", text: "The nodes have no leader yet." };
  return {
    tone: "neutral",
    text: `${name} is the leader, and ${figures.running} of ${figures.agents} agents are running.`,
  };
}

function stepsIn({ steps }: Story): readonly StoryStep[] {
  return steps.flatMap(({ atUs, label, detail }) =>
    atUs === null ? [] : { atUs, caption: detail === undefined ? label : `${label}: ${detail}` },
  );
}

/** The parameter `action` chooses the button: `crash`, `traffic` or `handwriting`. By default it is the first that suits the picture. */
export function topicOf(input: TopicInput<"overview">): TopicParts | null {
  const { assigns, params, run, act, playing, drawTimeUs } = input;
  const { data, requests, tuning } = assigns;
  if (data === null) return null;
  const showsTuning = params["picture"] === "tuning" || params["picture"] === "search";
  const told = showsTuning ? toldNow(assigns) : null;
  const story = told?.story ?? storyOf(assigns);
  const [crash, traffic, handwriting] = [
    crashToggle(data.picture),
    trafficToggle(requests?.clients),
    handwritingToggle(data.loop),
  ];
  const chosen = new Map(Object.entries({ crash, traffic, handwriting })).get(String(params["action"]));
  const { title: label, action } = chosen ?? (showsTuning ? (traffic ?? handwriting) : undefined) ?? crash;
  const marks = showsTuning && data.loop !== null ? marksOf(data.picture, data.loop, told) : undefined;
  const speed = run.slowMotion ?? run.speed;
  return {
    outcome: story === null ? outcomeAtRest(data) : { tone: story.tone, text: story.text },
    action: { label, onPress: action && (() => act(action)) },
    ...(story !== null && { steps: stepsIn(story) }),
    picture:
      params["picture"] === "search" && tuning !== null ? (
        <SearchPlot search={tuning.search} />
      ) : (
        <ClusterPicture data={data.picture} {...{ requests, marks, playing, drawTimeUs, speed }} />
      ),
  };
}
