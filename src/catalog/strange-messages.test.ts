// Sends nonsense messages to every process of every scenario. A process may ignore them or crash, but the simulator must keep running.

import { expect, it } from "vitest";
import { openRun } from "../dev/testkit/sim/open-run.ts";
import { SCENARIO_IDS } from "../dev/testkit/sim/under-test.ts";
import { SECOND_US } from "../engine/base/index.ts";
import { giveInput } from "../engine/world/give-input.ts";

/** Limits the number of processes tested in large worlds. */
const PROCESSES_MAX = 200;

it.each(SCENARIO_IDS)("%s takes strange messages", (id) => {
  const run = openRun(id, 1, { isLean: true, checks: false });
  run.advance(1.5 * SECOND_US, Number.POSITIVE_INFINITY);
  const pids = run.world.nodes.flatMap((node) =>
    node
      .processes()
      .slice(0, PROCESSES_MAX)
      .map(({ pid }) => pid.toString()),
  );
  for (const message of ["unknown", "malformed"] as const) {
    for (const target of pids) giveInput(run.world, { kind: "send_message", target, message });
    run.advance(run.world.nowUs + SECOND_US / 4, Number.POSITIVE_INFINITY);
  }
  expect(run.world.applied).toBeGreaterThan(pids.length);
});
