/**
 * Finds out whether the agent that has just had its turn needs its versions checked, once per event, for all checkers to share.
 *
 * Invariant: an agent in its node's directory is left out only if the checkers have already passed the same versions
 * and have learnt nothing since.
 */

import type { Node } from "#beam/kernel/index.ts";
import { serverModuleOf, serverStateOf } from "#beam/otp/index.ts";
import type { Captured, Memory } from "#beam/world/checkers/memory/memory.ts";
import { oneForEachWorld } from "#beam/world/checkers/shared-reader.ts";
import type { ChangeDetector, Subscription } from "#beam/world/checkers/subscriptions.ts";
import {
  AGENT_DIRECTORY,
  type AgentEntry,
  type AgentView,
  LEARNER,
  type LearnerState,
  readAgent,
} from "../agents/core/index.ts";

export type AgentVersions = Pick<AgentView, "agent" | "incarnation" | "applied">;

class AgentChanges implements ChangeDetector, Memory {
  readonly after = "turn";
  readonly subscription: Subscription = { detector: this, changeBits: 1 };
  change: AgentVersions | undefined = undefined;
  /** What was last reported of each agent, on any node. It only saves work, so it is not captured. */
  private readonly reported = new Map<string, { readonly incarnation: number; readonly applied: object }>();

  lookAt({ up, ran, tables }: Node): number {
    if (!up || ran === undefined || !ran.alive || serverModuleOf(ran) !== LEARNER) return 0;
    const state = serverStateOf(ran)?.state as LearnerState | undefined;
    if (state === undefined) return 0;
    const entry = tables.get(AGENT_DIRECTORY)?.rows.get(state.spec.id) as AgentEntry | undefined;
    if (entry?.pid !== ran.pid || !this.isNew(state)) return 0;
    this.change = readAgent(ran);
    return 1;
  }

  private isNew({ spec: { id }, incarnation, learnt: { applied } }: LearnerState): boolean {
    const last = this.reported.get(id);
    if (last !== undefined && last.applied === applied && last.incarnation === incarnation) return false;
    this.reported.set(id, { incarnation, applied });
    return true;
  }

  /** Reports each agent again at its next turn, even with the same versions. */
  recheck(): void {
    if (this.reported.size > 0) this.reported.clear();
  }

  capture(): Captured {
    return null;
  }

  restore(): void {
    this.recheck();
  }
}

/** The reader shared by the checkers of a world. */
export const joinAgentChanges = oneForEachWorld(() => new AgentChanges());
