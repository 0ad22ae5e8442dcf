/** The PBFT page: who claims what for one request, with the message sequence and the tables below. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import { PanelSections } from "../../../../web/parts/panels.tsx";
import type { TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { type Change, inputsFromStart, isBroken, primaryChange, turnsFor } from "./changes.ts";
import { declareDetails } from "./details.tsx";
import { outcomeOf } from "./outcome.ts";
import { QuorumPicture } from "./quorum-picture.tsx";

export function PageComponent(props: PageProps<"pbft">): ReactNode {
  return (
    <Page label="PBFT">
      <PageTopic of={topicOf} page={props} />
      <PanelSections of={declareDetails(props)} />
    </Page>
  );
}

export function topicOf(input: TopicInput<"pbft">): TopicParts {
  const { assigns, run, setParams, act, transport, rerun, playing, drawTimeUs } = input;
  const onChange = (change: Change): void => {
    setParams({});
    // Replicas that have disagreed never agree again, so after a safety violation the run starts afresh.
    if (isBroken(assigns)) {
      rerun({ faulty: 0 }, { inputs: inputsFromStart(assigns, change) });
      return;
    }
    for (const action of turnsFor(assigns, change)) act(action);
    transport({ kind: "join_inputs", fromUs: run.nowUs });
    transport({ kind: "play" });
  };
  const primary = primaryChange(assigns);
  return {
    outcome: outcomeOf(assigns),
    action: { label: primary.label, onPress: () => onChange(primary) },
    picture: <QuorumPicture {...{ assigns, playing, drawTimeUs, onChange }} />,
  };
}
