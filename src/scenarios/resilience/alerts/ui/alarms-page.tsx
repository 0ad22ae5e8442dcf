/** What went wrong, and which alerts it raised. The charts and the rules' thresholds are on the Health page. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import type { TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { incidentHash } from "../../../../web/state/incident-place.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { outageTopic } from "./outage-topic.tsx";
import { rulesTopic } from "./rules-topic.tsx";

export function topicOf(input: TopicInput<"alarms">): TopicParts | null {
  const { record, outage } = input.assigns;
  return record ? rulesTopic(record, input) : outage && outageTopic(outage, input);
}

export function PageComponent(page: PageProps<"alarms">): ReactNode {
  const diagnose = (): void => {
    location.hash = incidentHash(null);
  };
  const controls = page.assigns.outage && <Button onPress={diagnose}>Diagnose a hidden fault yourself</Button>;
  return (
    <Page label="Alarms">
      <PageTopic of={topicOf} page={page} controls={controls ?? undefined} />
    </Page>
  );
}
