/** The best trials as a table: what they were trained with, how well that reads, and which agent did it. */

import { useState } from "react";
import { PlainTable } from "../../../../web/parts/plain-table.tsx";
import { Button } from "../../../../web/widgets/button.tsx";
import type { StudyPartProps } from "./study-history.tsx";
import { errorText, parameterText, STATE_WORDS, valueText } from "./study-messages.ts";

const SHOWN = 8;

export function StudyTable({ study, ranked, picked, onPick }: StudyPartProps) {
  const [isWhole, setIsWhole] = useState(false);
  const title = isWhole ? "All trials, best first" : "Best trials";
  return (
    <figure className="card chart" aria-label="Best trials">
      <figcaption className="control-row chart-head">
        <h3 className="chart-title">{title}</h3>
        <span className="chart-twin">
          <Button onPress={() => setIsWhole(!isWhole)}>{isWhole ? "Show best only" : "Show all"}</Button>
        </span>
      </figcaption>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard. */}
      <section className="ruled study-table" aria-label={title} tabIndex={0}>
        <PlainTable
          rows={isWhole ? ranked : ranked.slice(0, SHOWN)}
          rowId={({ number }) => number}
          rowData={({ number }) => ({ "data-picked": number === picked })}
          columns={[
            {
              title: "Trial",
              cell: (trial) => (
                <button
                  type="button"
                  className="link-button"
                  aria-pressed={trial.number === picked}
                  onClick={() => onPick(trial)}
                >
                  {trial.number}
                </button>
              ),
            },
            { title: "Validation error", cell: ({ error }) => errorText(error) },
            ...study.order.map((name, i) => ({
              title: parameterText(name),
              cell: ({ values }: (typeof ranked)[number]) => valueText(values[i]),
            })),
            { title: "Agent", cell: ({ agent }) => agent },
            { title: "State", cell: ({ state }) => STATE_WORDS[state] },
          ]}
        />
      </section>
    </figure>
  );
}
