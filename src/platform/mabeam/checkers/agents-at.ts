/** Finds the agents whose processes changed, once per event, for all checkers to share. */

import type { Node } from "../../../engine/kernel/index.ts";
import { serverModuleOf } from "../../../engine/otp/index.ts";
import { type Seen, sharedReaders } from "../../../engine/world/checkers/shared-reader.ts";
import { AGENT_DIRECTORY, type AgentEntry, type AgentView, LEARNER, readAgent } from "../agents/index.ts";

/** State of each agent's process as it was seen last. */
type SeenAgents = ReadonlyMap<string, unknown>;

const NOBODY: SeenAgents = new Map();

/** Scans the directory's rows and lists only the agents that have changed, by name. */
function lookAgain(
  node: Node,
  last: SeenAgents = NOBODY,
): Seen<SeenAgents, readonly AgentView[]> | undefined {
  if (node.ran === undefined || serverModuleOf(node.ran) !== LEARNER) return undefined;
  const rows = node.up ? node.tables.get(AGENT_DIRECTORY)?.rows : undefined;
  if (rows === undefined) return undefined;
  let seen: Map<string, unknown> | undefined;
  const changed: AgentView[] = [];
  for (const row of rows.values()) {
    const { spec, pid } = row as unknown as AgentEntry;
    const process = pid === null ? undefined : node.find(pid);
    if (process === undefined || last.get(spec.id) === process.state) continue;
    seen ??= new Map(last);
    seen.set(spec.id, process.state);
    const agent = readAgent(process);
    if (agent !== undefined) changed.push(agent);
  }
  if (seen === undefined) return undefined;
  changed.sort((a, b) => (a.agent < b.agent ? -1 : 1));
  return { seen, change: changed.length === 0 ? undefined : changed };
}

/** The reader shared by the checkers of a world. */
export const joinAgentChanges = sharedReaders(lookAgain, "turn");
