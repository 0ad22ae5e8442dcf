/** The first page of the Raft scenarios. The Consensus page has the entries, votes and terms in full. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import type { TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import { actionOf, toggleOf } from "./raft-action.ts";
import { RaftPicture } from "./raft-picture.tsx";
import { isTest, storyOf } from "./raft-story.ts";
import { outcomeOf } from "./raft-words.ts";

export function topicOf(input: TopicInput<"raft">): TopicParts | null {
  const { assigns, run, act, playing, drawTimeUs } = input;
  const { data } = assigns;
  if (data === null) return null;
  const violated = Object.values(run.invariants).find(({ violation }) => violation !== null)?.title;
  const isViolated = violated !== undefined;
  return {
    outcome: storyOf(data, run, isViolated) ?? outcomeOf(data, violated),
    action: actionOf(input, data, isViolated),
    picture: (
      <RaftPicture
        {...{ data, isViolated, playing, drawTimeUs }}
        isTest={isTest(run)}
        speed={run.speed}
        onServer={(server) => act(toggleOf(server))}
      />
    ),
  };
}

export function PageComponent(page: PageProps<"raft">): ReactNode {
  if (page.assigns.data === null)
    return (
      <EmptyState title="This scenario has no replicated log" reason="Open a Raft scenario to see one." />
    );
  return (
    <Page label="Raft">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}
