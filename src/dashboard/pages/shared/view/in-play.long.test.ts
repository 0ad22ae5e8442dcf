// The incident and the search's picture on the landing run.

import { expect, test } from "vitest";
import { findResponse } from "#analysis/incident/incident.ts";
import { readIncident } from "#analysis/incident/read-incident.ts";
import { Run } from "#analysis/run/run.ts";
import { readInPlay } from "#analysis/trials/in-play.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { readProposals, readTeam } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

test("after a drift the picture shows the change on probation, and not another proposal", () => {
  const run = new Run({ ...optionsFor("platform", 9, DEFAULT_SCENARIO.preset), checks: false });
  run.world.schedule({ atUs: 6_000_001, action: { kind: "change_handwriting", target: "network" } });
  const shown = [];
  for (let us = 6_500_000; us <= 14_000_000; us += 250_000) {
    run.advance(us, Number.POSITIVE_INFINITY);
    const decision = findResponse(readIncident(run), "decision");
    if (decision?.outcome !== "accepted")
      expect(shown, "a later proposal has replaced the accepted one").toEqual([]);
    const told = readProposals(run.world.nodes).find(({ number }) => number === decision?.proposal);
    if (told?.isOnProbation) shown.push([told.changes[0].variable, readInPlay(run).variable]);
  }
  expect(readTeam(run.world.nodes).proposals.at(-1).state).toBe("rejected");
  expect(shown.length).toBeGreaterThan(0);
  expect(shown.filter(([told, drawn]) => told !== drawn)).toEqual([]);
});

test("the picture shows the change on probation, not the proposal that it has overtaken", () => {
  const options = optionsFor("platform", 1, { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0 });
  // The lines are the scenario's own, because the picture would follow a user's.
  const plan = "at 2 s: propose momentum = 0.8\nat 2.2 s: force learning_rate = 0.02";
  const scenario = { ...options.scenario, script: scriptOf(plan, options.scenario.actions) };
  const run = new Run({ ...options, scenario, checks: false });
  run.advance(2_500_000, Number.POSITIVE_INFINITY);
  const [overtaken, forced] = readTeam(run.world.nodes).proposals;
  expect([overtaken.state, forced.state]).toEqual(["stale", "active"]);
  expect(readInPlay(run)).toMatchObject({ variable: "learning_rate", proposal: { id: forced.id } });
});
