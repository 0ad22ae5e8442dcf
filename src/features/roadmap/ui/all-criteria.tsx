/** Every criterion as a table, with the progress of the measurement. */
import type { ReactNode } from "react";
import { pluralize } from "../../../engine/base/index.ts";
import { useComparison } from "../../../web/compare/use-comparison.ts";
import { Card } from "../../../web/parts/page.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { type Tally, tally } from "../measure/tally.ts";
import { STAGE_TITLES } from "../phases.ts";
import type { Measurement, Report } from "../view/assigns.ts";
import { Choice } from "./choice.tsx";
import { choices } from "./choices.ts";
import { CriteriaTable } from "./criteria-table.tsx";
import { openPairedRuns } from "./open-runs.ts";

interface Props {
  readonly report: Report;
  readonly measurement: Omit<Measurement, "results">;
}

const GROUPS = [1, 2, 3, 4, "global"] as const;

export function AllCriteria({ report: { rows, jobs, missing }, measurement }: Props): ReactNode {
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
            label="Seeds"
            value={measurement.seeds}
            options={[1, 2, 5, 10, 30]}
            onChoose={(seeds) => choices.setState({ seeds })}
          />
          <progress aria-label="Experiments done" value={done} max={jobs} />
          <span className="number">{`${done} of ${pluralize(jobs, "experiment")}`}</span>
          <strong role="status">{done === jobs ? `Criteria met, ${met("measured")}` : ""}</strong>
          <p className="hint roadmap-note">
            {`Unfold a criterion to switch on one of its seeded bugs and see it fail. For ${after.standIns.total} criteria only a stand-in can be measured, so they are counted apart${done === jobs ? ` (met, ${met("standIns")})` : ""}.`}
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
