/** V7: at the resource, an action with an older token than one accepted before is refused. */

import { isDamaged, type Node } from "../../../engine/kernel/index.ts";
import { SmallMap } from "../../../engine/world/checkers/memory/small-map.ts";
import { AGENT_STATES, type SavedAgent, savedAgentKey } from "../agents/index.ts";
import { firstProblem, variablesChecker } from "./variables-checker.ts";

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
          if (rows.size === 0) forgetDestroyedTokens(accepted, node);
          for (const row of rows.values()) {
            const saved = row as unknown as SavedAgent;
            // Each node's store is a resource of its own, and an agent may move between them.
            const key = `${node.name}:${savedAgentKey(saved.agent)}`;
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

/**
 * Forgets the tokens of the agents whose checkpoints a crash has damaged: a store that starts from such a record has no state
 * left to protect. Their incarnations must still not go back.
 */
function forgetDestroyedTokens(accepted: SmallMap<string, SavedAgent>, node: Node): void {
  for (const [file, content] of node.disk.files) {
    const key = `${node.name}:${file}`;
    const before = isDamaged(content) ? accepted.get(key) : undefined;
    if (before !== undefined) accepted.set(key, { ...before, applied: {} });
  }
}

function setback(before: SavedAgent, saved: SavedAgent): string | undefined {
  const { agent } = saved;
  if (saved.incarnation < before.incarnation) {
    return `the store accepted state of ${agent} from incarnation ${saved.incarnation} after one from ${before.incarnation}`;
  }
  return firstProblem(Object.values(before.applied), ({ variable, token }) => {
    const now = saved.applied[variable]?.token ?? 0;
    if (now >= token) return undefined;
    return `the store accepted state of ${agent} with token ${now} for ${variable} after one with ${token}`;
  });
}
