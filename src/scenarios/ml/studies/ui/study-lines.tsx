/**
 * Parallel coordinates: one axis per hyperparameter and one for the result, with a line for each trial. Better trials are drawn
 * stronger and on top. Where their lines converge on an axis, that setting is well determined.
 *
 * A click picks the nearest line; arrow keys move through the trials by rank.
 */
import { type KeyboardEvent, type PointerEvent, useMemo } from "react";
import type { StudyPartProps } from "./study-history.tsx";
import { errorPlace, errorText, parameterText, type Told } from "./study-messages.ts";

const TITLE = "Parallel coordinates";
/** How each arrow key moves through the ranking. */
const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** Heights of a line on all axes, 0 at the bottom. */
const heightsOf = ({ places, error }: Told): readonly number[] => [...places, errorPlace(error)];

export function StudyLines({ study, ranked, picked, onPick }: StudyPartProps) {
  const axes = study.order.length + 1;
  const rank = ranked.findIndex(({ number }) => number === picked);
  const current = ranked[rank];
  const lines = useMemo(() => <Lines ranked={ranked} />, [ranked]);
  const pick = (trial: Told | undefined) => trial !== undefined && onPick(trial);
  const onKeyDown = (event: KeyboardEvent) => {
    const step = STEPS[event.key];
    const isEnd = event.key === "Home" || event.key === "End";
    if (step === undefined && !isEnd) return;
    event.preventDefault();
    const wanted = isEnd ? (event.key === "Home" ? 0 : ranked.length - 1) : rank + (step ?? 0);
    pick(ranked[Math.min(ranked.length - 1, Math.max(0, wanted))]);
  };
  const onPointerDown = (event: PointerEvent<HTMLElement>) => {
    const box = event.currentTarget.getBoundingClientRect();
    const x = (event.clientX - box.left) / box.width;
    pick(nearest(ranked, x * (axes - 1), 1 - (event.clientY - box.top) / box.height));
  };
  return (
    <figure className="card chart" aria-label={TITLE}>
      <figcaption className="control-row chart-head">
        <h3 className="chart-title">{TITLE}</h3>
        <span className="hint chart-hint">
          One line per trial. <span className="study-scale" aria-hidden="true" /> from worst to best.
        </span>
      </figcaption>
      <div className="study-lines">
        <Ends names={[...study.order.map(parameterText), "validation error"]} values={highs(study)} isTop />
        <div
          className="study-lines-container"
          role="slider"
          tabIndex={0}
          aria-label="Trials, best first"
          aria-valuemin={0}
          aria-valuemax={ranked.length}
          aria-valuenow={rank + 1}
          aria-valuetext={
            current === undefined ? "none selected" : `trial ${current.number}, ${errorText(current.error)}`
          }
          onKeyDown={onKeyDown}
          onPointerDown={onPointerDown}
        >
          <svg viewBox={`0 0 ${axes - 1} 1`} preserveAspectRatio="none" aria-hidden="true">
            {Array.from({ length: axes }, (_, axis) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: an axis is identified by its position.
              <path key={axis} className="study-grid" d={`M${axis} 0V1`} />
            ))}
            {lines}
            {current === undefined ? null : <path className="study-line-picked" d={pathOf(current)} />}
          </svg>
        </div>
        <Ends values={lows(study)} />
      </div>
    </figure>
  );
}

/** The worst first, so that the best are drawn over them. */
function Lines({ ranked }: { readonly ranked: readonly Told[] }) {
  return ranked.toReversed().map((trial, i) => {
    const merit = ranked.length < 2 ? 1 : i / (ranked.length - 1);
    const strength = `${Math.round(100 * merit ** 3)}%`;
    return (
      <path
        key={trial.number}
        d={pathOf(trial)}
        style={{ stroke: `color-mix(in oklab, var(--series-2) ${strength}, var(--study-worst))` }}
      />
    );
  });
}

function pathOf(trial: Told): string {
  return heightsOf(trial)
    .map((height, axis) => `${axis === 0 ? "M" : "L"}${axis} ${(1 - height).toFixed(4)}`)
    .join("");
}

/** The trial whose line is nearest above or below this point; `x` counts axes. */
function nearest(ranked: readonly Told[], x: number, y: number): Told | undefined {
  const axis = Math.max(0, Math.floor(x));
  const away = (trial: Told): number => {
    const heights = heightsOf(trial);
    const [left = 0, right = left] = heights.slice(axis);
    return Math.abs(left + (x - axis) * (right - left) - y);
  };
  return ranked.reduce<Told | undefined>(
    (best, trial) => (best === undefined || away(trial) < away(best) ? trial : best),
    undefined,
  );
}

const highs = ({ order, parameters }: StudyPartProps["study"]) => [
  ...order.map((name) => String(parameters[name]?.high)),
  errorText(1),
];
const lows = ({ order, parameters }: StudyPartProps["study"]) => [
  ...order.map((name) => String(parameters[name]?.low)),
  errorText(0.01),
];

interface EndsProps {
  readonly names?: readonly string[];
  readonly values: readonly string[];
  readonly isTop?: boolean;
}

/** The labels above or below the axes. */
function Ends({ names, values, isTop = false }: EndsProps) {
  return (
    <div className="study-ends" data-top={isTop} aria-hidden="true">
      {values.map((value, axis) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: an axis is identified by its position.
        <span key={axis}>
          {names === undefined ? null : <b>{names[axis]}</b>}
          {value}
        </span>
      ))}
    </div>
  );
}
