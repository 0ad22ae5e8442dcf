/** A change of a live variable that the tuner did not make is never the agents', however late and by whichever process it comes. */

import { expect, test } from "vitest";
import { installConsole } from "#beam/world/console.ts";
import { loadPlatformConsole } from "#elixir/platform/index.ts";
import { readTeam } from "#mabeam/platform/index.ts";
import { openTuned, workFeature } from "#testing/testkit/sim/tuned-platform.ts";
import { defineFeature, defineServer, noreply, started } from "../../index.ts";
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
  expect(findIntervention(tuned.run)).toMatchObject({ kind, value: 10, by: "user" });
  expect(listInterveningEntries(tuned.run).map(({ action }) => action.text)).toEqual([text]);
});

/** An application's own server. It passes a message on to the config server after 900 ms. */
const relayFeature = defineFeature({
  id: "relay",
  services: [
    {
      server: defineServer("relay", {
        init: () => started(null),
        handleInfo(ctx, message, state) {
          ctx.sendAfter(900_000, "config_server", message);
          return noreply(state);
        },
      }),
    },
  ],
});

async function playEntries(entries, faults = "") {
  installConsole(await loadPlatformConsole());
  const tuned = await openTuned([workFeature(), relayFeature], { faults, parameters: { nodes: 3 } });
  for (const [at, text] of entries.entries()) {
    tuned.at(2 + at / 4);
    tuned.run.world.take({ kind: "console", target: "n1", text });
  }
  tuned.at(6);
  return tuned.run;
}

const SET_SIZE = '{:set_config, :"work.size", 10}';
const SET_LOAD = '{:set_config, :"work.load", 2}';
const callLater = (server, request) =>
  `Process.send_after(${server}, {:"$gen_call", {self(), make_ref()}, ${request}}, 900)`;

test.each([
  [`send(:relay, ${SET_SIZE})`, { kind: "set_config", value: 10, by: "process" }],
  [`Process.send_after(:config_server, ${SET_SIZE}, 900)`, { kind: "set_config", value: 10 }],
  [
    `send(:relay, ${SET_SIZE}); for _ <- 1..300, do: send(:relay, ${SET_LOAD})`,
    { kind: "set_config", value: 10 },
  ],
  [
    callLater(
      ":variables",
      "{:propose, %{changes: {%{variable: :size, value: 10}}, proposer: :person, isForced: true}}",
    ),
    { kind: "force", value: 10 },
  ],
  [
    callLater(":variables", "{:propose, %{changes: {%{variable: :size, value: 10}}, proposer: :worker}}"),
    { kind: "propose", value: 10, by: "process" },
  ],
])("the delayed change of “%s” is not the agents'", async (text, expected) => {
  expect(findIntervention(await playEntries([text, "1 + 1"]))).toMatchObject(expected);
});

test("a rollback that no input has asked for is not the agents'", async () => {
  const run = await playEntries([], "at 1 s: force size = 10");
  const text = callLater(":variables", `{:rollback, :"${readTeam(run.world.nodes).proposals[0].id}"}`);
  run.world.take({ kind: "console", target: "n1", text });
  run.advance(8_000_000, Number.POSITIVE_INFINITY);
  expect(findIntervention(run)).toMatchObject({ kind: "rollback" });
});

test.each([
  ["user", [], "at 3 s: reset the configuration"],
  ["process", [callLater(":config_server", "{:reset}")], ""],
])("a reset of the configuration by a %s is not the agents'", async (by, entries, line) => {
  const run = await playEntries(entries, `at 1 s: force size = 10\n${line}`);
  expect(findIntervention(run)).toMatchObject({ kind: "reset_config", by });
});

test("a delayed write of another setting leaves the run to the agents", async () => {
  const run = await playEntries([`send(:relay, ${SET_LOAD})`]);
  expect(run.scoreboard.writes).toHaveLength(1);
  expect(findIntervention(run)).toBeNull();
});
