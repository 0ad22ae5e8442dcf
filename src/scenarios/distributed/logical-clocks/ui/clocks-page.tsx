/** The Clocks page: the same messages twice, stamped by wall clocks and by vector clocks. */

import type { ReactNode } from "react";
import type { InputRecord } from "../../../../host/protocol.ts";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import type { TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import { ClocksPicture } from "./clocks-picture.tsx";
import { outcomeOf } from "./order.ts";

const SKEW_MS = [0, 50, -50];

export function topicOf(input: TopicInput<"clocks">): TopicParts | null {
  const { assigns, params, setParams, plan, playing, drawTimeUs } = input;
  const { data } = assigns;
  if (data === null) return null;
  const isSkewed = data.nodes.some(({ offsetUs }) => offsetUs !== 0);
  // They are set just before the next round, so that the effect follows at once.
  const inputs = data.nodes.flatMap(({ name, offsetUs }, node): InputRecord | [] => {
    const offsetMs = isSkewed ? 0 : (SKEW_MS[node] ?? 0);
    return 1_000 * offsetMs === offsetUs
      ? []
      : { atUs: data.nextUs - 1, action: { kind: "clock", target: name, offsetMs } };
  });
  const chosen = typeof params["event"] === "number" ? params["event"] : undefined;
  return {
    outcome: outcomeOf(data),
    action: {
      label: isSkewed ? "Set the clocks right" : "Set two clocks 50 ms off",
      onPress: () => plan(inputs),
    },
    picture: (
      <ClocksPicture {...{ data, chosen, playing, drawTimeUs }} onChoose={(event) => setParams({ event })} />
    ),
  };
}

export function PageComponent(page: PageProps<"clocks">): ReactNode {
  if (page.assigns.data === null)
    return <EmptyState title="No stamped messages" reason="This page shows the scenario letters." />;
  return (
    <Page label="Clocks">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}
