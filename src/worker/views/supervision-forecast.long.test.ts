import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { LANDING_RUN } from "#dashboard/state/session-address.ts";
import { compareForecasts } from "#testing/testkit/sim/compare-forecasts.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

test("the forecast is the real kill, for every process of a platform node", { timeout: 600_000 }, () => {
  const parameters = { ...LANDING_RUN.parameters, nodes: 3, agentsPerNode: 1, taskEveryMs: 1_000 };
  const run = new Run({ ...optionsFor("platform", 42, parameters), checks: false });
  run.advance(2_500_000, Number.POSITIVE_INFINITY);
  const forecasts = compareForecasts(run);
  expect(forecasts.size).toBeGreaterThan(40);
  expect(forecasts.get("agent_01")).toMatchObject([
    { successor: { by: run.world.nodes[0].names.get("distributed_supervisor") } },
  ]);
  expect(forecasts.get("foundation").find(({ name }) => name === "registry_sup")).toMatchObject({
    cause: "link",
    by: run.world.nodes[0].names.get("foundation"),
  });
  expect(forecasts.get("root")).toHaveLength(run.world.nodes[0].processCount);
});
