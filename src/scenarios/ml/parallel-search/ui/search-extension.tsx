/** Shows the teams' searches in place of the Tuning page. */

import type { ReactNode } from "react";
import type { ExtensionProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import { PanelSections } from "../../../../web/parts/panels.tsx";
import type { TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import type { EightAgentsParameters } from "../scenarios/eight-agents.ts";
import { declareDetails } from "./details.ts";
import { searchOutcome } from "./search-messages.ts";
import { SearchPicture } from "./search-picture.tsx";

export function topicOf({ assigns, run, rerun, playing, drawTimeUs }: TopicInput<"tuning">): TopicParts {
  const { searches = {} } = assigns;
  const outcome = searchOutcome(searches);
  const agents = (run.parameters as EightAgentsParameters).agents === 8 ? 4 : 8;
  return {
    outcome,
    action: { label: `Search with teams of ${agents}`, onPress: () => rerun({ agents }) },
    picture: <SearchPicture description={outcome.text} {...{ searches, playing, drawTimeUs }} />,
  };
}

export function Extension(page: ExtensionProps<"tuning">): ReactNode {
  return (
    <Page label="Search">
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={declareDetails(page.assigns.searches ?? {})} />
    </Page>
  );
}
