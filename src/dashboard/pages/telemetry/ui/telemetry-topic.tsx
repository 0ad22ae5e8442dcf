/** Rows of the Telemetry page as a figure. The parameter `rows` lists their ids. Without it, an embed shows the whole page. */

import type { ReactNode } from "react";
import type { Board, Row } from "#worker/assigns/board.ts";
import { pathOf } from "../../../parts/charts/light-plot.tsx";
import { TimeAxis } from "../../../parts/picture/axes.tsx";
import type { TopicInput, TopicParts } from "../../../parts/picture/contract.ts";
import { Picture } from "../../../parts/picture/picture.tsx";
import { Label } from "../../../parts/picture/shapes.tsx";
import { fitsMargin, scaleOf, shareOf } from "../../shared/ui/rows/geometry.ts";
import { figureText, isOverLimit, momentText } from "../../shared/ui/rows/readings.ts";

const ROW_HEIGHT = 92;
const AXIS_HEIGHT = 20;
const PLOT = { left: 58, right: 18, bottom: 80, height: 48 } as const;

/** A figure draws only the first line of a row, so it names that line if there are others. */
function titleOf({ title, lines }: Row): string {
  return lines.length > 1 ? `${title} (${lines[0]?.name})` : title;
}

const newestText = (row: Row): string => figureText(row, row.lines[0]?.values.at(-1));

function RowPlot(props: { readonly board: Board; readonly row: Row; readonly width: number }): ReactNode {
  const { board, row, width } = props;
  const { limit, variable, lines } = row;
  const { ticks, heightOf } = scaleOf({ ...row, lines: lines.slice(0, 1) }, []);
  const right = width - PLOT.right;
  const yOf = (value: number): number => PLOT.bottom - PLOT.height * heightOf(value);
  const points = [
    ...board.timeS.map((atS, index) => ({ atS, value: lines[0]?.values[index] ?? null })),
    ...(variable?.changes ?? []),
  ].sort((a, b) => a.atS - b.atS);
  const xOf = (atS: number): number => PLOT.left + (right - PLOT.left) * shareOf(board.span, atS);
  const path = pathOf(
    points.map(({ atS, value }) => [atS, value]),
    { xOf, yOf },
    Infinity,
    variable !== undefined,
  );
  const tone = isOverLimit(row, board.timeS.length - 1) ? "bad" : "accent";
  return (
    <>
      <Label at={{ x: 2, y: 12 }} anchor="start" size={14} isBold>
        {titleOf(row)}
      </Label>
      <Label at={{ x: right, y: 12 }} anchor="end" size={16} tone={tone} isBold>
        {newestText(row)}
      </Label>
      {ticks.map((value) => (
        <g key={value}>
          <path d={`M${PLOT.left} ${yOf(value)}H${right}`} stroke="var(--line)" />
          <Label
            {...(fitsMargin(figureText(row, value))
              ? { at: { x: PLOT.left - 6, y: yOf(value) }, anchor: "end" }
              : { at: { x: 2, y: yOf(value) - 8 }, anchor: "start" })}
            tone="quiet"
          >
            {figureText(row, value)}
          </Label>
        </g>
      ))}
      {limit?.label && <LimitLine d={`M${PLOT.left} ${yOf(limit.value)}H${right}`} />}
      <path d={path} data-tone={tone} fill="none" stroke="var(--tone)" strokeWidth={2} />
    </>
  );
}

function LimitLine({ d }: { readonly d: string }): ReactNode {
  return <path d={d} stroke="var(--text-secondary)" strokeDasharray="4 3" />;
}

export function topicOf(input: TopicInput<"telemetry">): TopicParts | null {
  const { assigns, params, act, playing, drawTimeUs } = input;
  const { board, offers } = assigns;
  const ids = new Set(String(params["rows"] ?? "").split(/ *, */));
  // A heat map has no single line.
  const rows = [...ids].flatMap((id) => board?.rows.find((row) => row.id === id && !row.fullness) ?? []);
  if (board === undefined || offers === undefined || rows.length < ids.size) return null;
  const offer = offers.traffic ?? offers.crash;
  const { title: label, action } = offer;
  const [newest, height] = [board.timeS.length - 1, rows.length * ROW_HEIGHT + AXIS_HEIGHT];
  const limits = new Set(rows.flatMap(({ limit }) => limit?.label || []));
  const [fromS, toS] = board.span;
  return {
    outcome: {
      tone: rows.some((row) => isOverLimit(row, newest)) ? "bad" : "neutral",
      text: momentText(board, newest),
    },
    action: { label, onPress: action ? () => act(action) : undefined },
    picture: (
      <Picture
        label="Telemetry"
        description={rows.map((row) => `${titleOf(row)}: ${newestText(row)}.`).join(" ")}
        legend={[...limits].map((text) => ({ text, mark: <LimitLine d="M-10 0H10" /> }))}
        wide={{ width: 720, height }}
        narrow={{ width: 350, height }}
        {...{ playing, drawTimeUs }}
      >
        {({ width }) => (
          <>
            {rows.map((row, index) => (
              <g key={row.id} transform={`translate(0 ${index * ROW_HEIGHT})`}>
                <RowPlot {...{ board, row, width }} />
              </g>
            ))}
            <TimeAxis
              left={PLOT.left}
              right={width - PLOT.right}
              y={height - AXIS_HEIGHT}
              textSize={13}
              {...{ fromS, toS }}
            />
          </>
        )}
      </Picture>
    ),
  };
}
