/** The Roadmap page: one crash before and after, the criteria as a chart, and the stage of the open run. */

import { type ReactNode, useEffect, useMemo } from "react";
import { useStore } from "zustand";
import { NEWEST_EDITION } from "../../../engine/world/edition.ts";
import type { PageProps } from "../../../web/page.ts";
import { Card, Page } from "../../../web/parts/page.tsx";
import { PageIntro } from "../../../web/parts/story-cards.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { uiStore, useRun } from "../../../web/state/hooks.ts";
import { setParams } from "../../../web/state/ui-store.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { orderOf } from "../measure/order.ts";
import { STAGE_TITLES } from "../phases.ts";
import type { Measurement, Report } from "../view/assigns.ts";
import { AllCriteria } from "./all-criteria.tsx";
import { jobStore, retryJobs, useJobs } from "./background-jobs.ts";
import { Choice } from "./choice.tsx";
import { choices } from "./choices.ts";
import { CriteriaChart } from "./criteria-chart.tsx";
import { CrashReplay } from "./replay/crash-replay.tsx";
import { FlagSwitches, Stepper } from "./stage-controls.tsx";
import { showTourSlide, Tour, useTourSlide } from "./tour/tour.tsx";
import "./roadmap.css";

const STAGES = [...STAGE_TITLES.keys()];
const STAGE_PAIRS = STAGES.flatMap((before) =>
  STAGES.slice(before + 1).map((after) => `${before} and ${after}`),
);
/** The platform as it comes, once it has a leader and every agent trains. */
const CRASH = {
  scenario: "platform",
  parameters: { edition: NEWEST_EDITION },
  inputs: [],
  crashUs: 3_000_000,
};

export function PageComponent({ assigns: { running, flags, report }, act }: PageProps<"roadmap">): ReactNode {
  const chosen = useStore(choices);
  const slide = useTourSlide();
  const runSeed = useRun((run) => run.seed) ?? 1;
  const seed = chosen.seed ?? runSeed;
  const { before, after } = slide === null ? chosen : choices.getInitialState();
  const measurement = { before, after, seeds: chosen.seeds, bugs: chosen.bugs };
  const experiments = <Experiments {...{ measurement }} missing={report.missing} />;
  const controls = (
    <div className="control-row roadmap-controls">
      <Choice
        label="Seed of both runs"
        value={seed}
        options={[...new Set([runSeed, seed, 1, 2, 3, 4, 5])].sort((a, b) => a - b)}
        textOf={(one) => `Seed ${one}`}
        onChoose={(one) => choices.setState({ seed: one })}
      />
      <Choice
        label="Stages to compare"
        value={`${before} and ${after}`}
        options={STAGE_PAIRS}
        textOf={(pair) => `Stages ${pair}`}
        onChoose={(pair) => choices.setState({ before: Number(pair.at(0)), after: Number(pair.at(-1)) })}
      />
    </div>
  );
  return (
    <Page label="Roadmap">
      {slide === null ? null : <Tour {...{ slide, seed, measurement }} rows={report.rows} />}
      {slide === null ? null : experiments}
      <div className="roadmap-first">
        <PageIntro text="The same crash, before and after three design flaws (technical debts) were fixed.">
          <button type="button" className="button page-intro-link" onClick={() => showTourSlide(1)}>
            Tour
          </button>
        </PageIntro>
        <CrashReplay crash={{ ...CRASH, seed, stages: [before, after] }} />
      </div>
      <Details title="Stages and their criteria">
        {controls}
        {experiments}
        <CriteriaChart rows={report.rows} measurement={measurement} />
      </Details>
      <Details title={`All ${report.rows.length} criteria`}>
        {experiments}
        <AllCriteria {...{ report, measurement }} />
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

interface ExperimentsProps {
  readonly measurement: Omit<Measurement, "results">;
  readonly missing: Report["missing"];
}

/** While criteria are in view, it runs the experiments that the view still lacks, and hands it their readings. */
function Experiments({ measurement: { before, after, seeds, bugs }, missing }: ExperimentsProps): ReactNode {
  const results = useStore(jobStore, (state) => state.readings);
  useEffect(
    () => setParams(uiStore, "roadmap", { before, after, seeds, bugs, results }),
    [before, after, seeds, bugs, results],
  );
  useJobs(
    useMemo(() => missing.map(({ key, job }) => ({ key, kind: "readings", order: orderOf(job) })), [missing]),
  );
  const problem = useStore(jobStore, ({ problems }) => missing.flatMap(({ key }) => problems[key] ?? [])[0]);
  return problem === undefined ? null : (
    <p className="control-row roadmap-controls" role="alert">
      {`An experiment failed: ${problem}`} <Button onPress={retryJobs}>Try again</Button>
    </p>
  );
}
