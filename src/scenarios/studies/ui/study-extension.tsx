/** Shows the study on the Tuning page. */

import type { ReactNode } from "react";
import type { ExtensionProps, PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { declareDetails } from "./details.ts";
import { studyOutcome } from "./study-outcome.ts";
import { StudyPicture } from "./study-picture.tsx";

function pickedIn(params: PageProps<"tuning">["params"]): number | null {
  return typeof params["trial"] === "number" ? params["trial"] : null;
}

export function topicOf(input: TopicInput<"tuning">): TopicParts | null {
  const { assigns, params, rerun, playing, drawTimeUs } = input;
  const { study } = assigns;
  if (!study) return null;
  const outcome = studyOutcome(study);
  const isPruning = study.pruner !== "none";
  return {
    outcome,
    action: {
      label: `Search ${isPruning ? "without" : "with"} pruning`,
      onPress: () => rerun({ pruner: isPruning ? "none" : "successive_halving" }),
    },
    picture: (
      <StudyPicture
        description={outcome.text}
        picked={pickedIn(params)}
        {...{ study, playing, drawTimeUs }}
      />
    ),
  };
}

export function Extension({ Base, ...page }: ExtensionProps<"tuning">): ReactNode {
  const { assigns, params } = page;
  const { study } = assigns;
  if (!study) return <Base {...page} />;
  return (
    <Page label="Study">
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={declareDetails(study, pickedIn(params), page)} />
    </Page>
  );
}
