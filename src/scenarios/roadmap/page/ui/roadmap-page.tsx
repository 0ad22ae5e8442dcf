/** The Roadmap page: five steps on recorded runs, and folded below them what concerns the open run and all criteria. */

import { memo, type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import type { PageProps } from "#dashboard/page.ts";
import { Card, Page } from "#dashboard/parts/page.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { showDetails } from "#dashboard/parts/picture/page-topic.tsx";
import { Details } from "#dashboard/parts/picture/topic.tsx";
import { PageIntro } from "#dashboard/parts/story-cards.tsx";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { Icon } from "#dashboard/parts/widgets/icon.tsx";
import { useCompare } from "#dashboard/state/compare-store.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { DEBT_PROGRAMS, ROADMAP_SNIPPETS, runSnippet } from "#dashboard/tools/playground/roadmap-code.ts";
import { canRunCode, publishedVersion } from "#worker/published.ts";
import { EXAMPLE_PROJECTS } from "#worker/user-code.ts";
import { type FaultStep, type MetricId, orderOf, type Story, type StoryJob } from "../../index.ts";
import { findStep, type RoadmapPageId, STEP_IDS, type StepId } from "../view/steps.ts";
import { jobStore, retryJobs, useJobs } from "./background-jobs.ts";
import { choices } from "./choices.ts";
import { AllCriteria } from "./details/all-criteria.tsx";
import { DataService } from "./details/data-service.tsx";
import { RegistryBackends } from "./details/registry-backends.tsx";
import { FlagSwitches, Stepper } from "./details/stage-controls.tsx";
import { TestSuites } from "./details/test-suites.tsx";
import type { WantedJob } from "./job-queue.ts";
import { openProgram, openSide } from "./open-runs.ts";
import { type SideIndex, StepPicture } from "./pictures/step-picture.tsx";
import { RECORDED } from "./recorded.ts";
import { changeParams, useSlideAsStep, useStepKeys } from "./use-step.ts";
import {
  describeOpenedSide,
  describeStep,
  describeTarget,
  formatMetric,
  METRIC_TITLES,
  SCORECARD,
  STEP_TITLES,
} from "./wording.ts";
import "./details/details.css";
import "./roadmap.css";

/** For embeds, slides and videos. The page hands over a story that was measured again as the parameter `story`. */
export function topicOf({ assigns, params, setParams }: TopicInput<RoadmapPageId>): TopicParts {
  const story = typeof params["story"] === "object" ? (params["story"] as Story) : RECORDED;
  const stills = STEP_IDS.map((step) => ({
    caption: `${STEP_TITLES[step][0]}. ${describeStep(story, step)}`,
    picture: <StepPicture story={story} step={step} />,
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
            <Stepper running={running} flags={flags} act={act} />
            <FlagSwitches running={running} flags={flags} act={act} />
          </Card>
        </Details>
      )}
    </Page>
  );
}

function TestBench({ assigns: { bench }, act, params, setParams }: PageProps<RoadmapPageId>): ReactNode {
  if (bench?.step === "registry")
    return <RegistryBackends data={bench.data} act={act} params={params} setParams={setParams} />;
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
        {canRunCode() && (
          <a className="button page-intro-link" href={`#/run/${EXAMPLE_PROJECTS[0]}`}>
            Find these debts in your own code
          </a>
        )}
      </PageIntro>
      <StepButtons step={step} />
      <div className="roadmap-heading">
        <h3 aria-live="polite">{describeStep(story, step)}</h3>
        <MeasureAgain />
        <button type="button" className="link-button" onClick={showDetails}>
          {more}
        </button>
      </div>
      <StepPicture story={story} step={step} onOpen={onOpen} />
      <div className="roadmap-cards">
        {step === "scorecard" ? (
          <SnippetCards />
        ) : (
          <>
            {step === "failover" ? <FailoverCard onWatch={() => onOpen(1)} /> : <FixCard debt={step} />}
            <MetricCard story={story} step={step} />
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

// Says where the page's figures come from, and computes all of them again in the pool's workers, on the next seed.

function listWantedJobs(seed: number): readonly WantedJob[] {
  return listStoryJobs(seed).map((job) => ({
    key: JSON.stringify(job),
    kind: "recordings",
    order: orderOf(job),
  }));
}

/** The figures change together once all have arrived, so the page never mixes two seeds. */
function MeasureAgain(): ReactNode {
  const story = useStore(choices, (state) => state.story);
  const [seed, setSeed] = useState<number | null>(null);
  const jobs = useMemo(() => (seed === null ? [] : listWantedJobs(seed)), [seed]);
  useJobs(jobs);
  const recordings = useStore(jobStore, (state) => state.recordings);
  const problem = useStore(jobStore, ({ problems }) => jobs.flatMap(({ key }) => problems[key] ?? [])[0]);
  const done = jobs.filter(({ key }) => key in recordings).length;
  useEffect(() => {
    if (seed === null || done < jobs.length) return;
    choices.setState({ story: assembleStory(seed, (job) => recordings[JSON.stringify(job)]) });
    setSeed(null);
  }, [seed, done, jobs, recordings]);
  const isMeasuring = seed !== null && problem === undefined;
  const source = `${story === RECORDED ? "Recorded" : "Measured here"} on seed ${story.seed}`;
  const press = (): void => {
    retryJobs();
    setSeed(isMeasuring ? null : story.seed + 1);
  };
  return (
    <div className="control-row">
      <span className={problem === undefined ? "hint" : "error-text"} role="status">
        {isMeasuring
          ? `Measuring on seed ${seed}`
          : problem === undefined
            ? source
            : `The measurement failed: ${problem}`}
      </span>
      {isMeasuring && <progress aria-label="Measurements done" value={done} max={jobs.length} />}
      <button type="button" className="link-button" onClick={press}>
        {isMeasuring ? "Cancel" : "Measure again"}
      </button>
    </div>
  );
}

// The jobs that measure everything on the page for one seed, and how their results form a story.

const STEPS: readonly FaultStep[] = ["registry", "supervision", "calls", "failover"];

function listStoryJobs(seed: number): readonly StoryJob[] {
  return [...STEPS.map((step) => ({ seed, step })), ...SCORECARD.map((metric) => ({ seed, metric }))];
}

export function assembleStory(seed: number, resultOf: (job: StoryJob) => unknown): Story {
  return {
    seed,
    steps: Object.fromEntries(STEPS.map((step) => [step, resultOf({ seed, step })])),
    metrics: Object.fromEntries(SCORECARD.map((metric) => [metric, resultOf({ seed, metric })])),
  } as Story;
}

// The cards below a step's picture: the fix and the metric that it moves, or the roadmap's snippets.

const DIFF_LINES_MAX = 5;
const SIGNS = { removed: "−", added: "+", kept: " " } as const;

const FIXES = {
  registry: "The fix: call the configured backend",
  supervision: "The fix: start it under a supervisor",
  calls: "The fix: cast instead of call",
} as const;

function FixCard({ debt }: { readonly debt: keyof typeof FIXES }): ReactNode {
  const session = useSession();
  const { before, after } = DEBT_PROGRAMS[debt];
  const buttons = (
    <div className="control-row">
      <Button onPress={() => void openProgram(session, debt, "before")}>Run before</Button>
      <Button variant="primary" onPress={() => void openProgram(session, debt, "after")}>
        Run after
      </Button>
    </div>
  );
  return (
    <Card title={FIXES[debt]} hint="in Elixir" action={canRunCode() && buttons}>
      <div className="roadmap-code">
        {diffLines(before.text, after.text, DIFF_LINES_MAX).map(({ change, text }) => (
          <code key={change + text} data-change={change}>{`${SIGNS[change]} ${text}`}</code>
        ))}
      </div>
    </Card>
  );
}

function FailoverCard({ onWatch }: { readonly onWatch: () => void }): ReactNode {
  return (
    <Card
      title="The fix: supervise across nodes"
      action={
        <Button variant="primary" onPress={onWatch}>
          Watch it recover
        </Button>
      }
    >
      <p className="roadmap-prose">
        A supervisor restarts only the processes of its own node, and dies with that node. The distributed
        supervisor records in the cluster's Raft log where each agent runs. When a node stops answering, it
        starts that node's agents on the others.
      </p>
    </Card>
  );
}

/** The metric of each step, and the phases after which it is shown. */
const STEP_METRICS: Readonly<Record<FaultStep, readonly [MetricId, readonly number[]]>> = {
  registry: ["backend_delegation", [0, 1]],
  supervision: ["supervision_coverage", [0, 1, 3]],
  calls: ["call_reduction", [1, 2]],
  failover: ["agents_lost", [3, 4]],
};

function MetricCard({ story, step }: { readonly story: Story; readonly step: FaultStep }): ReactNode {
  const [id, stages] = STEP_METRICS[step];
  const metric = story.metrics[id];
  const cells = stages.map((stage) => ({ stage, value: null, met: false, ...metric.cells[stage] }));
  const isMet = cells.at(-1)?.met === true;
  return (
    <Card title={METRIC_TITLES[id][0]}>
      <ol className="roadmap-figures">
        {cells.map(({ stage, value, met }, index) => (
          <li key={stage} data-tone={met ? "good" : index === 0 ? "bad" : "warning"}>
            <strong>{formatMetric(id, value)}</strong>{" "}
            <span className="hint">{index === 0 ? "before" : `after phase ${stage}`}</span>
          </li>
        ))}
      </ol>
      <p className="roadmap-target" data-met={isMet}>
        <Icon name={isMet ? "check" : "close"} size={18} />
        {`Target ${isMet ? "met" : "not met"}: ${describeTarget(id, metric)}`}
      </p>
    </Card>
  );
}

/** Its first call, with the arguments on a line of their own. */
function abbreviateSnippet(text: string): string {
  const [call = ""] = text.replace(/^\{.*?\} = /, "").split("\n");
  return call
    .replace(/%\{.*\}/, "%{…}")
    .replace("(", "(\n  ")
    .replaceAll(".", "\u200b.");
}

function SnippetCards(): ReactNode {
  const session = useSession();
  return Object.values(ROADMAP_SNIPPETS).map(({ title, text }, index, all) => {
    const variant = index === all.length - 1 ? "primary" : "plain";
    const run = (
      <Button variant={variant} onPress={() => void runSnippet(session, text)}>
        Run
      </Button>
    );
    return (
      <Card key={title} title={title} action={publishedVersion() === undefined && run}>
        <code className="roadmap-snippet">{abbreviateSnippet(text)}</code>
      </Card>
    );
  });
}

// The lines in which a program differs before and after its fix.

export interface DiffLine {
  readonly change: "removed" | "added" | "kept";
  readonly text: string;
}

/**
 * One hunk from the first to the last line that differs, without its common indentation. A neighbouring line that is not
 * blank is added above and then below, as long as the hunk has fewer than `linesMax`.
 */
export function diffLines(before: string, after: string, linesMax: number): readonly DiffLine[] {
  const [old, fixed] = [before.split("\n"), after.split("\n")];
  const shorter = Math.min(old.length, fixed.length);
  let [head, tail] = [0, 0];
  while (head < shorter && old[head] === fixed[head]) head++;
  while (head + tail < shorter && old.at(-1 - tail) === fixed.at(-1 - tail)) tail++;
  const mark = (change: DiffLine["change"], texts: readonly (string | undefined)[]): DiffLine[] =>
    texts.flatMap((text) => (text?.trim() ? { change, text } : []));
  const lines = [
    ...mark("removed", old.slice(head, old.length - tail)),
    ...mark("added", fixed.slice(head, fixed.length - tail)),
  ];
  if (lines.length < linesMax) lines.unshift(...mark("kept", [old[head - 1]]));
  if (lines.length < linesMax) lines.push(...mark("kept", [old[old.length - tail]]));
  const indent = Math.min(...lines.map(({ text }) => text.search(/\S/)));
  return lines.map(({ change, text }) => ({ change, text: text.slice(indent) }));
}
