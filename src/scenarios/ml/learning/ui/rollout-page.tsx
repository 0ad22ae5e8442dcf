/** A change of the learning rate from its vote through its probation, to where it stays or is rolled back. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import type { TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { nextStep, outcomeOf, stepsOf } from "./outcome.ts";
import { RolloutPicture } from "./rollout-picture.tsx";

/** By then the cluster has a leader, and every agent has registered and trained. */
const FIRST_VOTE_US = 1_500_000;
/** Later the models have learnt so much that the agents may reject a risky change, which leaves the guard nothing to do. */
const LAST_RISK_US = 10_000_000;

export function topicOf({ assigns, run, act, plan, playing, drawTimeUs }: TopicInput<"rollout">): TopicParts {
  const outcome = outcomeOf(assigns);
  const { label, action } = nextStep(assigns);
  const isLate = assigns.shown === null && assigns.study === undefined && run.nowUs > LAST_RISK_US;
  const isPlanned = run.nowUs < FIRST_VOTE_US || isLate;
  const onPress = action && (() => (isPlanned ? plan([{ atUs: FIRST_VOTE_US, action }]) : act(action)));
  const steps = stepsOf(assigns);
  return {
    outcome,
    action: { label, onPress },
    picture: <RolloutPicture description={outcome.text} {...{ assigns, playing, drawTimeUs }} />,
    ...(steps && { steps }),
  };
}

export function PageComponent(page: PageProps<"rollout">): ReactNode {
  return (
    <Page label="Rollout">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}
