/** A change by a process that outlives its console entry belongs to that entry, whichever entry runs at the time. */

import { expect, test } from "vitest";
import { installConsole } from "#beam/world/console.ts";
import { loadPlatformConsole } from "#elixir/platform/index.ts";
import { openTuned, workFeature } from "#testing/testkit/sim/tuned-platform.ts";
import { findIntervention, listInterveningEntries } from "./intervention.ts";

const LOOKUP = "{:ok, server} = Foundation.ProcessRegistry.lookup(:production, :config_server)";
const WRITE = "Process.sleep(900); GenServer.call(server, {:update, [:work, :size], 10})";
const PROPOSE = "Process.sleep(900); MABEAM.Coordination.propose_variable_change(:size, 10)";

test.each([
  [`spawn(fn -> ${WRITE} end)`, "1 + 1", "set_config"],
  [`spawn(fn -> ${WRITE} end)`, "Process.sleep(3000)", "set_config"],
  [`spawn(fn -> Process.sleep(500); Node.spawn(:n2, fn -> ${WRITE} end) end)`, "1 + 1", "set_config"],
  [`spawn(fn -> ${PROPOSE} end)`, "1 + 1", "propose"],
  [`spawn(fn -> ${PROPOSE} end)`, "Process.sleep(3000)", "propose"],
  [WRITE, "1 + 1", "set_config"],
  [PROPOSE, "1 + 1", "propose"],
])("“%s” before “%s” is the user's %s", async (text, next, kind) => {
  installConsole(await loadPlatformConsole());
  const tuned = await openTuned([workFeature()], { parameters: { nodes: 3 } });
  for (const [at, entry] of [LOOKUP, text, next].entries()) {
    tuned.at(2 + at / 4);
    tuned.run.world.take({ kind: "console", target: "n1", text: entry });
  }
  tuned.at(9);
  expect(findIntervention(tuned.run)).toMatchObject({ kind, value: 10, isScripted: false });
  expect(listInterveningEntries(tuned.run).map(({ action }) => action.text)).toEqual([text]);
});
