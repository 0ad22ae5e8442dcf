/** A study of an objective function: the best point, the optimisation history and every trial. */

import type { ReactNode } from "react";
import type { StudyData } from "../../../../analysis/tuning/study-data.ts";
import type { PageProps } from "../../../../web/page.ts";
import { Card, Page } from "../../../../web/parts/page.tsx";
import { PanelSections } from "../../../../web/parts/panels.tsx";
import type { TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { valueText } from "../../../../web/picture/trials/trials-picture.tsx";
import { trialsTopic } from "../../../../web/picture/trials/trials-topic.tsx";
import { Button } from "../../../../web/widgets/button.tsx";
import { declareDetails } from "./details.ts";
import { SpaceForm } from "./space-form.tsx";

export function topicOf(input: TopicInput<"trials">): TopicParts {
  return trialsTopic(input.assigns.study, input);
}

export function PageComponent(page: PageProps<"trials">): ReactNode {
  const { assigns, select, params, setParams } = page;
  const isEditing = params["isEditing"] === true;
  const setEditing = (value: boolean): void => setParams({ ...params, isEditing: value });
  const toggle = (
    <Button pressed={isEditing} onPress={() => setEditing(!isEditing)}>
      Define a search space
    </Button>
  );
  return (
    <Page label="Trials">
      <PageTopic of={topicOf} page={page} />
      {assigns.study && <p className="part-lead">{bestText(assigns.study)}</p>}
      <Card
        title="Your own search space"
        hint="Float, integer, log, step, categorical and conditional parameters"
        action={toggle}
      >
        {isEditing ? <SpaceForm onStarted={() => setEditing(false)} /> : null}
      </Card>
      {assigns.study && <PanelSections of={declareDetails(assigns.study, select)} />}
    </Page>
  );
}

function bestText(study: StudyData): string {
  const best = study.trials[study.best ?? -1];
  if (best === undefined) return "No trial is complete yet.";
  const point = Object.entries(best.point).map(([name, value]) => `${name} = ${valueText(value)}`);
  return `Best is trial ${best.number}: ${point.join(", ")}`;
}
