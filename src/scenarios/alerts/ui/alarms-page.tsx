/** What went wrong, and which alerts it raised. The charts and the rules' thresholds are on the Telemetry page. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { IncidentLink } from "../../../web/widgets/incident-link.tsx";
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
