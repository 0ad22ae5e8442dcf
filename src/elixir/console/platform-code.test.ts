import { expect, test } from "vitest";
import { bindNames, callsPlatform, listFreeNames } from "./platform-code.ts";

const PROPOSE = "MABEAM.Coordination.propose_variable_change(:batch_size, 128)";
const EMIT = "MABEAM.Events.emit_agent_event(agent_id, :noted, %{})";
const FALLBACK = `MABEAM.Foundation.Interface.with_service_fallback(
  :config_server,
  fn pid -> GenServer.call(pid, request) end,
  fn -> get_cached_config() end
)`;
const TUNER = `defmodule Tuner do\n  def tune, do: propose()\n  def name, do: :tuner\n  defp propose do\n    ${PROPOSE}\n  end\nend\n`;

test.each([
  PROPOSE,
  `\`\`\`elixir\n# It's a comment\n${PROPOSE}\n\`\`\``,
  `IO.puts("#{inspect(${PROPOSE})}")`,
  "alias MABEAM.{Events, Coordination}\nCoordination.list_agents()",
  "import MABEAM.Coordination\nlist_agents()",
  `${TUNER}Tuner.tune()`,
  `defmodule S do\n  use GenServer\n  def init(_), do: ${PROPOSE}\nend\nGenServer.start_link(S, nil)`,
])("this needs the platform: %s", (text) => expect(callsPlatform(text)).toBe(true));

test.each([
  `# ${PROPOSE}`,
  `IO.puts("${PROPOSE}")`,
  "IO.inspect(MABEAM.Coordination)",
  "alias MABEAM.Events\n1",
  "My.Foundation.Config.get()",
  "MABEAM.Other.call()",
  TUNER,
  `${TUNER}Tuner.name()`,
  `defmodule MABEAM.Coordination do\n  def propose_variable_change(_, _), do: :ok\nend\n${PROPOSE}`,
  `defmodule MABEAM do\n  defmodule Coordination do\n  end\nend\n${PROPOSE}`,
  `if Code.ensure_loaded?(MABEAM.Coordination), do: ${PROPOSE}`,
  `try do\n  ${PROPOSE}\nrescue\n  _ -> :missing\nend`,
])("this runs without it, and stays where it is: %s", (text) => expect(callsPlatform(text)).toBe(false));

test("earlier code counts for its definitions only", () => {
  expect(callsPlatform("Tuner.tune()", TUNER)).toBe(true);
  expect(callsPlatform("1 + 1", PROPOSE)).toBe(false);
  expect(callsPlatform(PROPOSE, "defmodule MABEAM.Coordination do\nend")).toBe(false);
});

test("the roadmap's variables are bound only where nothing else can have bound them", () => {
  const both = `# the request\n${FALLBACK}\n${EMIT}`;
  expect(bindNames(both, listFreeNames(both))).toBe(`request = :get_config\nagent_id = :agent_01\n${both}`);
  for (const text of [
    `agent_id = 1\n${EMIT}`,
    `for agent_id <- [1], do: ${EMIT}`,
    "GenServer.call(pid, request)",
  ])
    expect(listFreeNames(text), text).toEqual([]);
  expect(listFreeNames(EMIT, "agent_id = :agent_02")).toEqual([]);
});
