// @module-tag slow
// Every code of the error taxonomy is reported by a running service, for the cause that `ERROR_CODES` names.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { sendFromOutside } from "#beam/kernel/index.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { inspectError, readErrorRows } from "#dashboard/pages/shared/view/errors.ts";
import { ERROR_CODES, readErrors } from "#foundation/errors/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { platform } from "./platform.ts";

const SMALL = { nodes: 1, agentsPerNode: 1, trialEveryTasks: 0 };

/** `messages` reach servers of n1 at 1 s, as they would from a user's code. */
function play(parameters, plan, seconds, messages = []) {
  const options = optionsFor("platform", 1, { ...SMALL, ...parameters });
  const run = new Run({ ...options, inputs: scriptOf(plan, platform.actions), isLean: true });
  run.advance(1_000_000, Number.POSITIVE_INFINITY);
  for (const [server, message] of messages) sendFromOutside(run.world.nodes[0], server, message, 0);
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  return run;
}

const setting = (path, value) => ["config_server", ["set_config", path, value]];

const MANY_CHANGES = Array.from({ length: 70 }, (_, at) => `at 1.1 s: configure setting.n${at} = 1`).join(
  "\n",
);

const CASES = [
  [
    "bad requests",
    [1101, 1102, 1201, 1202, 1203, 1301, 1401, 3101, 3201, 3202, 3203, 3204, 3401],
    {},
    `at 1 s: configure agents.task_interval_ms = true
     at 1.1 s: configure health.timeout_ms = 30000
     at 1.2 s: configure agents.task_interval_ms = 0
     at 1.3 s: configure no.such = 1
     at 1.4 s: configure cluster.nodes = 9
     at 1.5 s: propose momentum = 0.5
     at 1.6 s: resume agent_01
     at 1.9 s: disk of n1 is full
     at 1.9 s: configure agents.task_interval_ms = 500`,
    2.2,
    [
      setting("A..b", 1),
      setting("agents.task_interval_ms", null),
      setting("agents.task_interval_ms", [1]),
      ["variables", ["propose", "nothing", 1]],
      ["event_store", ["$gen_cast", ["store", [{}]]]],
    ],
  ],
  [
    "crashes",
    [2101, 2301, 2401, 4101],
    { nodes: 3 },
    `at 1 s: kill n2:agent_02
     at 1.002 s: kill n2:agent_02
     at 1 s: kill n2:config_server
     at 1.5 s: crash n3`,
    6,
  ],
  [
    "a hung config server",
    [2102],
    {},
    "at 1 s: suspend n1:config_server\nat 4 s: configure agents.task_interval_ms = 500",
    4.2,
  ],
  ["a full queue of changes", [2201], {}, `at 1 s: suspend n1:config_server\n${MANY_CHANGES}`, 1.5],
  ["a failing data service", [4201], { taskEveryMs: 100 }, "at 0.5 s: fail 100 % of data loads", 4],
  ["a slow data service", [4301], {}, "at 0.5 s: delay data loads by 5000 ms", 7],
  [
    "a lying coordinator",
    [4401],
    { protocol: "pbft", protocolSafeguards: true },
    "at 1 s: let the coordinator forge ballots\nat 1.5 s: propose learning_rate = 0.00001",
    2,
  ],
];

test.each(CASES)("%s: errors %j", (_, codes, parameters, plan, seconds, messages) => {
  const reported = readErrors(play(parameters, plan, seconds, messages).world.nodes).map(({ code }) => code);
  expect(codes.filter((code) => !reported.includes(code))).toEqual([]);
});

test.each([
  ["agent_state", 3102],
  ["raft/", 3301],
])("a crash that damages a record %s: error %i", (prefix, expected) => {
  const run = play({}, "", 1);
  const { world } = run;
  while (!world.nodes[0].disk.snapshot().lastKey.startsWith(prefix) && world.nowUs < 20_000_000)
    run.advance(world.nowUs + 1_000, Number.POSITIVE_INFINITY);
  world.take({ kind: "crash_node", target: "n1", storage: "corrupt" });
  run.advance(world.nowUs + 1_000, Number.POSITIVE_INFINITY);
  world.take({ kind: "restart_node", target: "n1" });
  run.advance(world.nowUs + 3_000_000, Number.POSITIVE_INFINITY);
  expect(readErrors(world.nodes).map(({ code }) => code)).toContain(expected);
});

test("the tests cover all 24 codes", () => {
  const all = Object.values(ERROR_CODES).map(([code]) => code);
  expect([...CASES.flatMap(([, codes]) => codes), 3102, 3301].sort()).toEqual(all);
  expect(all).toHaveLength(24);
});

test("a healthy run reports nothing, and a report outlives its node with severity and context", () => {
  expect(readErrors(play({ nodes: 3 }, "", 2).world.nodes)).toEqual([]);
  const run = play({}, "at 1 s: kill n1:agent_01\nat 1.5 s: crash n1", 2);
  const [row] = readErrorRows(run);
  expect(row).toMatchObject({ code: 2401, severity: "critical", node: "n1", message: "agent_01 crashed" });
  expect(inspectError(run, row.id).sections[1].rows).toContainEqual({
    text: "reason",
    detail: "killed",
    target: null,
  });
});
