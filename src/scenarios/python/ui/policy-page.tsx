/** The calls of the user's voting policy in Elixir. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { Calls } from "./calls.tsx";
import { runTemplate } from "./examples.tsx";
import { votesTopic } from "./votes-topic.tsx";

const NONE =
  "This run has no voting policy in Elixir. The template opens in the editor, where you can change it.";

export function topicOf(input: TopicInput<"policy">): TopicParts | null {
  return input.assigns.calls && votesTopic(input.assigns.calls, input, "Elixir");
}

export function PageComponent(page: PageProps<"policy">): ReactNode {
  const { calls } = page.assigns;
  if (calls === null)
    return (
      <Page label="Voting policy" lead={NONE}>
        <div>
          <Button variant="primary" onPress={() => runTemplate("voting-policy.ex")}>
            Run the template
          </Button>
        </div>
      </Page>
    );
  return (
    <Page label="Voting policy">
      <PageTopic of={topicOf} page={page} />
      <Calls calls={calls} isPython={false} />
    </Page>
  );
}
