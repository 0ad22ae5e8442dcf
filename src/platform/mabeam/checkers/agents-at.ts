/**
 * Finds the agents whose versions need checking, once per event, for all checkers to share.
 *
 * Invariant: an agent whose process has changed is left out only if the checkers have already passed the same versions
 * and have learnt nothing since.
 */

import type { Node } from "../../../engine/kernel/index.ts";
import { serverModuleOf, serverStateOf } from "../../../engine/otp/index.ts";
import type { WorldView } from "../../../engine/world/checkers/checker.ts";
import {
  type Captured,
  captureAll,
  type Memory,
  restoreAll,
} from "../../../engine/world/checkers/memory/memory.ts";
import { SmallMap } from "../../../engine/world/checkers/memory/small-map.ts";
import { oneForEachWorld } from "../../../engine/world/checkers/shared-reader.ts";
import type { ChangeDetector, Subscription } from "../../../engine/world/checkers/subscriptions.ts";
import {
  AGENT_DIRECTORY,
  type AgentEntry,
  type AgentView,
  LEARNER,
  type LearnerState,
  readAgent,
} from "../agents/index.ts";

export type AgentVersions = Pick<AgentView, "agent" | "incarnation" | "applied">;

class AgentChanges implements ChangeDetector, Memory {
  readonly after = "turn";
  readonly subscription: Subscription = { detector: this, changeBits: 1 };
  /** In the order of the agents' names. */
  change: readonly AgentVersions[] | undefined = undefined;
  /** For each node, the last seen state of each agent's process, by the agent's name. */
  private readonly seen: readonly SmallMap<string, unknown>[];
  /** What was last reported of each agent, on any node. It only saves work, so it is not captured. */
  private readonly reported = new Map<string, { readonly incarnation: number; readonly applied: object }>();

  constructor({ nodes }: WorldView) {
    this.seen = nodes.map(() => new SmallMap());
  }

  lookAt(node: Node): number {
    if (!node.up || node.ran === undefined || serverModuleOf(node.ran) !== LEARNER) return 0;
    const seen = this.seen[node.index] as SmallMap<string, unknown>;
    const changed: AgentVersions[] = [];
    for (const row of node.tables.get(AGENT_DIRECTORY)?.rows.values() ?? []) {
      const { spec, pid } = row as unknown as AgentEntry;
      const process = pid === null ? undefined : node.find(pid);
      if (process === undefined || seen.get(spec.id) === process.state) continue;
      seen.set(spec.id, process.state);
      const server = serverStateOf(process);
      if (server?.module === LEARNER && this.isNew(server.state as LearnerState))
        changed.push(readAgent(process) as AgentView);
    }
    if (changed.length === 0) return 0;
    this.change = changed.sort((a, b) => (a.agent < b.agent ? -1 : 1));
    return 1;
  }

  private isNew({ spec: { id }, incarnation, learnt: { applied } }: LearnerState): boolean {
    const last = this.reported.get(id);
    if (last !== undefined && last.applied === applied && last.incarnation === incarnation) return false;
    this.reported.set(id, { incarnation, applied });
    return true;
  }

  /** Reports each agent again at its next change, even with the same versions. */
  recheck(): void {
    if (this.reported.size > 0) this.reported.clear();
  }

  capture(): Captured {
    return captureAll(this.seen);
  }

  restore(captured: readonly Captured[]): void {
    restoreAll(this.seen, captured);
    this.recheck();
  }
}

/** The reader shared by the checkers of a world. */
export const joinAgentChanges = oneForEachWorld((world) => new AgentChanges(world));
