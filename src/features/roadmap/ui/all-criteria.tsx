/** Every criterion as a table, with the progress of the measurement. */
import type { ReactNode } from "react";
import { useComparison } from "../../../web/compare/use-comparison.ts";
import { Card } from "../../../web/parts/page.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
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
  const met = (side: "before" | "after"): string =>
    `${rows.filter((row) => row[side]?.met).length} at stage ${measurement[side]}`;
  const done = jobs - missing.length;
  return (
    <>
      <Card title="Measurement" hint="Separate runs in worker threads, while this page is open">
        <div className="roadmap-controls">
          <Choice
            label="Seeds"
            value={measurement.seeds}
            options={[1, 2, 5, 10, 30]}
            onChoose={(seeds) => choices.setState({ seeds })}
          />
          <progress aria-label="Experiments done" value={done} max={jobs} />
          <span className="number">{`${done} of ${jobs} experiments`}</span>
          <strong role="status">
            {done === jobs ? `Criteria met, of ${rows.length}: ${met("before")}, ${met("after")}` : ""}
          </strong>
        </div>
      </Card>
      {GROUPS.map((phase) => {
        const title = phase === "global" ? "Global metrics" : `Phase ${phase}: ${STAGE_TITLES[phase]}`;
        return (
          <Card key={phase} title={title}>
            <CriteriaTable
              label={title}
              rows={rows.filter((row) => row.phase === phase)}
              stages={measurement}
              onCompare={(row) => void openPairedRuns(session, comparison, row, measurement.after)}
            />
          </Card>
        );
      })}
    </>
  );
}
