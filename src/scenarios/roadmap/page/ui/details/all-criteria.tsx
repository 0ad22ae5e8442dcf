/** Every criterion as a table, with the progress of the measurement. */
import { type ReactNode, useEffect, useMemo } from "react";
import { useStore } from "zustand";
import { pluralize } from "#beam/base/index.ts";
import { Card } from "#dashboard/parts/page.tsx";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { useSession } from "#dashboard/state/session-context.tsx";
import { useComparison } from "#dashboard/state/use-comparison.ts";
import { orderOf, STAGE_TITLES, type Tally, tally } from "../../../index.ts";
import type { Report } from "../../view/assigns.ts";
import { jobStore, retryJobs, useJobs } from "../background-jobs.ts";
import { choices } from "../choices.ts";
import { openPairedRuns } from "../open-runs.ts";
import { changeParams } from "../use-step.ts";
import { Choice } from "./choice.tsx";
import { CriteriaTable } from "./criteria-table.tsx";

const GROUPS = [1, 2, 3, 4, "global"] as const;
const STAGES = [...STAGE_TITLES.keys()];
const STAGE_PAIRS = STAGES.flatMap((before) =>
  STAGES.slice(before + 1).map((after) => `${before} and ${after}`),
);

/** Runs the experiments that the view still lacks, and hands it their readings. Returns the first failure. */
function useExperiments(missing: Report["missing"]): string | undefined {
  const { before, after, seeds, bugs } = useStore(choices);
  const results = useStore(jobStore, (state) => state.readings);
  useEffect(
    () => changeParams({ before, after, seeds, bugs, results }),
    [before, after, seeds, bugs, results],
  );
  useJobs(
    useMemo(() => missing.map(({ key, job }) => ({ key, kind: "readings", order: orderOf(job) })), [missing]),
  );
  return useStore(jobStore, ({ problems }) => missing.flatMap(({ key }) => problems[key] ?? [])[0]);
}

export function AllCriteria({ rows, jobs, missing }: Report): ReactNode {
  const [measurement, problem] = [useStore(choices), useExperiments(missing)];
  const [session, comparison] = [useSession(), useComparison()];
  const [before, after] = (["before", "after"] as const).map((side) =>
    tally(rows.map(({ kind, [side]: cell }) => ({ kind, met: cell?.met === true }))),
  ) as [Tally, Tally];
  const met = (which: keyof Tally): string =>
    `of ${after[which].total}: ${before[which].met} at stage ${measurement.before}, ${after[which].met} at stage ${measurement.after}`;
  const done = jobs - missing.length;
  return (
    <>
      <Card title="Measurement" hint="Separate runs in worker threads, while this page is open">
        <div className="control-row roadmap-controls">
          <Choice
            label="Stages to compare"
            value={`${measurement.before} and ${measurement.after}`}
            options={STAGE_PAIRS}
            onChoose={(pair) => choices.setState({ before: Number(pair.at(0)), after: Number(pair.at(-1)) })}
          />
          <Choice
            label="Seeds"
            value={measurement.seeds}
            options={[1, 2, 5, 10, 30]}
            onChoose={(seeds) => choices.setState({ seeds })}
          />
          <progress aria-label="Experiments done" value={done} max={jobs} />
          <span className="number">{`${done} of ${pluralize(jobs, "experiment")}`}</span>
          <strong role="status">{done === jobs ? `Criteria met, ${met("measured")}` : ""}</strong>
          {problem === undefined ? null : (
            <p role="alert">
              {`An experiment failed: ${problem}`} <Button onPress={retryJobs}>Try again</Button>
            </p>
          )}
          <p className="hint roadmap-note">
            {`Stage N is the platform after phase N. Unfold a criterion to switch on one of its seeded bugs and see it fail. For ${after.standIns.total} criteria only a stand-in can be measured, so they are counted apart${done === jobs ? ` (met, ${met("standIns")})` : ""}.`}
          </p>
        </div>
      </Card>
      {GROUPS.map((phase) => {
        const title = phase === "global" ? "Global metrics" : `Phase ${phase}: ${STAGE_TITLES[phase]}`;
        return (
          <Card key={phase} title={title}>
            <CriteriaTable
              label={title}
              rows={rows.filter((row) => row.phase === phase)}
              measurement={measurement}
              onCompare={(row) => void openPairedRuns(session, comparison, row, measurement.after)}
            />
          </Card>
        );
      })}
    </>
  );
}
