/** The Roadmap page: the running stage, and the criteria evaluated on the readings that the page has collected. */

import { SECOND_US } from "../../../engine/base/index.ts";
import { scriptOf } from "../../../engine/world/fault-script.ts";
import { type LiveView, numberParam, type ViewParams } from "../../../host/live-view.ts";
import { FLAGS, LAST_STAGE, readStage } from "../../../platform/cluster/index.ts";
import { platform } from "../../dashboard/index.ts";
import { CRITERIA } from "../criteria/all.ts";
import type { Configuration, Criterion, ShownAt } from "../criteria/criterion.ts";
import { HEADLINES } from "../criteria/headlines.ts";
import { evaluate, jobKey, planJobs, type Results } from "../measure/evaluate.ts";
import { formatTarget, formatValue } from "../measure/format.ts";
import { withRoadmapParameters } from "../measure/parameters.ts";
import type { Cell, Measurement, Report, ShownRun } from "./assigns.ts";

const SEEDS_MAX = 100;

export function createRoadmapView(): LiveView<"roadmap"> {
  let last: { readonly params: ViewParams; readonly report: Report } | undefined;
  return {
    name: "roadmap",
    render({ world }, _driving, params) {
      if (last?.params !== params) last = { params, report: reportOf(params) };
      return { running: readStage(world.nodes) ?? null, flags: FLAGS, report: last.report };
    },
  };
}

function shownRun({ setup, seconds, page }: Required<ShownAt>, stage: number): ShownRun {
  const { scenario = platform } = setup;
  return {
    scenario: scenario.id,
    parameters: withRoadmapParameters(scenario, { ...setup.parameters, stage }),
    inputs: setup.plan === "" ? [] : scriptOf(setup.plan, scenario.actions),
    atUs: Math.round(seconds * SECOND_US),
    page,
  };
}

function cellOf(
  criterion: Criterion,
  configuration: Configuration,
  seeds: number,
  results: Results,
): Cell | null {
  const verdict = evaluate(criterion, configuration, seeds, results);
  if (verdict === undefined) return null;
  const details = (criterion.details ?? []).map(({ unit }, at) =>
    formatValue(verdict.details[at] ?? null, unit),
  );
  return {
    value: formatValue(verdict.value, criterion.unit),
    number: verdict.value,
    met: verdict.met,
    details,
  };
}

function reportOf(params: ViewParams): Report {
  const whole = (name: string, min: number, max: number, fallback: number): number =>
    Math.min(max, Math.max(min, Math.round(numberParam(params, name, fallback))));
  const [before, after] = [whole("before", 0, LAST_STAGE, 0), whole("after", 0, LAST_STAGE, LAST_STAGE)];
  const seeds = whole("seeds", 1, SEEDS_MAX, 1);
  const results = new Map(Object.entries((params["results"] ?? {}) as Measurement["results"]));
  const at = (stage: number, ...defects: string[]): Configuration => ({ stage, flags: {}, defects });
  const chosen = (params["bugs"] ?? {}) as Measurement["bugs"];
  const bugOf = ({ id, defects }: Criterion): string | undefined =>
    defects?.find((name) => name === chosen[id]);
  const rows = CRITERIA.map((criterion) => {
    const bug = bugOf(criterion);
    const withBug = bug === undefined ? null : cellOf(criterion, at(after, bug), seeds, results);
    const { id, title, method, phase, kind, unit, flags, details = [], experiment, shownAt } = criterion;
    return {
      ...{ id, title, method, phase, kind, unit, flags },
      headline: HEADLINES[id] ?? null,
      limit: criterion.target,
      target: formatTarget(criterion),
      standIn: criterion.standIn ?? null,
      bugs: criterion.defects ?? [],
      withBug: withBug && { ...withBug, bug: bug as string },
      detailTitles: details.map((detail) => detail.title),
      before: cellOf(criterion, at(before), seeds, results),
      after: cellOf(criterion, at(after), seeds, results),
      shown: shownRun({ setup: experiment.setup, ...shownAt }, before),
    };
  });
  const planned = [...CRITERIA.filter(({ id }) => id in HEADLINES), ...CRITERIA].flatMap((criterion) =>
    [before, after].flatMap((stage) => planJobs([criterion], at(stage), seeds)),
  );
  const withBugs = CRITERIA.flatMap((criterion) => {
    const bug = bugOf(criterion);
    return bug === undefined ? [] : planJobs([criterion], at(after, bug), seeds);
  });
  const jobs = new Map([...withBugs, ...planned].map((job) => [jobKey(job), job]));
  const missing = [...jobs].filter(([key]) => !results.has(key)).map(([key, job]) => ({ key, job }));
  return { rows, jobs: jobs.size, missing };
}
