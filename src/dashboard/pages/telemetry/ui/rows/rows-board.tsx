/** Rows on one time axis, which a cursor reads and a click rewinds. */

import { type ComponentType, memo, type ReactNode, useState } from "react";
import { SECOND_US } from "#beam/base/index.ts";
import type { Board } from "#worker/assigns/board.ts";
import { idsIn, RANGE_S } from "#worker/views/board/params.ts";
import type { PageProps } from "../../../../page.ts";
import { PageIntro } from "../../../../parts/story-cards.tsx";
import { runStore, useRun } from "../../../../state/hooks.ts";
import { useSession } from "../../../../state/session-context.tsx";
import { covers, momentText, timeText } from "../../../shared/ui/rows/readings.ts";
import { TimeLayer } from "../../../shared/ui/rows/time-layer.tsx";
import { type ListRow, type MomentProps, Rows } from "./rows.tsx";
import { Panel, type PanelName, Toolbar } from "./toolbar.tsx";
import "../../../shared/ui/rows/rows.css";

interface RowsBoardProps extends Pick<PageProps<"telemetry">, "params" | "setParams"> {
  readonly board: Board;
  readonly intro: string;
  /** Beside the introduction, and below it. */
  readonly actions?: ReactNode;
  readonly cards?: ReactNode;
  /** What the button Details opens. */
  readonly Details?: ComponentType<MomentProps>;
}

export const RowsBoard = memo(function RowsBoard(props: RowsBoardProps): ReactNode {
  const { board, params, setParams, intro, actions, cards, Details } = props;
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
      <PageIntro text={intro}>
        <RewindButton {...{ board, cursorS, go }} />
        {actions}
      </PageIntro>
      {cards}
      <div className="board-body">
        <section className="card board-rows html-figure" aria-label="Telemetry rows">
          <Toolbar {...{ board, range, panel, setRange, setPanel }} hasDetails={Details !== undefined} />
          <TimeLayer {...{ board, cursorS, valueText }} onRead={setReadS} onGo={go} onRange={setRange} />
          <Rows {...{ board, index, listRow }} />
        </section>
        {panel && (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
          <div className="board-side" tabIndex={0}>
            <Panel {...{ board, index, panel, listRow, Details }} />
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
  const worstUs = useRun(({ incident }) => (incident?.previous ?? incident)?.impact?.worstUs);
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
