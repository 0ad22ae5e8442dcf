/** The overview's pictures as figures. The parameter `picture` chooses: the cluster, `tuning` (the cluster with trials and votes) or `search`. */

import { ClusterPicture } from "../../../web/picture/cluster/cluster-picture.tsx";
import type { StoryStep, TopicInput, TopicOutcome, TopicParts } from "../../../web/picture/contract.ts";
import { SearchPlot } from "../../../web/picture/search/search-plot.tsx";
import type { Story } from "../story/story.ts";
import type { OverviewData } from "../view/assigns.ts";
import { storyOf, toldNow } from "./story/overview-story.ts";
import { marksOf } from "./story/tuning-marks.ts";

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
  // The story of a decision cannot be seen without its trials and votes.
  const hasMarks = showsTuning || storyOf(assigns)?.steps.some(({ id }) => id !== undefined) === true;
  const told = hasMarks ? toldNow(assigns) : null;
  const story = (showsTuning ? told?.story : undefined) ?? storyOf(assigns);
  const { crash, traffic, handwriting } = data.offers;
  const chosen = new Map(Object.entries({ crash, traffic, handwriting })).get(String(params["action"]));
  const { title: label, action } = chosen ?? (showsTuning ? (traffic ?? handwriting) : undefined) ?? crash;
  const marks = hasMarks && data.loop !== null ? marksOf(data.picture, data.loop) : undefined;
  const speed = run.slowMotion ?? run.speed;
  return {
    outcome: story === null ? outcomeAtRest(data) : { tone: story.tone, text: story.text },
    action: { label, onPress: action ? () => act(action) : undefined },
    ...(story !== null && { steps: stepsIn(story) }),
    picture:
      params["picture"] === "search" && tuning !== null ? (
        <SearchPlot search={tuning.search} />
      ) : (
        <ClusterPicture data={data.picture} {...{ requests, marks, playing, drawTimeUs, speed }} />
      ),
  };
}
