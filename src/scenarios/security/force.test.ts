import { expect, test } from "vitest";
import { readTeam } from "#mabeam/platform/index.ts";
import { playFeatures } from "#testing/testkit/sim/run-with-features.ts";
import { isPermitted, PERMISSIONS } from "./model/policy.ts";

test("forcing is audited as an action that only an admin may take", () => {
  const plan = "at 1 s: force agents.task_interval_ms = 400\nat 2 s: configure agents.task_interval_ms = 600";
  const parameters = { with: "security", nodes: 1, agentsPerNode: 1, tuning: "off" };
  const { run, summaryAt } = playFeatures(parameters, plan);
  expect(summaryAt(3).variables["agents.task_interval_ms"]).toEqual({ value: 600, version: 3 });
  expect(run.checks.firstViolation).toBeUndefined();
  const entry = readTeam(run.world.nodes).audit.find(({ principal }) => principal === "person");
  expect(entry).toMatchObject({ action: "force", outcome: "allowed" });
  const roles = Object.keys(PERMISSIONS).filter((role) => isPermitted(role, entry.action, entry.resources));
  expect(roles).toEqual(["admin"]);
});
