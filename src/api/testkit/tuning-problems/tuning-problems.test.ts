// @module-tag slow
/** The generator of tuning problems and its score. How well the agents solve the problems is not tested here. */

import { describe, expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import {
  EMPTY_HISTOGRAM,
  meanOfHistogram,
  quantileOfHistogram,
  subtractHistogram,
} from "#beam/numeric/index.ts";
import { mergeMetrics, readMetrics } from "#foundation/telemetry/index.ts";
import { CALM_FROM_S, FAULT_KINDS, LOAD_KINDS, levelAt, NODES } from "./conditions.ts";
import { GOAL_METRIC, SERVICE_LEVEL } from "./feature.ts";
import { describeProblem, generateProblem, type Problem } from "./generate.ts";
import { steadyState } from "./model.ts";
import { openProblem, outcomesIn } from "./run-problem.ts";
import { missedObjectives, scoreValues } from "./score.ts";
import { SHAPES } from "./shapes.ts";

const PROBLEMS = Array.from({ length: 100 }, (_, at) => generateProblem(at + 1));

function firstWith(detailOrKind: string, isFit: (problem: Problem) => boolean = () => true): Problem {
  const found = PROBLEMS.find(
    (problem) =>
      problem.shapes.some(({ kind, detail }) => [kind, detail].includes(detailOrKind)) && isFit(problem),
  );
  if (found === undefined) throw new Error(`no problem has ${detailOrKind}`);
  return found;
}

describe("the generator", () => {
  it("gives the same problem for the same seed, and another for each other seed", () => {
    expect(JSON.stringify(generateProblem(7))).toBe(JSON.stringify(PROBLEMS[6]));
    expect(new Set(PROBLEMS.map(describeProblem)).size).toBe(PROBLEMS.length);
  });

  it("has all shapes, loads, faults and goals in 100 seeds", () => {
    const kinds = PROBLEMS.flatMap(({ shapes }) => shapes.map(({ kind }) => kind));
    expect(new Set(kinds)).toEqual(new Set(Object.keys(SHAPES)));
    expect(new Set(PROBLEMS.map(({ load }) => load.kind))).toEqual(new Set(LOAD_KINDS));
    expect(new Set(PROBLEMS.map(({ fault }) => fault.kind))).toEqual(new Set(FAULT_KINDS));
    expect(new Set(PROBLEMS.map(({ goal }) => goal)).size).toBe(7);
  });

  it("ends each problem under a constant load, with best values that pass", () => {
    for (const problem of PROBLEMS) {
      expect(levelAt(problem.load, CALM_FROM_S)).toBe(problem.finalLoad);
      expect(scoreValues(problem, problem.best)).toMatchObject({ hasGain: true, isWorse: false });
    }
  });
});

describe("the score", () => {
  it("fails most problems if nothing is tuned", () => {
    expect(PROBLEMS.filter((problem) => scoreValues(problem, problem.initial).hasGain).length).toBeLessThan(
      50,
    );
  });

  it("takes a step over a cliff as worse", () => {
    const problem = firstWith("cliff", ({ shapes }) => shapes.length === 1);
    const [{ min, max }] = problem.settings.filter((setting) => "min" in setting);
    const fromBest = { ...problem, initial: problem.best };
    expect([min, max].map((x) => scoreValues(fromBest, { x }).isWorse)).toContain(true);
  });

  it("gives nothing for latency that failures have bought", () => {
    const problem = firstWith("deadline", ({ shapes }) => shapes.length === 1);
    const { gain, possibleGain, hasGain } = scoreValues(problem, { x: problem.baseMs });
    expect([gain > possibleGain, hasGain]).toEqual([true, false]);
  });

  it("takes an objective as missed by the recorded outcomes, or by the summary", () => {
    const problem = { ...PROBLEMS[0], serviceLevel: { target: 0.99, withinMs: Infinity } };
    const missedWith = (good: number, bad: number, unmetInSummary: readonly string[] = []) =>
      missedObjectives(problem, { lastOutcomes: { good, bad }, unmetInSummary });
    expect(missedWith(988, 12)).toEqual([]);
    expect(missedWith(982, 18)).toEqual([SERVICE_LEVEL]);
    expect(missedWith(0, 0)).toEqual([SERVICE_LEVEL]);
    expect(missedWith(1_000, 0, ["accuracy"])).toEqual(["accuracy"]);
  });
});

describe("a simulated service at fixed values", () => {
  const [FROM_S, UNTIL_S, LOAD] = [3, 7, 2];
  const isSmooth = ({ noise, shapes }: Problem): boolean =>
    noise.sigma > 0 && noise.multipliers[999] < 4 && shapes.length === 1;
  const deadline = firstWith("deadline", isSmooth);

  it.each<[string, Problem]>([
    ["a shared resource", { ...firstWith("shared resource", isSmooth), goal: "p90" }],
    ["late harm", { ...firstWith("late harm", isSmooth), goal: "throughput" }],
    ["a tight deadline", { ...deadline, goal: "mean", initial: { x: Math.round(1.2 * deadline.baseMs) } }],
  ])("has the known cost and share of bad requests with %s", async (_what, drawn) => {
    const load = { ...drawn.load, corners: [[0, LOAD]] as const };
    const problem: Problem = { ...drawn, requestsPerSecond: 30, load, fault: { kind: "none", plan: [] } };
    const run = await openProblem(problem, { checks: false }, "off");
    const [first, last] = [FROM_S, UNTIL_S].map((atS) => {
      run.advance(atS * SECOND_US, Infinity);
      const metric = mergeMetrics(run.world.nodes.map(readMetrics)).find(({ id }) => id === GOAL_METRIC);
      return {
        total: metric?.value ?? 0,
        histogram: metric?.histogram ?? EMPTY_HISTOGRAM,
        ...outcomesIn(run),
      };
    });
    const latencies = subtractHistogram(last.histogram, first.histogram);
    const measured =
      problem.goal === "throughput"
        ? (last.total - first.total) / (UNTIL_S - FROM_S) / NODES
        : problem.goal === "p90"
          ? quantileOfHistogram(latencies, 0.9)
          : meanOfHistogram(latencies);
    const { figure, badShare } = steadyState(problem, problem.initial, LOAD);
    expect(Number(measured) / figure).toBeCloseTo(1, 1);
    const [good, bad] = [last.good - first.good, last.bad - first.bad];
    expect(bad / Math.max(1, good + bad)).toBeCloseTo(badShare, 1);
  });
});
