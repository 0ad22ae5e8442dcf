/** What went wrong, and which alerts it raised. The charts and the rules' thresholds are on the Telemetry page. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { IncidentLink } from "#dashboard/parts/widgets/incident-link.tsx";
import { outageTopic } from "./outage-topic.tsx";
import { rulesTopic } from "./rules-topic.tsx";

export function topicOf(input: TopicInput<"alarms">): TopicParts | null {
  const { record, outage } = input.assigns;
  return record ? rulesTopic(record, input) : outage && outageTopic(outage, input);
}

export function PageComponent(page: PageProps<"alarms">): ReactNode {
  const controls = page.assigns.outage ? (
    <IncidentLink>Diagnose a hidden fault yourself</IncidentLink>
  ) : undefined;
  return (
    <Page label="Alarms">
      <PageTopic of={topicOf} page={page} controls={controls} />
    </Page>
  );
}
