/** Hyperparameter importances as a bar chart, the most important first. */

import { BarChart } from "../../../../web/parts/bar-chart.tsx";
import type { StudyRow } from "../view/study-assigns.ts";
import { parameterText } from "./study-messages.ts";

export function StudyImportances({ study }: { readonly study: StudyRow }) {
  const bars = study.order
    .map((name) => {
      const share = study.parameters[name]?.importance ?? null;
      return { label: parameterText(name), value: share === null ? null : Math.round(100 * share) };
    })
    .sort((a, b) => (b.value ?? 0) - (a.value ?? 0));
  return (
    <BarChart
      title="Hyperparameter importance"
      hint="How much a hyperparameter's values in the best 20% of trials differ from those in all trials."
      category="hyperparameter"
      unit="%"
      bars={bars}
    />
  );
}
