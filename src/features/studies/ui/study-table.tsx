/** The best trials as a table: what they were trained with, how well that reads, and which agent did it. */
import { useState } from "react";
import { Button } from "../../../web/widgets/button.tsx";
import { errorText, parameterText, STATE_WORDS, valueText } from "./study-messages.ts";
import type { StudyPartProps } from "./study-plot.tsx";

const SHOWN = 8;

export function StudyTable({ study, ranked, picked, onPick }: StudyPartProps) {
  const [isWhole, setIsWhole] = useState(false);
  const title = isWhole ? "All trials, best first" : "Best trials";
  return (
    <figure className="chart" aria-label="Best trials">
      <figcaption className="chart-head">
        <h3 className="chart-title">{title}</h3>
        <span className="chart-twin">
          <Button onPress={() => setIsWhole(!isWhole)}>{isWhole ? "Show best only" : "Show all"}</Button>
        </span>
      </figcaption>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard. */}
      <section className="study-table" aria-label={title} tabIndex={0}>
        <table>
          <thead>
            <tr>
              <th scope="col">Trial</th>
              <th scope="col">Validation error</th>
              {study.order.map((name) => (
                <th key={name} scope="col">
                  {parameterText(name)}
                </th>
              ))}
              <th scope="col">Agent</th>
              <th scope="col">State</th>
            </tr>
          </thead>
          <tbody>
            {ranked.slice(0, isWhole ? ranked.length : SHOWN).map((trial) => (
              <tr key={trial.number} data-picked={trial.number === picked}>
                <th scope="row">
                  <button type="button" aria-pressed={trial.number === picked} onClick={() => onPick(trial)}>
                    {trial.number}
                  </button>
                </th>
                <td>{errorText(trial.error)}</td>
                {study.order.map((name, i) => (
                  <td key={name}>{valueText(trial.values[i])}</td>
                ))}
                <td>{trial.agent}</td>
                <td>{STATE_WORDS[trial.state]}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </figure>
  );
}
