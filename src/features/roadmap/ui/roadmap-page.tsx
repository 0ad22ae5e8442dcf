/** The Roadmap page: the stages of the running system, and the success criteria before and after. */
import { type ReactNode, useEffect } from "react";
import { useStore } from "zustand";
import { useComparison } from "../../../web/compare/use-comparison.ts";
import type { LensProps } from "../../../web/lens.ts";
import { Card, Page } from "../../../web/parts/page.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { uiStore } from "../../../web/state/hooks.ts";
import { setParams } from "../../../web/state/ui-store.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { STAGE_TITLES } from "../phases.ts";
import { CriteriaTable } from "./criteria-table.tsx";
import { MeasureControls } from "./measure-controls.tsx";
import { measurementStore } from "./measurement-store.ts";
import { beginTour, openPairedRuns } from "./open-runs.ts";
import { FlagSwitches, Stepper } from "./stage-controls.tsx";
import "./roadmap.css";

const GROUPS = [1, 2, 3, 4, "global"] as const;

export function Lens({ assigns, act }: LensProps<"roadmap">): ReactNode {
  const { running, flags, report, tour } = assigns;
  const [session, comparison] = [useSession(), useComparison()];
  const measurement = useStore(measurementStore, (state) => state.measurement);
  useEffect(() => setParams(uiStore, "roadmap", measurement), [measurement]);
  return (
    <Page
      label="Roadmap"
      lead="Three debts, fixed in four phases: a registry that ignores its backends, unsupervised processes, and blocking calls."
    >
      <Card
        title="Running system"
        hint="A stage applies without a restart"
        action={
          <Button onPress={() => void beginTour(session, comparison, tour)}>
            Tour: From debt to production
          </Button>
        }
      >
        {running === null ? (
          <p className="roadmap-note">No node of the platform is running.</p>
        ) : (
          <>
            <Stepper running={running} flags={flags} act={act} />
            <FlagSwitches running={running} flags={flags} act={act} />
          </>
        )}
      </Card>
      <Card title="Success criteria" hint="Measured on separate runs, in worker threads">
        <MeasureControls report={report} />
      </Card>
      {GROUPS.map((phase) => {
        const title = phase === "global" ? "Global metrics" : `Phase ${phase}: ${STAGE_TITLES[phase]}`;
        return (
          <Card key={phase} title={title}>
            <CriteriaTable
              label={title}
              rows={report.rows.filter((row) => row.phase === phase)}
              stages={measurement}
              onCompare={(row) => void openPairedRuns(session, comparison, row, measurement.after)}
            />
          </Card>
        );
      })}
    </Page>
  );
}
