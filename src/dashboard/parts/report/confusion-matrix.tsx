/** The confusion matrix as a heat map. Names and counts are drawn where they fit; every cell has a tooltip. */
import type { ReactNode } from "react";
import { type ModelReport, mistakesOf, shortened } from "#ml/scoring/index.ts";
import type { Canvas } from "../picture/picture.tsx";
import { Label } from "../picture/shapes.tsx";
import { StillPicture } from "./still-picture.tsx";

const LETTER_PX = 7;
const TITLE_PX = 18;
const NAME_LETTERS_MAX = 12;
const CELL_PX_MAX = 110;
const MISTAKES_NAMED = 3;

export function ConfusionMatrix({ report }: { readonly report: ModelReport }): ReactNode {
  const mistakes = mistakesOf(report)
    .slice(0, MISTAKES_NAMED)
    .map(({ actual, predicted, rows }) => `${shortened(actual)} as ${shortened(predicted)} (${rows})`);
  const hits = report.confusion.reduce((sum, counts, k) => sum + (counts[k] ?? 0), 0);
  return (
    <>
      <StillPicture label="Heat map" description={`${hits} of ${report.rows} rows are predicted correctly.`}>
        {(canvas) => <Matrix {...{ report, canvas }} />}
      </StillPicture>
      {mistakes.length === 0 ? null : (
        <p className="report-detail">Most often misread: {mistakes.join(", ")}.</p>
      )}
    </>
  );
}

function Matrix({ report, canvas }: { readonly report: ModelReport; readonly canvas: Canvas }): ReactNode {
  const { classes, confusion } = report;
  const letters = Math.min(NAME_LETTERS_MAX, Math.max(...classes.map(({ name }) => name.length)));
  const namePx = letters * LETTER_PX + 6;
  const cellUnder = (namesHigh: number): number =>
    Math.min(
      CELL_PX_MAX,
      Math.min(canvas.width - TITLE_PX - namePx, canvas.height - TITLE_PX - namesHigh) / classes.length,
    );
  const isUpright = cellUnder(TITLE_PX) >= namePx - 6;
  const cell = cellUnder(isUpright ? TITLE_PX : namePx);
  const side = cell * classes.length;
  const [left, top] = [
    (canvas.width + TITLE_PX + namePx - side) / 2,
    TITLE_PX + (isUpright ? TITLE_PX : namePx),
  ];
  const nameEvery = Math.ceil(10 / cell);
  const size = Math.max(10, Math.min(12, cell));
  return (
    <g transform={`translate(${left} ${top})`}>
      <Label at={{ x: side / 2, y: 8 - top }} size={12} tone="quiet">
        predicted
      </Label>
      <g transform="rotate(-90)">
        <Label at={{ x: -side / 2, y: -namePx - 10 }} size={12} tone="quiet">
          actual
        </Label>
      </g>
      <rect className="report-frame" width={side} height={side} />
      {classes.map(({ name, rows }, a) => {
        const [middle, text] = [(a + 0.5) * cell, shortened(name, NAME_LETTERS_MAX)];
        return (
          <g key={name}>
            {a % nameEvery === 0 ? (
              <>
                <Label at={{ x: -4, y: middle }} anchor="end" size={size}>
                  {text}
                </Label>
                <g transform={`translate(${middle} ${isUpright ? -9 : -4}) rotate(${isUpright ? 0 : -90})`}>
                  <Label at={{ x: 0, y: 0 }} anchor={isUpright ? "middle" : "start"} size={size}>
                    {text}
                  </Label>
                </g>
              </>
            ) : null}
            {classes.map(({ name: predicted }, p) => {
              const count = confusion[a]?.[p] ?? 0;
              if (count === 0) return null;
              const title = `${name} predicted as ${predicted}: ${count} of ${rows}`;
              return <Cell key={predicted} {...{ a, p, cell, count, title }} share={count / rows} />;
            })}
          </g>
        );
      })}
    </g>
  );
}

interface CellProps {
  /** The indices of the actual and the predicted class. */
  readonly a: number;
  readonly p: number;
  readonly cell: number;
  readonly count: number;
  readonly share: number;
  readonly title: string;
}

function Cell({ a, p, cell, count, share, title }: CellProps): ReactNode {
  const hasRoom = cell >= Math.max(16, `${count}`.length * LETTER_PX + 2);
  // The root keeps rare mistakes visible. Under a number the fill stays pale enough to read it.
  const opacity = (hasRoom ? 0.55 : 1) * Math.max(0.12, Math.sqrt(share));
  return (
    <g data-tone={a === p ? "accent" : "warning"} transform={`translate(${p * cell} ${a * cell})`}>
      <title>{title}</title>
      <rect className="report-cell" width={cell} height={cell} fillOpacity={opacity} />
      {hasRoom ? (
        <Label at={{ x: cell / 2, y: cell / 2 }} size={cell > 60 ? 14 : 11}>
          {count}
        </Label>
      ) : null}
    </g>
  );
}
