/** The generator of problems with interests, and its score. How well the agents solve the problems is not tested here. */

import { expect, it } from "vitest";
import { PROTOCOLS } from "#mabeam/protocols/index.ts";
import {
  describeInterestProblem,
  generateInterestProblem,
  type InterestProblem,
  LIMIT_KINDS,
} from "./generate-interests.ts";
import { scoreTeam } from "./score-interests.ts";

const PROBLEMS = Array.from({ length: 28 }, (_, at) => generateInterestProblem(at + 1));

it("gives the same problem for the same seed, and has every protocol, kind of limit and size of team", () => {
  expect(describeInterestProblem(generateInterestProblem(7))).toBe(describeInterestProblem(PROBLEMS[6]));
  const all = (of: (problem: InterestProblem) => unknown) => new Set(PROBLEMS.map(of));
  expect(all(({ team }) => team.protocol)).toEqual(new Set(PROTOCOLS));
  expect(all(({ limitKind }) => limitKind)).toEqual(new Set(LIMIT_KINDS));
  expect(all(({ team }) => `${team.interests.length} ${team.isDeclared}`)).toEqual(
    new Set(["2 true", "3 true", "2 false"]),
  );
});

/** The first interest costs x and the second 100 - x, and both cost twice as much at x = 50. */
function problemWith(limits: readonly number[], isDeclared = true): InterestProblem {
  const [drawn] = PROBLEMS;
  const interests = [(x: number) => x, (x: number) => 100 - x].map((costAt, at) => {
    const slowdown = ({ values: { x } }) => costAt(x) * (x === 50 ? 2 : 1);
    const model = { ...drawn, shapes: [{ slowdown }], baseMs: 1, loadExponent: 0, goal: "mean" };
    return { name: "ab"[at], model, limit: limits[at] };
  });
  return {
    ...drawn,
    ...interests[0].model,
    settings: [{ name: "x", min: 1, max: 99, isWhole: true, scale: "linear" }],
    initial: { x: 40 },
    serviceLevel: undefined,
    load: { corners: [] },
    fault: { plan: [] },
    team: { ...drawn.team, isDeclared, interests },
  };
}

function scoreOf(problem: InterestProblem, path: readonly number[]) {
  const changes = path.map((x, at) => ({ atS: 20 + 10 * at, values: { x } }));
  return scoreTeam(problem, { final: changes.at(-1)?.values ?? problem.initial, changes, trials: [] });
}

it.each([
  ["both can be met, and are", [30, 90], 20, []],
  ["both can be met, and one is not", [30, 90], 40, ["a"]],
  ["they exclude each other, and one is met", [30, 30], 20, []],
  ["they exclude each other, and none is met", [30, 30], 40, ["a", "b"]],
])("scores limits where %s", (_what, limits, x, broken) => {
  expect(scoreOf(problemWith(limits), [x]).brokenLimits).toEqual(broken);
});

it("finds tried values that are better for everyone, but takes no trade-off for one", () => {
  const problem = problemWith([]);
  expect(scoreOf(problem, [80]).betterForAll).toBeUndefined();
  expect(scoreOf(problem, [50]).betterForAll).toEqual({ x: 40 });
  const trials = [{ values: { x: 45 }, verdict: "worse", startedAtUs: 1, endedAtUs: 2 }];
  const untouched = { final: { x: 50 }, changes: [], trials };
  expect(scoreTeam({ ...problem, initial: { x: 50 } }, untouched).betterForAll).toEqual({ x: 45 });
});

it("notices a team that goes back and forth, unless it follows the load", () => {
  const problem = problemWith([]);
  expect(scoreOf(problem, [60, 40]).goesBackAndForth).toBe(false);
  expect(scoreOf(problem, [60, 40, 60]).goesBackAndForth).toBe(true);
  const load = { corners: [[28, 2]] };
  expect(scoreOf({ ...problem, load }, [60, 40, 60]).goesBackAndForth).toBe(false);
});

it("takes a loss as a sacrifice only where no interests are declared", () => {
  expect(scoreOf(problemWith([], false), [20]).sacrificed).toEqual(["b"]);
  expect(scoreOf(problemWith([], true), [20]).sacrificed).toEqual([]);
});
