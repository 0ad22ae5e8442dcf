/** The trials of a search: a small plot for each variable, with its range shaded and its start marked. */

import { type ReactNode, useMemo, useRef, useState } from "react";
import type { SearchAnswer, SearchVariable } from "#analysis/experiments/search-types.ts";
import { labelVariable } from "#analysis/narration/variable-wording.ts";
import { hasOneValue } from "#mabeam/tuning/model/index.ts";
import { XyChart } from "../../../parts/charts/xy-chart.tsx";
import { useContainerSize } from "../../../parts/widgets/use-container-size.ts";
import { useRunPicker } from "../use-run-picker.ts";
import {
  type Figure,
  figureAxisTitle,
  listFigures,
  listLegend,
  type PlottedTrial,
  plotOf,
  plottedTrials,
} from "./plot-data.ts";

interface TrialPlotsProps {
  readonly answer: SearchAnswer;
  readonly onOpen: (trial: PlottedTrial) => void;
}

export function TrialPlots({ answer, onOpen }: TrialPlotsProps): ReactNode {
  const [chosen, setChosen] = useState<string>();
  const figures = listFigures(answer);
  const figure = figures.find((one) => one === chosen) ?? figures[0] ?? "bad";
  // One variable leaves room for both figures: one shows the range, and the other why the start is the best.
  const isSingle = answer.variables.length === 1;
  const shown = isSingle && figures.length > 0 ? figures : [figure];
  return (
    <section className="part-card advice-trials" aria-label="Trials">
      <header>
        {isSingle || figures.length < 2 ? (
          <h3>{(!isSingle && figureAxisTitle(answer, figure)) || "Trials"}</h3>
        ) : (
          <select aria-label="Result" value={figure} onChange={({ target }) => setChosen(target.value)}>
            {figures.map((one) => (
              <option key={one} value={one}>
                {figureAxisTitle(answer, one)}
              </option>
            ))}
          </select>
        )}
        {!isSingle && figures.length > 1 && (
          <h3 className="advice-chosen">{figureAxisTitle(answer, figure)}</h3>
        )}
        <span className="part-hint">Click a dot to open its run.</span>
        <ul className="legend advice-legend" aria-label="Legend">
          {answer.advice?.ranges.every(hasOneValue) === false && (
            <li data-mark="range">
              <i />
              range
            </li>
          )}
          {listLegend(answer).map(([mark, text]) => (
            <li key={mark} data-mark={mark}>
              <i />
              {text}
            </li>
          ))}
        </ul>
      </header>
      <div className="advice-plots">
        {answer.variables.flatMap((variable, at) =>
          shown.map((one) => (
            <TrialPlot
              key={`${variable.name} ${isSingle && one}`}
              {...{ answer, variable, at, onOpen }}
              figure={one}
            />
          )),
        )}
      </div>
    </section>
  );
}

interface TrialPlotProps extends TrialPlotsProps {
  readonly variable: SearchVariable;
  readonly at: number;
  readonly figure: Figure;
}

function TrialPlot({ answer, variable, at, figure, onOpen }: TrialPlotProps): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const size = useContainerSize(box, true);
  const name = labelVariable(variable);
  // With several variables, the card's title names the vertical axis of all plots.
  const subject = answer.variables.length === 1 ? figureAxisTitle(answer, figure) : "";
  const trials = useMemo(() => plottedTrials(answer, at), [answer, at]);
  const { selected, props } = useRunPicker(`${subject || "Trials"} by ${name}`, trials, onOpen);
  const widthPx = size?.width ?? 1;
  const data = useMemo(
    () => plotOf({ answer, at, trials, figure, widthPx, selected }),
    [answer, at, trials, figure, widthPx, selected],
  );
  const caption = trials[selected ?? -1]?.caption;
  return (
    <figure>
      {subject !== "" && <figcaption>{subject}</figcaption>}
      <div ref={box} className="chart-slider advice-plot" {...props}>
        {size !== null && (
          <XyChart data={data} height={size.height} onPick={(id) => trials[id] && onOpen(trials[id])} />
        )}
      </div>
      {caption !== undefined && <p className="floating chart-tooltip advice-caption">{caption}</p>}
    </figure>
  );
}
