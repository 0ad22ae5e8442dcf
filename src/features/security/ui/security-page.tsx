/** The Security page: forged votes with and without signatures, the audit log, and the roles. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { PanelSections } from "../../../web/parts/panels.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { nextStep, outcomeOf } from "./attack.ts";
import { declareDetails } from "./details.ts";
import { SecurityPicture } from "./security-picture.tsx";
import { useAuditCard } from "./use-audit-card.ts";

export function topicOf({
  assigns: { data },
  act,
  playing,
  drawTimeUs,
}: TopicInput<"security">): TopicParts | null {
  if (data === null) return null;
  const { label, actions } = nextStep(data);
  const onPress = (): void => {
    for (const action of actions) act(action);
  };
  return {
    outcome: outcomeOf(data),
    action: { label, onPress },
    picture: <SecurityPicture {...{ data, act, playing, drawTimeUs }} />,
  };
}

export function PageComponent(page: PageProps<"security">): ReactNode {
  const { data } = page.assigns;
  const declareAudit = useAuditCard();
  if (data === null)
    return (
      <EmptyState
        title="No Raft server is running"
        reason="The policy and the audit log are part of the replicated state."
      />
    );
  return (
    <Page label="Security">
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={declareDetails(data, page, declareAudit)} />
    </Page>
  );
}
