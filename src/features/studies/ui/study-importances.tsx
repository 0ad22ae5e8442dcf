/** Which settings decide: a bar for each parameter, and a sentence about how that is known. */

import { formatNumber } from "../../../web/widgets/format.ts";
import type { StudyRow } from "../view/study-assigns.ts";
import { parameterText } from "./study-messages.ts";

const TITLE = "Hyperparameter importance";

export function StudyImportances({ study }: { readonly study: StudyRow }) {
  const bars = study.order
    .map((name) => ({ name, share: study.parameters[name]?.importance ?? null }))
    .sort((a, b) => (b.share ?? 0) - (a.share ?? 0));
  return (
    <figure className="chart" aria-label={TITLE}>
      <figcaption className="chart-head">
        <h3 className="chart-title">{TITLE}</h3>
        <span className="chart-hint">
          How much a hyperparameter's values in the best 20% of trials differ from those in all trials.
        </span>
      </figcaption>
      <dl className="study-bars">
        {bars.map(({ name, share }) => (
          <div key={name}>
            <dt>{parameterText(name)}</dt>
            <dd>
              <span className="study-bar" style={{ width: `${100 * (share ?? 0)}%` }} />
              {share === null ? formatNumber(null) : `${Math.round(100 * share)}\u00a0%`}
            </dd>
          </div>
        ))}
      </dl>
    </figure>
  );
}
