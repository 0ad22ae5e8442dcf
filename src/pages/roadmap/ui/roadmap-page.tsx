/** The Roadmap page: five steps on recorded runs, and folded below them what concerns the open run and all criteria. */

import { memo, type ReactNode, useEffect, useRef } from "react";
import { useStore } from "zustand";
import type { Story } from "../../../features/roadmap/index.ts";
import { EXAMPLE_PROJECTS } from "../../../host/user-code.ts";
import type { PageProps } from "../../../web/page.ts";
import { Card, Page } from "../../../web/parts/page.tsx";
import { PageIntro } from "../../../web/parts/story-cards.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { showDetails } from "../../../web/picture/page-topic.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { useCompare } from "../../../web/state/compare-store.ts";
import { findStep, type RoadmapPageId, STEP_IDS, type StepId } from "../view/steps.ts";
import { choices } from "./choices.ts";
import { AllCriteria } from "./details/all-criteria.tsx";
import { DataService } from "./details/data-service.tsx";
import { RegistryBackends } from "./details/registry-backends.tsx";
import { FlagSwitches, Stepper } from "./details/stage-controls.tsx";
import { TestSuites } from "./details/test-suites.tsx";
import { MeasureAgain } from "./measure-again.tsx";
import { openSide } from "./open-runs.ts";
import { type SideIndex, StepPicture } from "./pictures/step-picture.tsx";
import { RECORDED } from "./recorded.ts";
import { FailoverCard, FixCard, MetricCard, SnippetCards } from "./step-cards.tsx";
import { changeParams, useSlideAsStep, useStepKeys } from "./use-step.ts";
import { describeOpenedSide, describeStep, STEP_TITLES } from "./wording.ts";
import "./details/details.css";
import "./roadmap.css";

/** For embeds, slides and videos. The page hands over a story that was measured again as the parameter `story`. */
export function topicOf({ assigns, params, setParams }: TopicInput<RoadmapPageId>): TopicParts {
  const story = typeof params["story"] === "object" ? (params["story"] as Story) : RECORDED;
  const stills = STEP_IDS.map((step) => ({
    caption: `${STEP_TITLES[step][0]}. ${describeStep(story, step)}`,
    picture: <StepPicture {...{ story, step }} />,
  }));
  const index = STEP_IDS.indexOf(findStep(assigns.page, params));
  const { caption, picture } = stills[index] as (typeof stills)[number];
  const onPress = (): void => setParams({ ...params, step: STEP_IDS[(index + 1) % STEP_IDS.length] });
  return {
    outcome: { tone: "neutral", text: caption, isSteady: true },
    action: { label: "Next step", onPress, leavesClock: true },
    picture,
    stills,
  };
}

export function PageComponent(page: PageProps<RoadmapPageId>): ReactNode {
  const { assigns, params, act } = page;
  const { running, flags, report, bench } = assigns;
  const step = findStep(assigns.page, params);
  const allCriteria = `All ${report.rows.length} criteria`;
  const isAtBench = params["isAtBench"] === true && bench !== null;
  useEffect(() => {
    if (!isAtBench) return;
    document.querySelector(".roadmap + details")?.scrollIntoView();
    changeParams({ isAtBench: false });
  }, [isAtBench]);
  // The steps are the same for both runs of a comparison, which differ only on the bench.
  const isCompared = useCompare(({ isOpen, isSideBySide }) => isOpen && isSideBySide);
  if (isCompared && assigns.page !== "roadmap" && bench !== null)
    return (
      <Page label="Test bench">
        <TestBench {...page} />
      </Page>
    );
  return (
    <Page label="Roadmap">
      <Steps step={step} more={step === "scorecard" ? allCriteria : "Details below"} />
      {bench?.step !== step ? null : (
        <Details title="Test bench of the open run" startsOpen={assigns.page !== "roadmap"}>
          <TestBench {...page} />
        </Details>
      )}
      <Details title={allCriteria}>
        <AllCriteria {...report} />
      </Details>
      {running === null ? null : (
        <Details title="Stage and feature flags of the open run">
          <Card title="Running system" hint="A stage applies without a restart">
            <Stepper {...{ running, flags, act }} />
            <FlagSwitches {...{ running, flags, act }} />
          </Card>
        </Details>
      )}
    </Page>
  );
}

function TestBench({ assigns: { bench }, act, params, setParams }: PageProps<RoadmapPageId>): ReactNode {
  if (bench?.step === "registry")
    return <RegistryBackends data={bench.data} {...{ act, params, setParams }} />;
  if (bench?.step === "supervision") return <TestSuites data={bench.data} act={act} />;
  return bench && <DataService reading={bench.data} act={act} />;
}

interface StepsProps {
  readonly step: StepId;
  /** The label of the link to the first folded section. */
  readonly more: string;
}

/** It does not depend on the open run, so it is not rendered again while that plays. */
const Steps = memo(function Steps({ step, more }: StepsProps): ReactNode {
  const [session, story] = [useSession(), useStore(choices, (state) => state.story)];
  useStepKeys(step);
  useSlideAsStep();
  useEffect(() => {
    if (story !== RECORDED) changeParams({ story });
  }, [story]);
  const onOpen = (side: SideIndex): void => {
    if (step === "scorecard") return;
    void openSide(session, story.steps[step][side], story.seed, describeOpenedSide(story, step, side));
  };
  return (
    <div className="roadmap" data-step={step}>
      <PageIntro text="Before and after: how this platform's three technical debts were fixed, in the four phases of its roadmap.">
        <a className="button page-intro-link" href={`#/run/${EXAMPLE_PROJECTS[0]}`}>
          Find these debts in your own code
        </a>
      </PageIntro>
      <StepButtons step={step} />
      <div className="roadmap-heading">
        <h3 aria-live="polite">{describeStep(story, step)}</h3>
        <MeasureAgain />
        <button type="button" className="link-button" onClick={showDetails}>
          {more}
        </button>
      </div>
      <StepPicture {...{ story, step, onOpen }} />
      <div className="roadmap-cards">
        {step === "scorecard" ? (
          <SnippetCards />
        ) : (
          <>
            {step === "failover" ? <FailoverCard onWatch={() => onOpen(1)} /> : <FixCard debt={step} />}
            <MetricCard {...{ story, step }} />
          </>
        )}
      </div>
    </div>
  );
});

function StepButtons({ step }: { readonly step: StepId }): ReactNode {
  const list = useRef<HTMLElement>(null);
  // The focus follows the arrow keys.
  useEffect(() => {
    const button = list.current?.children[STEP_IDS.indexOf(step)] as HTMLElement | undefined;
    if (list.current?.contains(document.activeElement)) button?.focus();
  }, [step]);
  return (
    <nav ref={list} className="roadmap-steps" aria-label="Steps of the roadmap">
      {STEP_IDS.map((id) => (
        <button
          key={id}
          type="button"
          className="bare-button card"
          aria-current={id === step ? "step" : undefined}
          onClick={() => changeParams({ step: id })}
        >
          {STEP_TITLES[id][0]} <span>{STEP_TITLES[id][1]}</span>
        </button>
      ))}
    </nav>
  );
}
