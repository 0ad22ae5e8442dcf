/** The Pods page: what Kubernetes believes, beside what the Raft members are doing. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { PanelSections } from "../../../web/parts/panels.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { declareDetails } from "./details.ts";
import { PodsPicture } from "./pods-picture.tsx";
import { nextRollout, outcomeOf } from "./rollout.ts";

export function topicOf({
  assigns: { data },
  act,
  playing,
  drawTimeUs,
}: TopicInput<"pods">): TopicParts | null {
  if (data === null) return null;
  const { probe, label } = nextRollout(data);
  const last = data.operations.at(-1);
  // Operations that overlap share the blame for a lost quorum, which would spoil the comparison.
  const action =
    last?.kind === "rollout" && !last.isOver
      ? { label: "Rolling out…", onPress: undefined }
      : { label, onPress: () => act({ kind: "roll_out_pods", target: "network", probe }) };
  const toggleDrain = (worker: number): void =>
    act({
      kind: data.cordoned.includes(worker) ? "uncordon_workers" : "drain_workers",
      target: "network",
      worker,
    });
  return {
    outcome: outcomeOf(data),
    action,
    picture: <PodsPicture {...{ data, toggleDrain, playing, drawTimeUs }} />,
  };
}

export function PageComponent(page: PageProps<"pods">): ReactNode {
  const { data } = page.assigns;
  if (data === null) return <Page label="Pods">{null}</Page>;
  return (
    <Page label="Pods">
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={declareDetails(data, page)} />
    </Page>
  );
}
