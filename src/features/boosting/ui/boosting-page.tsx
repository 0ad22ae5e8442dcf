/** The Boosting page: watch a tree grow from the shards' histograms, lose an agent, and read the report. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { Panels } from "../../../web/parts/panels.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { IncidentLine } from "../../../web/shell/incident-line.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import type { BoostingData } from "../view/boosting-view.ts";
import { BoostingPicture } from "./boosting-picture.tsx";
import { usePanels } from "./details.tsx";
import { comparisonOf, killHolder, nextStepOf, outcomeOf } from "./outcome.ts";
import "./boosting.css";

export function topicOf(input: TopicInput<"boosting">): TopicParts | null {
  const {
    assigns: { data },
    run,
    act,
    playing,
    drawTimeUs,
  } = input;
  if (data === null) return null;
  const comparison = comparisonOf(run.invariants["boosting_matches_one_learner"]);
  const { label, action } = nextStepOf(data);
  return {
    outcome: outcomeOf(data, comparison),
    action: { label, onPress: action && (() => act(action)) },
    picture: (
      <BoostingPicture
        {...{ data, comparison, playing, drawTimeUs }}
        onKill={({ shard }) => act(killHolder(shard))}
      />
    ),
  };
}

export function PageComponent(props: PageProps<"boosting">): ReactNode {
  const { data } = props.assigns;
  if (data !== null) return <Boosting {...props} data={data} />;
  return (
    <EmptyState
      title="No trees are growing"
      reason="It needs the scenario “Distributed gradient boosting” and a running node."
    />
  );
}

type Props = PageProps<"boosting"> & { readonly data: BoostingData };

function Boosting(props: Props): ReactNode {
  const { data } = props;
  return (
    <Page label="Boosting">
      <PageTopic of={topicOf} page={props} incident={<IncidentLine omit={["nodes"]} />} />
      <Panels of={usePanels(data, props)} />
    </Page>
  );
}
