/** V7: at the resource, an action with an older token than one accepted before is refused. */

import type { Node } from "#beam/kernel/index.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import { AGENT_STATES, type SavedAgent } from "../agents/core/index.ts";
import { firstProblem, variablesChecker } from "./variables-checker.ts";

/** The key of an agent in one node's store. Each store is a resource of its own, and an agent may move between them. */
const keyOf = (node: Node, { agent }: SavedAgent): string => `${node.name}:${agent}`;

export const tokensNeverGoBack = variablesChecker(
  {
    id: "variables_tokens_never_go_back",
    title: "Fencing: the store rejects state written with an older token or by an earlier incarnation.",
    source: "Agreement on variables, invariant V7",
  },
  () => {
    const accepted = new SmallMap<string, SavedAgent>();
    return {
      memory: [accepted],
      ofServer: {
        name: AGENT_STATES,
        look(node, compared) {
          const rows = node.tables.get(AGENT_STATES)?.rows;
          if (rows === undefined) return undefined;
          for (const row of rows.values()) {
            const saved = row as unknown as SavedAgent;
            const key = keyOf(node, saved);
            const before = accepted.get(key);
            if (before === saved) continue;
            accepted.set(key, saved);
            compared();
            const problem = before === undefined ? undefined : setback(before, saved);
            if (problem !== undefined) return problem;
          }
          return undefined;
        },
      },
    };
  },
);

function setback(before: SavedAgent, saved: SavedAgent): string | undefined {
  const { agent } = saved;
  if (saved.incarnation < before.incarnation) {
    return `the store accepted state of ${agent} from incarnation ${saved.incarnation} after one from ${before.incarnation}`;
  }
  return olderToken(before, saved.applied);
}

function olderToken({ agent, applied }: SavedAgent, later: SavedAgent["applied"]): string | undefined {
  return firstProblem(Object.values(applied), ({ variable, token }) => {
    const now = later[variable]?.token ?? 0;
    if (now >= token) return undefined;
    return `the store accepted state of ${agent} with token ${now} for ${variable} after one with ${token}`;
  });
}
