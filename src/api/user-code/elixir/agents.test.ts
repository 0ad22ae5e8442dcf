// @module-tag slow
/** Agents in Elixir: what their callbacks can do, and how each mistake is named. */

import { describe, expect, it } from "vitest";
import { TEAM_RESULTS } from "#mabeam/agents/own/results.ts";
import { createOutputView } from "#worker/views/output-view.ts";
import { scenarioOfElixir } from "./load-elixir.ts";
import { playTeam } from "./testkit/play-team.ts";

/** `body` begins on line 4. */
const agent = (body: string, options = "count: 2, nodes: 1"): string =>
  `defmodule Bee do\n  use MABEAM.Agent, ${options}\n  def init(_agent), do: %{n: 0}\n  ${body}\nend\n`;

/** `body` is on line 5. */
const stepping = (body: string): string =>
  agent(
    `def step(state, agent) do\n    ${body}\n    state\n  end`,
    "count: 2, nodes: 1, every_ms: 50, parameters: [size: 1], variables: [tax: [initial: 0, min: 0, max: 9]]",
  );

describe("a team", () => {
  it("has a result for each of up to 20 values of a text field", async () => {
    const fields = 'def init(a), do: %{twenty: "k#{rem(a.index, 20)}", many: "m#{a.index}"}';
    const team = await playTeam(
      `defmodule Tag do\n  use MABEAM.Agent, count: 21, nodes: 1\n  ${fields}\nend\n`,
    );
    team.agentsAt(2);
    const results = TEAM_RESULTS.results(team.run.world.nodes, team.run.world);
    expect(results.map(({ id }) => id.split("/")[1])).toEqual([...Array(20).fill("twenty"), "messages"]);
  });

  it("shows a string as its text, and any other term as Elixir prints it", async () => {
    const team = await playTeam(
      agent('def fields(_state), do: [text: "Grüße \\"a\\"", atom: :ok, bytes: <<255>>, list: ["a"]]'),
    );
    expect(team.agentsAt(2)[0].fields).toEqual({
      text: 'Grüße "a"',
      atom: ":ok",
      bytes: "<<255>>",
      list: '["a"]',
    });
  });

  it("has kinds in the file's order, which find each other, and any term as state and message", async () => {
    const team = await playTeam(
      `defmodule Queen do
        use MABEAM.Agent, nodes: 2, parameters: [bees: 1, rate: 1.0, mood: [initial: :calm, choices: [:calm, :wild]]]
        def init(_agent), do: [seen: [], odd: %Bee{}]
        def handle_start(state, _agent) do
          send_to(agents(Bee), {parameter(:rate), parameter(:mood), MapSet.new([2 ** 70])})
          state
        end
        def handle_message(index, state, agent), do: Keyword.update!(state, :seen, &Enum.sort([{agent.from, index} | &1]))
      end
      defmodule Bee do
        use MABEAM.Agent, count: :bees
        defstruct honey: 0.5
        @impl true
        def init(_agent), do: 0
        def handle_message(message, _state, %{kind: Bee} = agent) do
          send_to(agent.from, agent.index)
          true = agent.peers == agents() -- [agent.name] and function_exported?(Agent, :start_link, 1)
          message
        end
      end`,
      { parameters: { bees: 2, rate: 2, mood: "wild" }, fileName: "hive.iex.exs" },
    );
    const nested = { "odd.honey": 0.5, "seen.agent_02": 1, "seen.agent_03": 2 };
    const state = "{2.0, :wild, MapSet.new([1180591620717411303424])}";
    expect(team.agentsAt(2).map(({ kind, fields }) => [kind, fields])).toEqual([
      ["Queen", { seen: "[agent_02: 1, agent_03: 2]", odd: "%Bee{honey: 0.5}", ...nested }],
      ["Bee", { state }],
      ["Bee", { state }],
    ]);
    expect(team.violation()).toBeUndefined();
  });

  it("gets its own timers, also those named like the platform's, and keeps its state through an exit", async () => {
    const team = await playTeam(
      agent(
        `def handle_start(state, _agent) do
          Process.cancel_timer(Process.send_after(self(), :cancelled, 10))
          Process.send_after(self(), :validate, 100)
          send(self(), :trial)
          state
        end
        def handle_message(:validate, %{n: 1}, _agent), do: exit(:on_purpose)
        def handle_message(message, state, %{from: nil}) do
          IO.inspect(message)
          %{state | n: state.n + 1}
        end`,
        "count: 1, nodes: 1",
      ),
    );
    expect(team.agentsAt(2)).toMatchObject([{ restarts: 1, fields: { n: 3 } }]);
    expect([team.output, team.violation()]).toEqual([[":trial", ":trial", ":validate"], undefined]);
  });

  it("prints to the page, without the colours of dbg", async () => {
    const team = await playTeam(
      agent("def handle_start(state, _agent), do: dbg(state)", "count: 1, nodes: 1"),
    );
    team.agentsAt(1);
    const { text } = createOutputView().render(team.run, {});
    expect(text.trim()).toBe("[team.ex:4: Bee.handle_start/2]\nstate #=> %{n: 0}");
  });

  it("goes on without a retired agent: a message to it is no mistake, and the invariant is checked", async () => {
    const team = await playTeam(
      agent(`def step(state, _), do: tap(state, fn _ -> send_to(:agent_02, 1) end)
        def handle_message(1, state, _), do: state
        @invariant from_ms: 2_000
        def invariant_late(states), do: {:error, Map.keys(states)}`),
      { plan: "at 1 s: retire agent_02" },
    );
    team.agentsAt(3);
    expect(team.violation()).toBe("late: [:agent_01]");
  });

  it("proposes, votes with a reason and reads the variable", async () => {
    const team = await playTeam(
      agent(
        `def handle_start(state, agent), do: tap(state, fn _ -> if agent.index == 0, do: propose(:tax, 1) end)
        def handle_vote(%{variable: :tax, from: +0.0, to: to, proposer: :agent_01}, _state, _agent),
          do: if(to < 1.0, do: :accept, else: {:reject, "too high"})
        def handle_message({:decided, outcome}, state, _agent) do
          IO.inspect({outcome.accepted?, outcome.value, is_binary(outcome.reason), variable(:tax)})
          unless outcome.accepted?, do: propose(:tax, 0.5)
          state
        end`,
        "count: 3, nodes: 1, variables: [tax: [initial: 0.0, min: 0, max: 1]]",
      ),
    );
    team.agentsAt(3);
    expect(team.violation()).toBeUndefined();
    expect(team.output).toEqual(["{false, 1.0, true, 0.0}", "{true, 0.5, false, 0.5}"]);
  });

  it.each([
    [
      "def invariant_low(states), do: states.agent_02.n < parameter(:limit)",
      "low: invariant_low returned false",
    ],
    [
      `def invariant_low(_, seen), do: if(seen == 4, do: {:error, states(Bee)}, else: {:ok, (seen || 0) + 1})`,
      /^low: %\{agent_01: %\{n: \d\}, agent_02: %\{n: \d\}\}$/,
    ],
    ["@invariant from_ms: 1_500\n def invariant_late(_), do: {:error, now_ms()}", /^late: 1[56]\d\d$/],
    ["def invariant_x(states), do: states.agent_03", /^x: invariant_x failed: .*KeyError.*team\.ex:5/s],
    ["def invariant_x(_), do: send_to(:agent_01, 1)", /send_to\/2 works only in an agent's callback/],
  ])("breaks the invariant %s", async (invariant, violation) => {
    const options = "count: 2, nodes: 1, every_ms: 50, parameters: [limit: 3]";
    const team = await playTeam(agent(`def step(state, _), do: %{n: state.n + 1}\n  ${invariant}`, options));
    team.agentsAt(2);
    expect(team.violation()).toMatch(violation);
  });
});

describe("a mistake in a callback fails the run with its agent, callback, line and reason", () => {
  const WAITS = "a callback cannot wait";
  it.each([
    ["state.coins", "(KeyError) key :coins not found in: %{n: 0}"],
    ["throw(:up)", "(throw) :up"],
    ["Enum.random([])", "(Enum.EmptyError)"],
    ["send_to(:agent_03, 1)", "there is no agent :agent_03; the names go from :agent_01 to :agent_02"],
    ["send_to(agent.from, 1)", "agent.from is nil for a timer"],
    ["parameter(:sise)", "there is no parameter :sise; did you mean :size?"],
    ["variable(:taxes)", "there is no variable :taxes; did you mean :tax?"],
    ["propose(:taxes, 1)", "there is no variable :taxes"],
    ["agents(Be)", "there is no kind of agent Be; did you mean Bee?"],
    ["states(Bee)", "only an invariant can read the states"],
    ["send(:agent_02, 1)", "an agent is reached with send_to(:agent_02, message)"],
    ["Process.send_after(:agent_02, 1, 5)", "an agent is reached with send_to(:agent_02, message)"],
    ["GenServer.cast(:agent_02, 1)", "an agent is reached with send_to(:agent_02, message)"],
    ["try do Process.sleep(1) rescue _ -> nil end", WAITS],
    ["receive do x -> x end", WAITS],
    ["GenServer.call(:config_server, :get_all)", WAITS],
    ["GenServer.call(:nobody, :hello)", WAITS],
    ["MABEAM.Coordination.get_variable(:tax)", WAITS],
    ["Enum.each(Stream.cycle([1]), & &1)", "endless loop"],
    ["for _ <- 1..3_000, do: send(self(), 1)", "more than 2000 messages"],
  ])("%s", async (body, reason) => {
    const team = await playTeam(stepping(body));
    team.agentsAt(2);
    expect(team.violation()).toMatch(/^agents_run: agent_0\d \(Bee\) failed in Bee\.step\/2 at team\.ex:5: /);
    expect(team.violation()).toContain(reason);
  });

  const greeting =
    "def handle_start(state, agent), do: tap(state, fn _ -> send_to(agent.peers, {:hi, 1.0}) end)";
  it.each([
    [
      "def step(state, _), do: {:noreply, state}",
      "step/2 at team.ex:4: it returned {:noreply, %{n: 0}}; return the state",
    ],
    [
      "def step(_, agent), do: send_to([], agent)",
      "step/2 at team.ex:4: it returned :ok; its last expression",
    ],
    ["def step(state, _), do: if(state.n > 0, do: state)", "step/2 at team.ex:4: it returned nil"],
    ["def step(_, _), do: for(_ <- 1..2, do: :ok)", "it returned [:ok, :ok]"],
    ["def step(%{n: 1} = state, _), do: state", "step/2 at team.ex:4: no clause matches the state %{n: 0}"],
    ["def fields(state), do: state.m", "fields/1 at team.ex:4: (KeyError)"],
    [
      greeting,
      "the message {:hi, 1.0} has arrived, but there is no def handle_message(message, state, agent)",
    ],
    [
      `def handle_message(:ho, state, _), do: state\n  ${greeting}`,
      "handle_message/3 at team.ex:4: no clause matches the message {:hi, 1.0} in the state %{n: 0}",
    ],
  ])("%s", async (body, text) => {
    const team = await playTeam(agent(body));
    team.agentsAt(2);
    expect(team.violation()).toContain(text);
  });

  it("a vote that is none", async () => {
    const options = "count: 2, nodes: 1, variables: [open: true]";
    const team = await playTeam(agent("def handle_vote(_, _, _), do: :yes", options), {
      plan: "at 1 s: propose open = false",
    });
    team.agentsAt(2);
    expect(team.violation()).toContain("handle_vote/3 at team.ex:4: it returned :yes; a vote is :accept");
  });
});

describe("a mistake in a module is named before the run", () => {
  const load = (text: string) => scenarioOfElixir({ fileName: "team.ex", text });
  it.each([
    [
      agent("def handle_mesage(_, state, _), do: state"),
      /^team.ex:4: .*did you mean handle_message\(message, state, agent\)/,
    ],
    [agent("def handle_info(_, state), do: state"), /^team.ex:4: .*did you mean handle_message/],
    [agent("def setp(state, _), do: state"), /^team.ex:4: .*did you mean step\(state, agent\)/],
    [
      agent("def vote(_, _, _), do: :accept\n def step(%{vote: vote} = s, _), do: {:vote, vote, s.vote}"),
      /^team.ex:4: .*did you mean handle_vote/,
    ],
    [agent("def step(state), do: state"), /^team.ex:4: .*Bee: step\/1 must be def step\(state, agent\)/],
    [agent("defp step(state, _), do: state"), /^team.ex:4: .*step\/2 must be def step/],
    [agent("def invariant_x, do: :ok"), /^team.ex:4: .*must be either def invariant_x\(states\)/],
    [agent("def invarient_x(_), do: :ok"), /^team.ex:4: .*did you mean invariant_NAME/],
    [agent("@invariant after_ms: 1\n def invariant_x(_), do: :ok"), /@invariant has no option after_ms/],
    [agent("", "evry_ms: 5"), /^team.ex:2: .*has no option evry_ms; did you mean every_ms\?/],
    [agent("", "every_ms: 100"), /^team.ex:2: .*Bee: every_ms is the interval of step/],
    [agent("", "count: :bees"), /^team.ex:2: .*count names "bees"/],
    [agent("", "nodes: 0"), /^team.ex:2: .*nodes/],
    [agent("", "parameters: [p: [inital: 1]]"), /the parameter p has no option inital/],
    [agent("", "variables: [tax: 0.1]"), /^team.ex:2: .*tax.*min/],
    ["defmodule Bee do\n  use MABEAM.Agent\nend", /^team.ex:1: .*an agent needs def init\(agent\)/],
  ])("%j", async (text, message) => {
    await expect(load(text)).rejects.toThrow(message);
  });

  it("accepts helpers that look like callbacks, and warns of a function that nothing calls", async () => {
    const text = agent(`def step(state, _), do: state |> propose(1) |> then(&stop/1) |> Bee.start()
      def stop(state), do: apply(__MODULE__, :vote, [state])
      def vote(state), do: state
      def start(state), do: state
      def propose(state, _), do: state
      def tick(state, _), do: state`);
    expect((await load(text)).loadNotes).toEqual([
      expect.stringMatching(/^team.ex:9: tick\/2 is no callback/),
    ]);
  });
});
