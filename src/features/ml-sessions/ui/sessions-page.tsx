/** The ML sessions page: a tournament against an ensemble, and every session with its steps, its answer and the check. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { PanelSections } from "../../../web/parts/panels.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { ContestPicture } from "./contest-picture.tsx";
import { declareDetails, startSessions } from "./details.ts";
import { outcomeOf } from "./outcome.ts";

export function topicOf(input: TopicInput<"ml-sessions">): TopicParts | null {
  const {
    assigns: { contest },
    playing,
    drawTimeUs,
  } = input;
  return (
    contest && {
      outcome: outcomeOf(contest),
      action: {
        label: contest.scores === null ? "Compare tournament and ensemble" : "Compare the newer models",
        onPress:
          contest.waitsUntilUs === null ? () => startSessions(input, ["tournament", "ensemble"]) : undefined,
      },
      picture: <ContestPicture data={contest} {...{ playing, drawTimeUs }} />,
    }
  );
}

export function PageComponent(page: PageProps<"ml-sessions">): ReactNode {
  if (page.assigns.contest === null)
    return (
      <EmptyState
        title="These agents hold no sessions"
        reason="Switch on the feature “ML sessions” to use this page."
      />
    );
  return (
    <Page label="ML sessions">
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={declareDetails(page)} />
    </Page>
  );
}
