/** The Roadmap page: the running stage, a test bench, and the criteria evaluated on the readings that the page has collected. */

import type { Node } from "#beam/kernel/index.ts";
import { readRegistryStatus } from "#foundation/registry/switching/index.ts";
import {
  type BenchState,
  DRILL_RESULTS,
  FLAGS,
  LAST_STAGE,
  memberNodes,
  REGISTRY_BENCH,
  readCalls,
  readServerState,
  readStage,
  readTests,
  SUITES,
  TEST_RUNNER,
} from "#mabeam/platform/index.ts";
import { type LiveView, numberParam, type ViewParams } from "#worker/live-view.ts";
import {
  type Configuration,
  CRITERIA,
  type Criterion,
  describeRun,
  evaluate,
  formatResult,
  formatTarget,
  formatValue,
  jobKey,
  planJobs,
  type Results,
} from "../../index.ts";
import type { Bench, Cell, Measurement, RegistryData, Report, TestsData } from "./assigns.ts";
import { findStep, type RoadmapPageId, type StepId } from "./steps.ts";

const SEEDS_MAX = 100;

export function createRoadmapView<Id extends RoadmapPageId>(page: Id): LiveView<Id> {
  let last: { readonly params: ViewParams; readonly report: Report } | undefined;
  return {
    name: page,
    render({ world: { nodes } }, _driving, params) {
      if (last?.params !== params) last = { params, report: reportOf(params) };
      const running = readStage(nodes) ?? null;
      const bench = running && readBench(findStep(page, params), nodes);
      return { page, running, flags: FLAGS, report: last.report, bench };
    },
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
    value: formatResult(verdict.value, criterion),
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
    const { id, title, method, phase, kind, flags, details = [], experiment, shownAt } = criterion;
    return {
      ...{ id, title, method, phase, kind, flags },
      target: formatTarget(criterion)
        .replace(/^= |^>= (?=100%)/, "")
        .replace(">=", "≥")
        .replace("<=", "≤"),
      standIn: criterion.standIn ?? null,
      bugs: criterion.defects ?? [],
      withBug: withBug && { ...withBug, bug: bug as string },
      detailTitles: details.map((detail) => detail.title),
      before: cellOf(criterion, at(before), seeds, results),
      after: cellOf(criterion, at(after), seeds, results),
      shown: describeRun({ setup: experiment.setup, ...shownAt }, before),
    };
  });
  const planned = CRITERIA.flatMap((criterion) =>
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

// What the test bench of each debt reads from the open run.

function readBench(step: StepId, nodes: readonly Node[]): Bench | null {
  if (step === "registry") return { step, data: readRegistry(nodes) };
  if (step === "supervision") return { step, data: readSuites(nodes) };
  return step === "calls" ? { step, data: readCalls(nodes) } : null;
}

function readRegistry(nodes: readonly Node[]): RegistryData {
  const reports = nodes.flatMap((node) =>
    (readServerState<BenchState>(node, REGISTRY_BENCH)?.reports ?? []).map(({ atUs, summary }) => ({
      node: node.name,
      atUs,
      text: DRILL_RESULTS.find((drill) => drill.summary === summary)?.text ?? summary,
    })),
  );
  return {
    backends: memberNodes(nodes).map((node) => ({
      node: node.name,
      status: readRegistryStatus(node) ?? null,
    })),
    reports: reports.sort((a, b) => b.atUs - a.atUs),
  };
}

function readSuites(nodes: readonly Node[]): TestsData {
  const runners = nodes
    .filter(({ up, names }) => up && names.has(TEST_RUNNER))
    .map((node) => ({ node: node.name, ...readTests(node) }));
  return {
    suites: SUITES,
    nodes: runners.map(({ node }) => node),
    queue: runners.flatMap(({ node, queue }) => queue.map((suite) => ({ node, suite }))),
    results: runners
      .flatMap(({ node, results }) => results.map((result) => ({ ...result, node })))
      .sort((a, b) => b.atUs - a.atUs),
  };
}
