/** A trial's evidence as a forest plot: the change that each node or agent has measured, above the pooled result. */
import type { ReactNode } from "react";
import type { SearchData } from "#analysis/trials/search-data.ts";
import { changeText, effectText, figureText, hasMixedPast, verdictLabel } from "#analysis/trials/wording.ts";
import { lowerMedian } from "#beam/numeric/index.ts";
import type { Effect } from "#mabeam/platform/index.ts";
import { type Canvas, Picture } from "../picture.tsx";
import { Label } from "../shapes.tsx";
import type { Tone } from "../tone.ts";
import { fitted, placeText, textWidth } from "./scales.ts";
import { NO_MOTION } from "./search-layout.ts";

type Shown = SearchData["evidence"][number];

const HEAD = 19;
const FOOT = 19;
/** Lower rows have no room for their names. */
const LABELLED_ROW_MIN = 13;
const TITLES = {
  search: "Evidence for",
  vote: "Evidence for",
  probation: "Probation of",
  holdback: "Holdback of",
} as const;
const TONES: Partial<Record<NonNullable<Shown["verdict"]>, Tone>> = {
  better: "good",
  harmless: "good",
  worse: "bad",
  harmful: "bad",
  suspect: "warning",
};

function titleOf({ purpose, place }: Shown): string {
  return `${TITLES[purpose]} ${placeText(place)}`;
}

function quantityText({ quantity: { name, unit }, limit, isAdjusted }: Shown): string {
  if (isAdjusted) return `change in ${name}, adjusted by the control`;
  return typeof limit === "number" ? `${name}, limit ${figureText(limit, unit)}` : `change in ${name}`;
}

function pooledText(evidence: Shown, pooled: Effect): string {
  const { quantity, isAdjusted } = evidence;
  if (hasMixedPast(evidence)) return figureText(pooled.after, quantity.unit);
  return (isAdjusted ? changeText : effectText)(pooled, quantity.unit);
}

function resultText({ verdict, purpose }: Shown): string {
  if (verdict === null)
    return purpose === "search" ? "Tried alone, not yet by the team" : "Each agent judges alone";
  return verdict === "running" ? "Pooled so far" : `Pooled: ${verdictLabel(verdict, purpose).toLowerCase()}`;
}

function describe(evidence: Shown): string {
  const { rows, pooled, quantity } = evidence;
  const each = rows.map(
    (row) => `${row.name} ${changeText(row, quantity.unit)}${row.isRefuted ? " (refuted)" : ""}`,
  );
  const figures = pooled === null ? "" : `, ${pooledText(evidence, pooled)}`;
  return `${titleOf(evidence)}: ${quantityText(evidence)}. ${each.join(", ") || "No measurements"}. ${resultText(evidence)}${figures}.`;
}

export function ForestPlot({ evidence }: { readonly evidence: Shown }): ReactNode {
  return (
    <Picture label={titleOf(evidence)} description={describe(evidence)} isFluid {...NO_MOTION}>
      {(canvas) => <Scene {...{ evidence, canvas }} />}
    </Picture>
  );
}

/** A liar's claim or a diverged model lies far outside, and stands at the edge. */
function scaleOf({ rows, pooled }: Shown, left: number, right: number): (size: number) => number {
  const reachOf = ({ size, margin }: Effect): number => Math.abs(size) + (margin ?? 0);
  const finite = [...rows, ...(pooled ? [pooled] : [])].filter(({ size }) => Number.isFinite(size));
  const usual = lowerMedian(finite.map(reachOf));
  const reach = 3 * Math.max(usual, Math.abs(pooled?.size ?? 0)) || Infinity;
  const ends = finite.flatMap(({ size, margin }) => [size - (margin ?? 0), size + (margin ?? 0)]);
  const [least, most] = [Math.max(-reach, Math.min(0, ...ends)), Math.min(reach, Math.max(0, ...ends))];
  const pad = 0.06 * (most - least) || 1;
  const [low, high] = [least - pad, most + pad];
  return (size) => left + (right - left) * Math.max(0, Math.min(1, (size - low) / (high - low)));
}

