/** The roadmap's metrics of a diagnosis, as headline figures. */

import type { Metrics } from "../../../elixir/diagnosis/report.ts";
import { percent } from "../../../elixir/diagnosis/wording.ts";
import type { Stat } from "../../parts/stat-cards.tsx";
import { formatCount } from "../../widgets/format.ts";
import { counted } from "../../widgets/words.ts";

const share = (part: number | null): string => (part === null ? "none" : percent(part));

export function metricCards(metrics: Metrics): readonly Stat[] {
  const { supervisedProcesses: supervised, unsupervisedProcesses: unsupervised, leaks, sleeps } = metrics;
  const warning = (count: number): Stat["tone"] => (count > 0 ? "warning" : undefined);
  return [
    {
      label: "Supervision coverage",
      value: share(metrics.supervisionCoverage),
      detail: `${formatCount(supervised)} of ${counted(supervised + unsupervised, "process", "processes")}`,
      tone: warning(unsupervised),
    },
    {
      label: "Calls : casts",
      value: `${formatCount(metrics.calls)} : ${formatCount(metrics.casts)}`,
      detail: `${formatCount(metrics.callSites)} : ${formatCount(metrics.castSites)} in the source`,
    },
    {
      label: "Leaks",
      value: formatCount(leaks),
      detail: `in ${counted(metrics.testsRun, "test")}`,
      tone: warning(leaks),
    },
    { label: "Sleeps", value: formatCount(sleeps), detail: "in the tests", tone: warning(sleeps) },
    {
      label: "Code that ran",
      value: share(metrics.codeCoverage),
      detail: `${formatCount(metrics.linesRun)} of ${counted(metrics.lines, "line")}`,
    },
    {
      label: "Tests not passed",
      value: formatCount(metrics.testsNotPassed),
      detail: `of ${formatCount(metrics.testsRun)}`,
      hint: "Failed, reached something unsupported, or were cut off",
      tone: warning(metrics.testsNotPassed),
    },
  ];
}
