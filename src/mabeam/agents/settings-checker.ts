/** The invariant that a changed setting is pushed to the agents. */

import type { Node } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import { serviceChanges, serviceChecker } from "#foundation/checkers/index.ts";
import { type ConfigState, configStateOf, readSubscribers } from "#foundation/config/index.ts";
import { CONFIG_SERVER } from "#foundation/service/index.ts";
import type { AgentState } from "./agent-state.ts";
import { agentSettingsIn, changedSettings } from "./settings.ts";

/** Time for a push to reach the mailboxes of its own node. */
const DELIVERY_US = 100_000;

/** Subscribed agents that have handled all their messages, and have not fallen back to their cache or defaults. */
function idleAgents(node: Node): readonly AgentState[] {
  return readSubscribers(node).flatMap((pid) => {
    const process = node.find(pid);
    if (process === undefined || process.busy || process.frame !== undefined || process.mailboxLength > 0)
      return [];
    const agent = serverStateOf(process)?.state as AgentState | undefined;
    return agent?.client.mode === "live" ? agent : [];
  });
}

/** Looks whenever the config server acts, which its anti-entropy makes it do every 2 s. */
export const settingsReachAgents = serviceChecker<ConfigState>(
  {
    id: "config_reaches_agents",
    title: "Config push: an idle agent works with the current settings of its node.",
    source: "Publish and subscribe",
    appliesTo: ({ changedUs }) => changedUs !== undefined,
  },
  serviceChanges(CONFIG_SERVER, configStateOf),
  () => ({
    memory: [],
    inspect({ node, after }) {
      if (after?.changedUs === undefined || node.localUs(0) - after.changedUs < DELIVERY_US) return undefined;
      const current = agentSettingsIn(after.settings);
      for (const { spec, settings } of idleAgents(node)) {
        const [stale] = changedSettings(settings, current);
        if (stale !== undefined)
          return `${spec.id} on ${node.name} has not taken ${stale.path} = ${stale.value}`;
      }
      return undefined;
    },
  }),
);
