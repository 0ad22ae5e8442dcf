/** The three snippets of the roadmap, as it prints them. `request` and `agent_id` are bound when one is entered. */

import type { ConsoleExample } from "../assigns/console.ts";

export const ROADMAP_SNIPPETS = {
  discovery: {
    title: "Look up a service, with a fallback",
    text: `{:ok, config_pid} = Foundation.ProcessRegistry.lookup(:production, :config_server)

MABEAM.Foundation.Interface.with_service_fallback(
  :config_server,
  fn pid -> GenServer.call(pid, request) end,
  fn -> get_cached_config() end
)`,
  },
  events: {
    title: "Emit an agent's event",
    text: "MABEAM.Events.emit_agent_event(agent_id, :parameter_updated, %{variable: :learning_rate, value: 0.01})",
  },
  consensus: {
    title: "Propose a change, and let the agents vote",
    text: "{:ok, consensus} = MABEAM.Coordination.propose_variable_change(:batch_size, 128)",
  },
} as const satisfies Record<string, ConsoleExample>;
