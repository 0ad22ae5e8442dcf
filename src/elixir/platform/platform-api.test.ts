// @module-tag slow
/** The roadmap's three snippets, typed at the console as they are written, and their neighbours. */

import { describe, expect, it } from "vitest";
import { isYourProposal } from "#analysis/run/proposers.ts";
import { defineFeature } from "#api/define-feature.ts";
import { readProposals, readStoredEvents, readStoredHistory } from "#mabeam/platform/index.ts";
import { scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { Session, SMALL } from "./testkit/session.ts";

const LOOKUP = "{:ok, config_pid} = Foundation.ProcessRegistry.lookup(:production, :config_server)";
const FALLBACK = `MABEAM.Foundation.Interface.with_service_fallback(
  :config_server,
  fn pid -> GenServer.call(pid, request) end,
  fn -> get_cached_config() end
)`;
const EMIT =
  "MABEAM.Events.emit_agent_event(agent_id, :parameter_updated, %{variable: :learning_rate, value: 0.01})";
const PROPOSE = "{:ok, consensus} = MABEAM.Coordination.propose_variable_change(:batch_size, 128)";
const CACHED = /^\{:ok, %\{ agents: .*task_interval_ms: 2000/;

const propose = (args: string): string => `MABEAM.Coordination.propose_variable_change(${args})`;
const started = (more = {}, options = {}): Session =>
  new Session("platform", { ...SMALL, ...more }, options).wait(700);

describe("service discovery", () => {
  it("finds the config server from the first instant, which answers Elixir's requests", () => {
    const session = new Session("platform", SMALL);
    session.type(LOOKUP);
    expect(session.type("config_pid == Process.whereis(:config_server)")).toBe("true");
    expect(session.type("Foundation.ProcessRegistry.lookup(:production, :nobody)")).toBe(":error");
    const answer = (request: string): string => session.type(`request = ${request}\n${FALLBACK}`);
    expect(answer(":get_all")).toMatch(CACHED);
    expect(answer("{:update, [:agents, :task_interval_ms], 500.0}")).toBe(":ok");
    expect(answer('{:get, "agents.task_interval_ms"}')).toBe("{:ok, 500}");
    expect(answer("{:get, [:a, :b]}")).toContain('{:unknown_setting, "there is no setting a.b;');
    expect(answer("& &1")).toContain(":unknown_request");
  });

  it.each([
    ["is down", "Supervisor.terminate_child(:foundation, :config_server)"],
    ["hangs", ":sys.suspend(:config_server)"],
    ["dies during the call", ":sys.suspend(config_pid); :timer.kill_after(50, config_pid)"],
  ])("falls back to the cache when the server %s", (_, fault) => {
    const session = started({ nodes: 1 });
    session.type(`${LOOKUP}; request = {:get, [:cluster, :nodes]}; ${fault}`);
    expect(session.type(FALLBACK)).toMatch(CACHED);
    expect(session.run.checks.firstViolation).toBeUndefined();
  });
});

describe("an agent's event", () => {
  it("cannot pass for the console's own output", () => {
    const session = started({ nodes: 1 });
    for (const name of [":console", ':"elixir.halt"'])
      expect(session.type(`MABEAM.Events.emit_agent_event(:me, ${name})`)).toContain(":invalid_event");
  });

  it("reaches the store and telemetry, reads back unchanged, and does not move its agent", () => {
    const session = started();
    expect(session.type(`agent_id = "agent_02"; ${EMIT}`)).toBe(":ok");
    const { nodes } = session.wait(10).run.world;
    expect(readStoredEvents(nodes, { type: "parameter_updated" })).toMatchObject([
      { source: "agent_02", data: { variable: "learning_rate", value: 0.01 } },
    ]);
    expect(JSON.stringify(session.run.metrics())).toContain("event_store.by_type");
    expect(readStoredHistory(nodes).differences).toEqual([]);
    session.type(
      'data = %{"text" => [1.0, "é"], at: {1, self()}}; MABEAM.Events.emit_agent_event(:me, :noted, data)',
    );
    expect(session.type("match?({:ok, [%{data: ^data}]}, MABEAM.Events.query_agent_history(:me))")).toBe(
      "true",
    );
    expect(session.type('MABEAM.Events.emit_agent_event(:me, :"agent.voted", %{})')).toContain(
      ":invalid_event",
    );
  });

  it("waits while the store is down", () => {
    const session = started({ nodes: 1 });
    const stored = () => readStoredEvents(session.run.world.nodes, { type: "parameter_updated" });
    session.type(
      `Supervisor.terminate_child(:foundation, :event_store); agent_id = :agent_01; ${EMIT}; ${EMIT}`,
    );
    expect(stored()).toEqual([]);
    session.type("Supervisor.restart_child(:foundation, :event_store); Process.sleep(300)");
    expect(stored()).toHaveLength(2);
  });
});

describe("a proposal", () => {
  it.each([{}, { stage: 0 }, { protocol: "pbft", nodes: 4 }, { protocol: "weighted" }])(
    "gives the outcome that the dashboard shows as the user's, with %o",
    (more) => {
      const session = started(more);
      session.type(PROPOSE, 1);
      const [shown] = readProposals(session.run.world.nodes);
      expect(shown).toMatchObject({ by: "user", state: "rejected", changes: [{ value: 128 }] });
      expect(isYourProposal(session.run, shown.id)).toBe(true);
      expect(session.type("{consensus.outcome, consensus.protocol, consensus.votes_against}", 1)).toBe(
        `{:rejected, :${shown.protocol}, ${shown.against}}`,
      );
    },
  );

  it("names why there was no vote", () => {
    const session = started({ deadlineMs: 1_000 });
    expect(session.type(propose(":nothing, 1"))).toContain("{:unknown_variable, ");
    for (const value of ["1.5", '"many"', "10 ** 30", "& &1", "[1 | 2]"])
      expect(session.type(propose(`:batch_size, ${value}`))).toContain("{:invalid_value, ");
    session.type('for n <- 2..3, do: :sys.suspend({:"agent_0#{n}", :"n#{n}"})');
    session.type(`first = Task.async(fn -> ${propose(":momentum, 0.9")} end); Process.sleep(200)`);
    expect(session.type(propose(":momentum, 0.8"))).toContain("{:conflict, ");
    expect(session.type("Task.await(first)")).toContain("{:no_quorum, ");
  });

  it("changes a user's structured variable", () => {
    const variables = [
      {
        name: "limits",
        type: "structured",
        initial: { names: ["a"], size: 1 },
        conflictRule: "last_write_wins",
      },
    ];
    const scenario = scenarioNamed("platform").withFeatures([defineFeature({ id: "mine", variables })]).value;
    const session = started({ nodes: 1 }, { scenario });
    expect(session.type(propose(':limits, %{"size" => 2, names: ["b", :c]}'))).toContain(
      "outcome: :accepted",
    );
    expect(session.type("MABEAM.Coordination.get_variable(:limits)")).toBe(
      '{:ok, %{names: ["b", "c"], size: 2}}',
    );
  });
});

it("says so in a scenario without the platform", () => {
  const session = new Session("objective");
  for (const entry of [LOOKUP, FALLBACK, EMIT, PROPOSE, "get_cached_config()"])
    expect(session.type(`{request, agent_id} = {:get_all, :agent_01}\n${entry}`)).toContain(
      "does not run the platform",
    );
});
