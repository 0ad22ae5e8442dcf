/** The roadmap's metrics of a diagnosis, as headline figures. */

import type { Metrics } from "../../../elixir/diagnosis/report.ts";
import { percentText } from "../../../engine/base/index.ts";
import type { Stat } from "../../../web/parts/stat-cards.tsx";
import { formatCount } from "../../../web/widgets/format.ts";
import { counted } from "../../../web/widgets/words.ts";

const share = (part: number | null): string => (part === null ? "none" : percentText(part));

export function metricCards(metrics: Metrics, awaitsTests: boolean): readonly Stat[] {
  const { supervisedProcesses: supervised, unsupervisedProcesses: unsupervised, leaks, sleeps } = metrics;
  const warning = (count: number): Stat["tone"] => (count > 0 ? "warning" : undefined);
  const ofTests = (stat: Stat): Stat =>
    awaitsTests ? { label: stat.label, value: "–", detail: "after the tests" } : stat;
  return [
    {
      label: "Supervision coverage",
      value: share(metrics.supervisionCoverage),
      detail: `${formatCount(supervised)} of ${counted(supervised + unsupervised, "process", "processes")}`,
      tone: warning(unsupervised),
    },
    {
      label: "GenServer calls",
      value: formatCount(metrics.calls),
      detail: `against ${counted(metrics.casts, "cast")}`,
      hint: `The source has ${counted(metrics.callSites, "call")} and ${counted(metrics.castSites, "cast")}`,
    },
    ofTests({
      label: "Leaks",
      value: formatCount(leaks),
      detail: `in ${counted(metrics.testsRun, "test")}`,
      tone: warning(leaks),
    }),
    ofTests({ label: "Sleeps", value: formatCount(sleeps), detail: "in the tests", tone: warning(sleeps) }),
    {
      label: "Code that ran",
      value: share(metrics.codeCoverage),
      detail: `${formatCount(metrics.linesRun)} of ${counted(metrics.lines, "line")}`,
    },
    ofTests({
      label: "Tests passed",
      value: formatCount(metrics.testsRun - metrics.testsNotPassed),
      detail: `of ${formatCount(metrics.testsRun)}`,
      hint: "The others failed, reached something unsupported, or were cut off",
      tone: warning(metrics.testsNotPassed),
    }),
  ];
}
