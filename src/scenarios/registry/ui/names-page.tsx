/** Who holds each name, or how names are looked up. The charts are on the Telemetry page. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { holdersTopic } from "./holders-topic.tsx";
import { lookupsTopic } from "./lookups-topic.tsx";

export function topicOf(input: TopicInput<"names">): TopicParts | null {
  const { lookups, shared } = input.assigns;
  return lookups ? lookupsTopic(lookups, input) : shared && holdersTopic(shared, input);
}

export function PageComponent(page: PageProps<"names">): ReactNode {
  return (
    <Page label="Names">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}
