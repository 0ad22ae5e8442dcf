// @module-tag slowest
// @module-tag slow
// Sends nonsense messages to every process of every scenario. A process may ignore them or crash, but the simulator must keep running.

import { expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { SCENARIO_IDS } from "#testing/testkit/sim/under-test.ts";
import { SUMMARIES } from "./summaries.ts";

/** Limits the number of processes tested in large worlds. */
const PROCESSES_MAX = 200;

function sendStrangeMessages(run: Run): void {
  run.advance(1.5 * SECOND_US, Number.POSITIVE_INFINITY);
  const pids = run.world.nodes.flatMap((node) =>
    node
      .processes()
      .slice(0, PROCESSES_MAX)
      .map(({ pid }) => pid.toString()),
  );
  for (const message of ["unknown", "malformed"] as const) {
    // The youngest come first, because the crash of an older sibling could stop them before they read the message.
    for (const target of pids.toReversed()) {
      giveInput(run.world, { kind: "send_message", target, message });
      run.advance(run.world.nowUs + 500, Number.POSITIVE_INFINITY);
    }
    run.advance(run.world.nowUs + SECOND_US / 4, Number.POSITIVE_INFINITY);
  }
  expect(run.world.applied).toBeGreaterThan(pids.length);
}

it.each(SCENARIO_IDS)("%s takes strange messages", (id) => {
  sendStrangeMessages(openRun(id, 1, { isLean: true, checks: false }));
});

// A preset's features start further processes.
it.for(SUMMARIES.filter(({ id, preset }) => preset !== undefined && SCENARIO_IDS.includes(id)))(
  "the preset of $id takes strange messages",
  ({ id, preset }) => {
    sendStrangeMessages(new Run({ ...optionsFor(id, 1, preset), isLean: true, checks: false }));
  },
);
