// What Supervisors tells and draws when the landing run's agent_layer is killed.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { LANDING_RUN } from "../state/session-address.ts";
import { restartToDraw } from "./supervisors/ui/last-restart.tsx";
import { createSupervisionView } from "./supervisors/view/supervision-view.ts";

test("one kill of agent_layer stops its node, because the old branch still holds a name", {
  timeout: 120_000,
}, () => {
  const landing = new Run(optionsFor("platform", 42, LANDING_RUN.parameters));
  landing.advance(10e6, Number.POSITIVE_INFINITY);
  giveInput(landing.world, { kind: "kill_process", target: "n1:agent_layer", reason: "kill" });
  landing.advance(14e6, Number.POSITIVE_INFINITY);
  const assigns = createSupervisionView().render(landing, { playing: false }, {});
  const failure = landing.crashes.failedRestartAt(assigns.crash.atUs);
  expect(failure).toMatchObject({ attempts: 12, holder: { name: "placement_sup", isOld: true } });
  expect(assigns.crash.cards[1]).toMatchObject({
    title: "root gave up.",
    detail:
      "12 restarts of agent_layer failed, because the old placement_sup still held its name (already_started).",
  });
  expect(assigns.failover.moves.length).toBeGreaterThan(0);
  const { restart, isFailover } = restartToDraw(assigns);
  expect([isFailover, restart.steps[0].row]).toEqual([false, expect.stringMatching(/^n1\/.*agent_layer$/)]);
});
