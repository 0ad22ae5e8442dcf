// @module-tag slow
// The driver's holds, as the presenter's page sees them.

import { expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { Driver } from "#worker/driver.ts";
import { createClassroomView } from "./classroom-view.ts";

const PROPOSAL = "at 1.5 s: propose learning_rate = 0.05";

function present(inputs, speed = Number.POSITIVE_INFINITY) {
  const options = optionsFor("platform", 42, {
    with: "classroom",
    nodes: 3,
    agentsPerNode: 1,
    trialEveryTasks: 0,
  });
  const run = new Run({ ...options, inputs: inputs ?? scriptOf(PROPOSAL, options.scenario.actions) });
  let nowMs = 0;
  const driver = new Driver({
    run,
    clock: () => nowMs,
    speed,
    playing: false,
    seekUs: 0,
    untilUs: undefined,
  });
  const view = createClassroomView();
  const show = () => view.render(run, driver.driving(), { faultUs: 1e6 }, driver.timeline);
  const command = (transport) => {
    driver.command(transport);
    while (driver.tick()) nowMs += 16;
    return show();
  };
  command({ kind: "holds", isOn: true });
  return { run, driver, command, show, playTo: (us) => command({ kind: "run_until", us }) };
}

function voteAgainst(driver) {
  for (const [at, target] of ["agent_01", "agent_02"].entries())
    driver.act({ kind: "students_vote", target, students: at + 1, decision: "reject", proposal: 1 });
}

it("holds at one moment at any speed, when every agent has measured and none has voted", () => {
  const [fast, slow] = [undefined, 0.7].map((speed) => present(undefined, speed).playTo(3e6).held);
  expect(fast).toEqual(slow);
  expect(fast.changes).toEqual([{ variable: "learning_rate", from: "0.01", to: "0.05" }]);
  expect(
    fast.seats.map(({ measured, own, cast }) => [measured.proposed < measured.current, own, cast]),
  ).toEqual(Array(3).fill([true, "accept", null]));
}, 30_000);

it("passes a hold in a replay, and holds again in a new branch", () => {
  const { run, driver, command, show, playTo } = present();
  playTo(3e6);
  voteAgainst(driver);
  expect(show().held.proposal).toBe(1);
  const { last } = playTo(3e6);
  expect([last.outcome, last.seats.map(({ reject, cast }) => [reject, cast])]).toEqual([
    "rejected",
    [
      [[1], "reject"],
      [[2], "reject"],
      [[], "accept"],
    ],
  ]);
  const hash = run.world.hash();
  expect(command({ kind: "seek", us: last.holdUs })).toMatchObject({ motion: "past", held: null });
  command({ kind: "seek", us: 1.6e6 });
  playTo(3e6);
  expect(run.world.hash()).toBe(hash);

  const shared = present(run.world.givenInputs());
  shared.playTo(3e6);
  expect(shared.run.world.hash()).toBe(hash);

  command({ kind: "seek", us: 1.6e6 });
  command({ kind: "fork" });
  expect(playTo(3e6).held.holdUs).toBe(last.holdUs);
  expect(playTo(3e6).last.outcome).toBe("accepted");
}, 30_000);

it("tells a student's fault, also when another input has followed it", () => {
  const { driver, playTo } = present([]);
  playTo(1.2e6);
  driver.act({ kind: "crash_node", target: "n2", student: 3 }, 1e6);
  const drawn = driver.act({ kind: "classify_digit", target: "network", pixels: "g".repeat(64), student: 4 });
  const { fault, drawings } = playTo(2e6);
  expect(fault.text).toContain("n2");
  expect(drawings[drawn.value.atUs].answered).toBe(2);
  expect(playTo(2.3e6).fault.text).toBeNull();
}, 30_000);
