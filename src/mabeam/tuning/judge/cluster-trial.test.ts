import { expect, test } from "vitest";
import { caseOf, firstVerdict, STUDY } from "../testkit/index.ts";
import { judgeClusterTrial, NO_EFFECT } from "./cluster-trial.ts";

const down = (ms, more = {}) => ({ ms, bad: 40, ...more });

test.each([
  ["a cure wins at once", () => 100, {}, "better", 4],
  ["a cure that may be a coincidence does not", () => 100, { isCorroborated: false }, "not_sure", 4],
  ["no effect ends soon", () => down(2_000), {}, "no_gain", 6],
  ["a gain in the objective alone does not win", () => down(500), {}, "no_gain", 6],
  ["a deeper outage loses", () => down(4_000), {}, "worse", 6],
  [
    "a backlog drains for as long as it needs",
    (at) => (at < 18 ? down(2_000 - 100 * at) : 100),
    {},
    "better",
    21,
  ],
  [
    "slow requests of earlier values are waited for",
    (at) => (at < 8 ? down(4_000, { longestMs: 5_000 }) : 100),
    {},
    "better",
    11,
  ],
  [
    "good values need show no progress",
    (at) => (at < 18 ? down(2_000) : 100),
    { waitUs: 12e6 },
    "better",
    21,
  ],
  ["halving the bad events wins once nothing more comes", () => ({ ms: 500, bad: 12 }), {}, "better", 15],
  ["a fall of the load is no cure", () => ({ ms: 100, offered: 30 }), {}, "conditions_changed", 4],
  ["a cure must keep the constraints", () => ({ ms: 100, stale: 0.5 }), {}, "harmful", 4],
])("on all nodes, %s", (_, levelAt, fields, verdict, rounds) => {
  const search = { best: NO_EFFECT, isCorroborated: true, waitUs: 0, ...fields };
  const judgeAt = (count) =>
    judgeClusterTrial(
      caseOf(down(2_000), count, (at) => [levelAt(at)]),
      STUDY,
      search,
    );
  expect(firstVerdict(judgeAt)).toMatchObject({ verdict, rounds });
});
