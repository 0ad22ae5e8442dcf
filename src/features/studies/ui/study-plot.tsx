/** A plot of errors: the share of digits read wrongly upwards, on a logarithmic scale, and a dot for each trial that can be picked. */
import type { ReactNode } from "react";
import type { StudyRow, TrialRow } from "../view/study-assigns.ts";
import { ERROR_TICKS, errorPlace, errorText, type Told } from "./study-words.ts";
import "./study-plot.css";

export interface StudyPartProps {
  readonly study: StudyRow;
  /** Trials with a result, the best first. */
  readonly ranked: readonly Told[];
  readonly picked: number | null;
  readonly onPick: (trial: TrialRow) => void;
}

interface PlotProps extends Pick<StudyPartProps, "ranked" | "picked" | "onPick"> {
  readonly title: string;
  readonly hint: string;
  /** Width of the picture, in the unit of `xOf` and of what is drawn. */
  readonly width: number;
  readonly xOf: (trial: Told) => number;
  /** What stands at both ends of the axis. */
  readonly ends: readonly [string, string];
  /** Paths whose heights are `1 - errorPlace(error)`. */
  readonly children: ReactNode;
}

export function StudyPlot({ title, hint, width, xOf, ends, ranked, picked, onPick, children }: PlotProps) {
  return (
    <figure className="chart" aria-label={title}>
      <figcaption className="chart-head">
        <h3 className="chart-title">{title}</h3>
        <span className="chart-hint">{hint}</span>
      </figcaption>
      <div className="study-plot">
        {ERROR_TICKS.map((tick) => (
          <span key={tick} className="study-tick" style={{ bottom: `${100 * errorPlace(tick)}%` }}>
            {errorText(tick)}
          </span>
        ))}
        <div className="study-room">
          <svg viewBox={`0 0 ${width} 1`} preserveAspectRatio="none" aria-hidden="true">
            {ERROR_TICKS.map((tick) => (
              <path key={tick} className="study-grid" d={`M0 ${1 - errorPlace(tick)}H${width}`} />
            ))}
            {children}
          </svg>
          {ranked.map((trial) => (
            <button
              key={trial.number}
              type="button"
              // The table below has the same trials for the keyboard.
              tabIndex={-1}
              aria-label={`Trial ${trial.number}`}
              className="study-dot"
              data-state={trial.state}
              data-picked={trial.number === picked}
              style={{
                left: `${(100 * xOf(trial)) / width}%`,
                bottom: `${100 * errorPlace(trial.error)}%`,
              }}
              onClick={() => onPick(trial)}
            />
          ))}
        </div>
      </div>
      <p className="study-axis" aria-hidden="true">
        {ends.map((end) => (
          <span key={end}>{end}</span>
        ))}
      </p>
    </figure>
  );
}