function Scene({ evidence, canvas }: { readonly evidence: Shown; readonly canvas: Canvas }): ReactNode {
  const { rows, pooled, quantity, verdict, by } = evidence;
  const { width, height } = canvas;
  const [title, result] = [titleOf(evidence), resultText(evidence)];
  const figures = pooled === null ? "" : pooledText(evidence, pooled);
  const left = pooled === null ? 70 : Math.max(70, textWidth(result) + 12);
  const xOf = scaleOf(evidence, left, width - Math.max(72, textWidth(figures) + 12));
  const rowHeight = Math.min(22, (height - HEAD - FOOT) / Math.max(1, rows.length));
  const footY = Math.min(height - FOOT / 2, HEAD + rowHeight * Math.max(1, rows.length) + FOOT / 2 + 2);
  const isLabelled = rowHeight >= LABELLED_ROW_MIN;
  const tone = (verdict && TONES[verdict]) ?? "neutral";
  const room = width - textWidth(title) - 10;
  const hasIntervals = rows.some(({ margin }) => margin);
  const hints = [`${quantityText(evidence)}${hasIntervals ? ", 95% intervals" : ""}`, quantityText(evidence)];
  return (
    <g className="search-scene">
      <Label at={{ x: 0, y: 8 }} anchor="start" isBold>
        {title}
        <tspan className="search-hint" dx={8}>
          {hints.find((hint) => fitted(hint, room) === hint) ?? fitted(quantityText(evidence), room)}
        </tspan>
      </Label>
      {rows.length === 0 ? null : (
        <path className="search-zero" d={`M${xOf(0)} ${HEAD}V${footY + (pooled ? 7 : -7)}`} />
      )}
      {isLabelled && rows.length > 0 ? null : (
        <Label at={{ x: 0, y: (HEAD + footY - FOOT / 2) / 2 }} anchor="start" tone="neutral">
          {rows.length > 0
            ? `${rows.length} ${by}s`
            : verdict === "running"
              ? "Waiting for measurements"
              : "No measurements"}
        </Label>
      )}
      {rows.map((row, at) => {
        const { name, size, margin, isRefuted } = row;
        const [y, half] = [HEAD + (at + 0.5) * rowHeight, Math.min(3.5, rowHeight / 2.5)];
        return (
          <g key={name} className="search-point" data-tone="neutral" data-earlier={isRefuted}>
            <path d={`M${xOf(size - (margin ?? 0))} ${y}H${xOf(size + (margin ?? 0))}`} />
            <path
              className="search-solid"
              d={`M${xOf(size) - half} ${y - half}h${2 * half}v${2 * half}h${-2 * half}z`}
            />
            {isLabelled ? (
              <RowLabels
                y={y}
                width={width}
                name={by === "node" ? `node ${name}` : name}
                figures={isRefuted ? "refuted" : changeText(row, quantity.unit)}
              />
            ) : null}
          </g>
        );
      })}
      {pooled === null ? null : <Diamond {...{ pooled, xOf, tone }} y={footY} />}
      {rows.length === 0 && verdict === "running" ? null : (
        <RowLabels y={footY} name={result} {...{ width, figures, tone }} />
      )}
    </g>
  );
}

interface RowLabelsProps {
  readonly y: number;
  readonly width: number;
  readonly name: string;
  readonly figures: string;
  /** Of the pooled row, which is bold. */
  readonly tone?: Tone;
}

function RowLabels({ y, width, name, figures, tone }: RowLabelsProps): ReactNode {
  const style = { tone: tone ?? "neutral", isBold: tone !== undefined };
  return (
    <>
      <Label at={{ x: 0, y }} anchor="start" {...style}>
        {name}
      </Label>
      <Label at={{ x: width, y }} anchor="end" {...style}>
        {figures}
      </Label>
    </>
  );
}

interface DiamondProps {
  readonly pooled: Effect;
  readonly xOf: (size: number) => number;
  readonly y: number;
  readonly tone: Tone;
}

/** As wide as the pooled interval. Without one it is a small mark. */
function Diamond({ pooled: { size, margin }, xOf, y, tone }: DiamondProps): ReactNode {
  const [x, zero] = [xOf(size), xOf(0)];
  const [from, to] = [Math.min(x - 3, xOf(size - (margin ?? 0))), Math.max(x + 3, xOf(size + (margin ?? 0)))];
  // The label of the zero line stands on the side that has room.
  const isLeft = zero - (to < zero ? to : from > zero ? xOf(-Infinity) : zero) > 70;
  const isRight = (from > zero ? from : to < zero ? xOf(Infinity) : zero) - zero > 70;
  return (
    <g className="search-point" data-tone={tone}>
      <path className="search-pooled" d={`M${x} ${HEAD}V${y}`} />
      <path className="search-solid" d={`M${from} ${y}L${x} ${y - 6}L${to} ${y}L${x} ${y + 6}z`} />
      {!isLeft && !isRight ? null : (
        <Label at={{ x: zero + (isLeft ? -4 : 4), y }} anchor={isLeft ? "end" : "start"} tone="quiet">
          no change
        </Label>
      )}
    </g>
  );
}
