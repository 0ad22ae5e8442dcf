/**
 * The Telemetry page of the platform: rows on one time axis, which a cursor reads and a click rewinds.
 *
 * Invariant: the sentence, the rows and the cards come from one reading, which follows a playing run twice a second.
 */

import { memo, type ReactNode, useState } from "react";
import { actionTarget } from "../../../../analysis/incident/incident.ts";
import { SECOND_US } from "../../../../engine/base/index.ts";
import type { ExtensionProps, PageProps } from "../../../../web/page.ts";
import { AlertsPanel } from "../../../../web/pages/telemetry/alerts-panel.tsx";
import { AllMetrics } from "../../../../web/pages/telemetry/all-metrics.tsx";
import { Page } from "../../../../web/parts/page.tsx";
import { Details, type TopicAction, TopicBar } from "../../../../web/picture/topic.tsx";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { runStore } from "../../../../web/state/hooks.ts";
import type { Board } from "../../view/telemetry/assigns.ts";
import { idsIn, RANGE_S } from "../../view/telemetry/params.ts";
import { covers, incidentMomentS, inputBehind, outcomeAt, timeText } from "./readings.ts";
import { type ListRow, Rows } from "./rows.tsx";
import { AddRowCard, HappeningsCard, NodesCard, ServicesCard } from "./side-cards.tsx";
import { TimeLayer } from "./time-layer.tsx";
import { useBoard } from "./use-board.ts";
import "./telemetry.css";

const RANGES: ReadonlyMap<string, string> = new Map([
  ["10", "Last 10 s"],
  ["30", "Last 30 s"],
  ["60", "Last minute"],
  ["300", "Last 5 minutes"],
  ["all", "Whole run"],
]);

export function Extension({ Base, ...props }: ExtensionProps<"telemetry">): ReactNode {
  const { assigns, params, setParams, select, act } = props;
  const board = useBoard(assigns.board, params);
  if (board === undefined) return <Base {...props} />;
  return (
    <Page label="Telemetry">
      <TelemetryBoard {...{ board, params, setParams, select }} />
      <AllMetrics subsystems={assigns.subsystems} cards={assigns.cards} />
      {assigns.alerts && (
        <Details title="Alert thresholds">
          <AlertsPanel alerts={assigns.alerts} {...{ select, act }} />
        </Details>
      )}
    </Page>
  );
}

type BoardProps = Pick<PageProps<"telemetry">, "params" | "setParams" | "select"> & { readonly board: Board };

const TelemetryBoard = memo(function TelemetryBoard({
  board,
  params,
  setParams,
  select,
}: BoardProps): ReactNode {
  const session = useSession();
  const [readS, setReadS] = useState<number | null>(null);
  const cursorS = readS !== null && covers(board.span, readS) ? readS : null;
  const index = board.timeS.findLastIndex((atS) => atS <= (cursorS ?? board.nowS));
  const outcome = outcomeAt(board, index, cursorS !== null);
  const input = inputBehind(board, index, cursorS !== null);
  const why = input !== undefined && (
    <button type="button" className="button" onClick={() => select(actionTarget(input))}>
      Why?
    </button>
  );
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
    cursorS === null ? "The newest moment" : cursorS > board.nowS ? timeText(cursorS) : outcome.text;
  return (
    <div className="board">
      <TopicBar controls={why} incident={null} outcome={outcome} action={actionOf(board, cursorS, go)} />
      <section className="board-rows html-figure" aria-label="Telemetry rows">
        <div className="board-range">
          <select aria-label="Time range" value={range} onChange={(event) => setRange(event.target.value)}>
            {!RANGES.has(range) && <option value={range}>{board.span.join(" to ")} s</option>}
            {[...RANGES].map(([value, label]) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </select>
        </div>
        <TimeLayer {...{ board, cursorS, valueText }} onRead={setReadS} onGo={go} onRange={setRange} />
        <Rows {...{ board, index, listRow }} />
      </section>
      <p id="board-help" className="part-hint">
        Point, tap or use the arrow keys to read a moment. Click or press Enter to rewind to it. Drag or press
        + and − to zoom, down to {RANGE_S.min} s. A point counts the second before it, with answers to earlier
        requests. Alerts judge several seconds, so they start and end late, and each side of a partition
        raises its own. The leader is the one that can commit.
      </p>
      <div className="board-side">
        <NodesCard {...{ board, index }} />
        <HappeningsCard {...{ board, index }} />
        <ServicesCard {...{ board, index }} />
        <AddRowCard offers={board.offers} listRow={listRow} />
      </div>
    </div>
  );
});

/** Leads to the moment that is read, or else back from the past, into the incident, or to the newest mark. */
function actionOf(board: Board, cursorS: number | null, go: (atS: number) => void): TopicAction {
  const { nowS, latestS, happenings } = board;
  const notableS =
    incidentMomentS(board) ?? happenings.findLast(({ label, kind }) => label && kind !== "context")?.atS;
  const atS = cursorS ?? (nowS < latestS ? latestS : (notableS ?? board.span[0]));
  return {
    label: `${atS < nowS ? "Rewind" : "Go"} to ${timeText(atS)}`,
    onPress: atS === nowS ? undefined : () => go(atS),
    leavesClock: true,
  };
}
