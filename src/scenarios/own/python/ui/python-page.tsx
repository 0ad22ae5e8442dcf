/** What the user's Python function does in the run, its calls and latest traceback, and examples to start from. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import type { TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { trialsTopic } from "../../../../web/picture/trials/trials-topic.tsx";
import { Calls } from "./calls.tsx";
import { Examples } from "./examples.tsx";
import { votesTopic } from "./votes-topic.tsx";

export function topicOf(input: TopicInput<"python">): TopicParts | null {
  const { python, study } = input.assigns;
  if (python === null) return null;
  return python.name === "vote"
    ? votesTopic(python, input, python.stepBudget === null)
    : trialsTopic(study, input);
}

export function PageComponent(page: PageProps<"python">): ReactNode {
  const { python } = page.assigns;
  if (python === null)
    return (
      <Page label="Python" lead="This scenario calls no Python function.">
        <Examples />
      </Page>
    );
  return (
    <Page label="Python">
      <PageTopic of={topicOf} page={page} controls={<Examples />} />
      <Calls calls={python} isPython />
    </Page>
  );
}
