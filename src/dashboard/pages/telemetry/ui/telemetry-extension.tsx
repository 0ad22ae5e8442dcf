/**
 * The Telemetry page of the platform: rows on one time axis, which a cursor reads and a click rewinds.
 *
 * Invariant: the rows and their details come from one reading, which follows a playing run twice a second.
 */

import { memo, type ReactNode } from "react";
import type { Board } from "#worker/assigns/board.ts";
import type { ExtensionProps, PageProps } from "../../../page.ts";
import { IncidentCards } from "../../../parts/incident-cards.tsx";
import { Page } from "../../../parts/page.tsx";
import { Details } from "../../../parts/picture/topic.tsx";
import { FaultButtons } from "../../shared/ui/fault-buttons.tsx";
import type { Offers } from "../../shared/view/offers.ts";
import { AlertsPanel } from "./alerts-panel.tsx";
import { AllMetrics } from "./all-metrics.tsx";
import { RowsBoard } from "./rows/rows-board.tsx";
import { useBoard } from "./rows/use-board.ts";
import { DetailCards } from "./side-cards.tsx";

export function Extension({ Base, ...props }: ExtensionProps<"telemetry">): ReactNode {
  const { assigns, params, setParams, select, act } = props;
  const board = useBoard(assigns.board, params);
  if (board === undefined) return <Base {...props} />;
  return (
    <Page label="Telemetry">
      <TelemetryBoard {...{ board, params, setParams, act }} offers={assigns.offers} />
      <AllMetrics subsystems={assigns.subsystems} cards={assigns.cards} />
      {assigns.alerts && (
        <Details title="Alert thresholds">
          <AlertsPanel alerts={assigns.alerts} {...{ select, act }} />
        </Details>
      )}
    </Page>
  );
}

interface BoardProps extends Pick<PageProps<"telemetry">, "params" | "setParams" | "act"> {
  readonly board: Board;
  readonly offers: Offers | undefined;
}

const TelemetryBoard = memo(function TelemetryBoard({
  board,
  offers,
  params,
  setParams,
  act,
}: BoardProps): ReactNode {
  return (
    <RowsBoard
      {...{ board, params, setParams }}
      intro="The cluster's metrics, second by second."
      actions={offers && <FaultButtons {...{ offers, act }} />}
      cards={<IncidentCards suggestion={offers && (offers.own ?? offers.traffic ?? offers.crash).title} />}
      Details={DetailCards}
    />
  );
});
