/** The controls of the rows: their time range, and the buttons that open a panel beside them. */
import type { ReactNode } from "react";
import { Card } from "../../../../web/parts/page.tsx";
import { RANGE_S } from "../../view/telemetry/params.ts";
import type { ListRow, MomentProps } from "./rows.tsx";
import { AddRowCard, HappeningsCard, NodesCard, ServicesCard } from "./side-cards.tsx";

const RANGES: ReadonlyMap<string, string> = new Map([
  ["10", "Last 10 s"],
  ["30", "Last 30 s"],
  ["60", "Last minute"],
  ["300", "Last 5 minutes"],
  ["all", "Whole run"],
]);

const PANELS = ["Add a row", "Details", "Help"] as const;

export type PanelName = (typeof PANELS)[number];

interface ToolbarProps extends Pick<MomentProps, "board"> {
  readonly range: string;
  readonly panel: PanelName | null;
  readonly setRange: (range: string) => void;
  readonly setPanel: (panel: PanelName | null) => void;
}

export function Toolbar({ board, range, panel, setRange, setPanel }: ToolbarProps): ReactNode {
  return (
    <div className="board-range">
      <select aria-label="Time range" value={range} onChange={(event) => setRange(event.target.value)}>
        {!RANGES.has(range) && <option value={range}>{`${board.span.join(" to ")} s`}</option>}
        {[...RANGES].map(([value, label]) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
      {PANELS.map((name) => (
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

export function Panel({
  panel,
  listRow,
  ...moment
}: MomentProps & { readonly panel: PanelName; readonly listRow: ListRow }): ReactNode {
  if (panel === "Add a row") return <AddRowCard offers={moment.board.offers} listRow={listRow} />;
  if (panel === "Details")
    return (
      <>
        <NodesCard {...moment} />
        <HappeningsCard {...moment} />
        <ServicesCard {...moment} />
      </>
    );
  return (
    <Card title="How to read the rows">
      <p>Point, tap or use the arrow keys to read a moment. Click or press Enter to rewind to it.</p>
      <p>{`Drag, or press + and −, to zoom in as far as ${RANGE_S.min} s.`}</p>
      <p>A point counts the second before it. An alert judges several seconds, so it starts and ends late.</p>
    </Card>
  );
}
