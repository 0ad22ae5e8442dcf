// All agents switch at the same tick, and an agent that may have missed the switch stops.

import { expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { Team } from "#testing/testkit/agents/team.ts";
import { VARIABLES_SETTINGS } from "../platform/index.ts";

function createTeam(alignTicks: number): Team {
  const hooks = () => [VARIABLES_SETTINGS.add((args) => ({ ...args, alignTicks, leaseTicks: alignTicks }))];
  const team = new Team({ seed: 6, own: { hooks } });
  team.run(2 * SECOND_US);
  return team;
}

/** When the agents took version 2, in µs. */
const switches = (team: Team) =>
  team
    .named("agent.applied")
    .filter(({ data }) => data["version"] === 2 && "token" in data)
    .map(({ atUs }) => atUs);

it("aligned: everybody takes the version within a millisecond, at a tick after the decision", () => {
  const team = createTeam(5);
  team.propose(0, "learning_rate", 0.01);
  team.run(team.nowUs + 4 * SECOND_US);
  const times = switches(team);
  expect(times).toHaveLength(3);
  expect(Math.max(...times) - Math.min(...times)).toBeLessThan(1_000);
  expect(Math.min(...times)).toBeGreaterThan(
    (team.named("variables.activated")[0]?.atUs ?? 0) + SECOND_US / 2,
  );
}, 30_000);

it("cut off before the change: the agent has stopped at the tick, and goes on with the new version after the heal", () => {
  const team = createTeam(5);
  const away = (team.leader() + 1) % 3;
  team.partition([away]);
  team.propose((away + 1) % 3, "learning_rate", 0.01);
  team.runUntil(() => switches(team).length === 2, team.nowUs + 5 * SECOND_US);
  const tasks = () => team.agents()[away]?.tasks ?? 0;
  team.run(team.nowUs + SECOND_US / 10);
  const before = tasks();
  team.run(team.nowUs + 3 * SECOND_US);
  expect(tasks()).toBe(before);
  team.heal();
  team.run(team.nowUs + 3 * SECOND_US);
  expect(tasks()).toBeGreaterThan(before);
  expect(team.versionsInUse()[away]).toBe(2);
}, 30_000);
