/** The rows of the Telemetry page, each with its figures at the moment that is read. */

import { type ReactNode, useState } from "react";
import { FIGURES } from "#analysis/figures/named-figures.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { Board, Row } from "#worker/assigns/board.ts";
import { saveFile } from "../../../../parts/save-file.ts";
import { AlertsPlot, HeatPlot, LinePlot, lineStyle, NodesPlot } from "../../../shared/ui/rows/plots.tsx";
import {
  covers,
  figureText,
  firingAt,
  isOverLimit,
  isWorking,
  roleAt,
  rowCsv,
  timeText,
} from "../../../shared/ui/rows/readings.ts";

export interface MomentProps {
  readonly board: Board;
  /** Of the moment that is read, in `board.timeS`. */
  readonly index: number;
}

/** Puts a row on the page's lists, or takes it off them. */
export type ListRow = (id: string, lists: Partial<Record<"add" | "hide" | "split", boolean>>) => void;

export function Rows({ board, index, listRow }: MomentProps & { readonly listRow: ListRow }): ReactNode {
  return (
    <>
      {board.rows.map((row) => (
        <figure key={row.id} className="board-row" aria-label={row.title}>
          <Caption
            title={row.title}
            hint={row.hint}
            limit={row.limit?.label}
            definition={row.figure && FIGURES[row.figure].hint}
          >
            <Figures board={board} index={index} row={row} />
            <PastMoment board={board} index={index} />
          </Caption>
          {row.fullness ? (
            <HeatPlot board={board} row={row} />
          ) : (
            <LinePlot row={row} span={board.span} timeS={board.timeS} />
          )}
          <Options row={row} listRow={listRow} timeS={board.timeS} />
        </figure>
      ))}
      {board.services === undefined ? null : <ClusterRows board={board} index={index} />}
    </>
  );
}

function ClusterRows({ board, index }: MomentProps): ReactNode {
  const up = board.nodes.filter((lane) => isWorking(roleAt(lane, board.timeS[index]))).length;
  const cutOff = board.nodes.filter((lane) => roleAt(lane, board.timeS[index]) === "cut_off").length;
  const firing = firingAt(board, index).length;
  // The nodes evaluate the rules, so without one the absence of alerts means nothing.
  const hasData = up + cutOff > 0;
  return (
    <>
      <figure className="board-row board-cluster" aria-label="Nodes">
        <Caption title="Nodes" hint="">
          <b data-trouble={up < board.nodes.length}>
            {index < 0 ? "–" : `${up} of ${board.nodes.length} ${cutOff > 0 ? "connected" : "up"}`}
          </b>
          <PastMoment board={board} index={index} />
        </Caption>
        <NodesPlot board={board} />
      </figure>
      <figure className="board-row board-alerts" aria-label="Alerts">
        <Caption title="Alerts" hint="">
          <b data-trouble={firing > 0 || !hasData}>
            {index < 0 ? "–" : hasData ? `${firing} firing` : "No data"}
          </b>
          <PastMoment board={board} index={index} />
        </Caption>
        <AlertsPlot board={board} index={index} />
      </figure>
    </>
  );
}

/** Dates a row's figures if the range ends before the present, which the cards above the rows tell. */
function PastMoment({ board: { span, nowS, timeS }, index }: MomentProps): ReactNode {
  const atS = timeS[index];
  return atS !== undefined && span[1] < nowS && <span>{`at ${timeText(atS)}`}</span>;
}

function Caption(
  props: Pick<Row, "title" | "hint"> & {
    readonly limit?: string | undefined;
    readonly definition?: string | undefined;
    readonly children: ReactNode;
  },
): ReactNode {
  return (
    <figcaption>
      <p title={props.definition}>
        <strong>{props.title}</strong> <span>{props.hint}</span>{" "}
        {props.limit && <span className="board-limit-key">{props.limit}</span>}
      </p>
      <div className="board-figures">{props.children}</div>
    </figcaption>
  );
}

function Figures({ board, index, row }: MomentProps & { readonly row: Row }): ReactNode {
  const { lines, fullness, variable } = row;
  if (fullness)
    return (
      <>
        <b>{figureText(row, index < 0 ? null : sumBy(lines, ({ values }) => values[index] ?? 0))}</b>
        <span>
          empty{" "}
          {[0, 1, 2, 3, 4].map((shade) => (
            <i key={shade} data-shade={shade} />
          ))}{" "}
          full
        </span>
        {board.rows.some((one) => one.variable?.trials.length) && (
          <span>
            <i data-trial /> trial
          </span>
        )}
      </>
    );
  const tried = variable?.trials.filter(({ span }) => covers(span, board.timeS[index])) ?? [];
  const hasNames = lines.length > 1 || row.isByNode || row.unit === "latency";
  return (
    <>
      {lines.length === 0 && "not measured"}
      {lines.map(({ name, values }, at) => (
        <span key={name} data-minor={at > 0 || lines.length > 2}>
          {hasNames && (
            <svg width="14" height="8" aria-hidden="true">
              <path
                d="M0 4h14"
                stroke={lineStyle(row, at).colour}
                strokeDasharray={lineStyle(row, at).dash}
                strokeWidth="2"
              />
            </svg>
          )}
          {hasNames && ` ${name} `}
          <b data-trouble={at === 0 && isOverLimit(row, index)}>{figureText(row, values[index])}</b>
          {tried.length > 0 && <em> trying {tried.map(({ value }) => figureText(row, value)).join(", ")}</em>}
        </span>
      ))}
    </>
  );
}

function Options({
  row,
  timeS,
  listRow,
}: Pick<Board, "timeS"> & { readonly row: Row; readonly listRow: ListRow }): ReactNode {
  const [isOpen, setIsOpen] = useState(false);
  const { id, title, isByNode } = row;
  const download = (): void => saveFile(`${id}.csv`, new Blob([rowCsv(row, timeS)], { type: "text/csv" }));
  const remove = (button: HTMLElement): void => {
    // The focus would be lost with the row.
    button.closest<HTMLElement>(".part-page")?.focus({ preventScroll: true });
    listRow(id, { add: false, hide: true, split: false });
  };
  return (
    <>
      <button
        type="button"
        className="icon-button board-more"
        aria-label={`Options of ${title}`}
        aria-expanded={isOpen}
        onClick={() => setIsOpen(!isOpen)}
      >
        ⋯
      </button>
      {isOpen && (
        <div className="board-options">
          {isByNode !== undefined && (
            <button type="button" className="button" onClick={() => listRow(id, { split: !isByNode })}>
              {isByNode ? "Show all nodes together" : "Show by node"}
            </button>
          )}
          <button type="button" className="button" onClick={download}>
            Download CSV
          </button>
          <button type="button" className="button" onClick={(event) => remove(event.currentTarget)}>
            Remove row
          </button>
        </div>
      )}
    </>
  );
}
