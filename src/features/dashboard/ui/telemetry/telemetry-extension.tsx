/**
 * The Telemetry page of the platform: rows on one time axis, which a cursor reads and a click rewinds.
 *
 * Invariant: the rows and their details come from one reading, which follows a playing run twice a second.
 */

import { memo, type ReactNode, useState } from "react";
import { SECOND_US } from "../../../../engine/base/index.ts";
import type { ExtensionProps, PageProps } from "../../../../web/page.ts";
import { AlertsPanel } from "../../../../web/pages/telemetry/alerts-panel.tsx";
import { AllMetrics } from "../../../../web/pages/telemetry/all-metrics.tsx";
import { IncidentCards } from "../../../../web/parts/incident-cards.tsx";
import { Page } from "../../../../web/parts/page.tsx";
import { PageIntro } from "../../../../web/parts/story-cards.tsx";
import { Details } from "../../../../web/picture/topic.tsx";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { runStore, useRun } from "../../../../web/state/hooks.ts";
import type { Offers } from "../../view/offers.ts";
import type { Board } from "../../view/telemetry/assigns.ts";
import { idsIn, RANGE_S } from "../../view/telemetry/params.ts";
import { FaultButtons } from "../fault-buttons.tsx";
import { covers, momentText, timeText } from "./readings.ts";
import { type ListRow, Rows } from "./rows.tsx";
import { TimeLayer } from "./time-layer.tsx";
import { Panel, type PanelName, Toolbar } from "./toolbar.tsx";
import { useBoard } from "./use-board.ts";
import "./telemetry.css";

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
  const session = useSession();
  const [readS, setReadS] = useState<number | null>(null);
  const [panel, setPanel] = useState<PanelName | null>(null);
  const cursorS = readS !== null && covers(board.span, readS) ? readS : null;
  const index = board.timeS.findLastIndex((atS) => atS <= (cursorS ?? board.nowS));
  const go = (atS: number): void => {
    setReadS(null);
    const [us, { jumpTo }] = [Math.round(atS * SECOND_US), runStore.getState()];
    if (jumpTo) jumpTo(us);
    else void session.transport({ kind: "seek", us });
  };
  const setRange = (range: string): void => setParams({ ...params, range });
  const listRow: ListRow = (id, lists) => {
    const changed = (["add", "hide", "split"] as const)
      .filter((name) => name in lists)
      .map((name) => [
        name,
        [...idsIn(params, name).filter((one) => one !== id), ...(lists[name] ? [id] : [])].join(),
      ]);
    setParams({ ...params, ...Object.fromEntries(changed) });
  };
  const range = String(params["range"] ?? RANGE_S.initial);
  const valueText =
    cursorS === null
      ? "The newest moment"
      : cursorS > board.nowS
        ? timeText(cursorS)
        : momentText(board, index);
  return (
    <div className="board">
      <PageIntro text="The cluster's metrics, second by second.">
        <RewindButton {...{ board, cursorS, go }} />
        {offers && <FaultButtons {...{ offers, act }} />}
      </PageIntro>
      <IncidentCards suggestion={offers && (offers.traffic ?? offers.crash).title} />
      <div className="board-body">
        <section className="board-rows html-figure" aria-label="Telemetry rows">
          <Toolbar {...{ board, range, panel, setRange, setPanel }} />
          <TimeLayer {...{ board, cursorS, valueText }} onRead={setReadS} onGo={go} onRange={setRange} />
          <Rows {...{ board, index, listRow }} />
        </section>
        {panel && (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
          <div className="board-side" tabIndex={0}>
            <Panel {...{ board, index, panel, listRow }} />
          </div>
        )}
      </div>
    </div>
  );
});

interface RewindProps {
  readonly board: Board;
  readonly cursorS: number | null;
  readonly go: (atS: number) => void;
}

/** Leads to the moment that is read, or else back from the past, into the incident, or to the newest mark. */
function RewindButton({ board: { nowS, latestS, happenings, span }, cursorS, go }: RewindProps): ReactNode {
  const worstUs = useRun((run) => run.incident?.impact?.worstUs);
  const notableS = worstUs
    ? worstUs / SECOND_US
    : happenings.findLast(({ label, kind }) => label && kind !== "context")?.atS;
  const atS = cursorS ?? (nowS < latestS ? latestS : (notableS ?? span[0]));
  return (
    <button
      type="button"
      className="button page-intro-link board-rewind"
      aria-disabled={atS === nowS}
      onClick={() => atS !== nowS && go(atS)}
    >
      {`${atS < nowS ? "Rewind" : "Go"} to ${timeText(atS)}`}
    </button>
  );
}
