/** The controls of the rows: their time range, and the buttons that open a panel beside them. */
import type { ComponentType, ReactNode } from "react";
import { RANGE_S } from "../../../../host/board/params.ts";
import { Card } from "../../../../web/parts/page.tsx";
import { RangeSelect } from "../../../shared/ui/rows/time-layer.tsx";
import { AddRowCard } from "./add-row-card.tsx";
import type { ListRow, MomentProps } from "./rows.tsx";

const PANELS = ["Add a row", "Details", "Help"] as const;

export type PanelName = (typeof PANELS)[number];

interface ToolbarProps extends Pick<MomentProps, "board"> {
  readonly hasDetails: boolean;
  readonly range: string;
  readonly panel: PanelName | null;
  readonly setRange: (range: string) => void;
  readonly setPanel: (panel: PanelName | null) => void;
}

export function Toolbar({ board, hasDetails, range, panel, setRange, setPanel }: ToolbarProps): ReactNode {
  return (
    <div className="board-range">
      <RangeSelect {...{ range, setRange }} span={board.span} />
      {PANELS.filter((name) => hasDetails || name !== "Details").map((name) => (
        <button
          key={name}
          type="button"
          className="button"
          aria-expanded={name === panel}
          onClick={() => setPanel(name === panel ? null : name)}
        >
          {name}
        </button>
      ))}
    </div>
  );
}

interface PanelProps extends MomentProps {
  readonly panel: PanelName;
  readonly listRow: ListRow;
  readonly Details: ComponentType<MomentProps> | undefined;
}

export function Panel({ panel, listRow, Details, ...moment }: PanelProps): ReactNode {
  if (panel === "Add a row") return <AddRowCard offers={moment.board.offers} listRow={listRow} />;
  if (panel === "Details") return Details && <Details {...moment} />;
  return (
    <Card title="How to read the rows">
      <p>Point, tap or use the arrow keys to read a moment. Click or press Enter to rewind to it.</p>
      <p>{`Drag, or press + and −, to zoom in as far as ${RANGE_S.min} s.`}</p>
      <p>{`A point counts the second before it. ${moment.board.services === undefined ? "A measurement stays until its next event." : "An alert judges several seconds, so it starts and ends late."}`}</p>
    </Card>
  );
}
