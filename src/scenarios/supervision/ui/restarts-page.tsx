/** What crashed, and what its supervisor did about it. The whole tree is on the Supervisors page. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import type { WhoNoticedParameters } from "../scenarios/who-noticed.ts";
import { countersTopic } from "./counters-topic.tsx";
import { intensityTopic } from "./intensity-topic.tsx";
import { strategiesTopic } from "./strategies-topic.tsx";
import { workersTopic } from "./workers-topic.tsx";

export function topicOf(input: TopicInput<"restarts">): TopicParts | null {
  const { trees, intensity, lives } = input.assigns;
  if (trees !== null) return strategiesTopic(trees, input);
  if (intensity !== null) return intensityTopic(intensity, input);
  if (lives === null) return null;
  const { counters }: WhoNoticedParameters = input.run.parameters;
  return counters ? countersTopic(lives, input) : workersTopic(lives, input);
}

export function PageComponent(page: PageProps<"restarts">): ReactNode {
  return (
    <Page label="Restarts">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}
