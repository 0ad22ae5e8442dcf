/** The Serving page: the traffic split, and under it the model, its versions and its replicas. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { PanelSections } from "../../../web/parts/panels.tsx";
import { PageIntro } from "../../../web/parts/story-cards.tsx";
import { useBaselines } from "../../../web/report/use-baselines.ts";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { declareDetails } from "./details.tsx";
import type { ServingProps } from "./props.ts";
import { ReleaseTopic } from "./release-topic.tsx";
import "./serving.css";

export { topicOf } from "./release-topic.tsx";

export function PageComponent({ assigns: { data }, ...props }: PageProps<"serving">): ReactNode {
  if (data !== null) return <Serving assigns={data} {...props} />;
  return (
    <EmptyState
      title="No model is being served"
      reason="Switch on the feature “Model serving” to use this page."
    />
  );
}

function Serving(props: ServingProps): ReactNode {
  return (
    <Page label="Serving">
      <div className="serving-first">
        <PageIntro text="A new model, the canary, first gets only some requests." />
        <ReleaseTopic {...props} />
      </div>
      <PanelSections of={declareDetails(props, useBaselines())} />
    </Page>
  );
}
