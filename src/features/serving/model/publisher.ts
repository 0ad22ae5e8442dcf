/** The agents' role: after a task, publish the model if it beats the stable version on the validation rows. */

import { isTagged } from "../../../engine/kernel/index.ts";
import { type AgentRole, computeThen } from "../../../platform/cluster/index.ts";
import { type Dataset, evaluate, flopsOfForward } from "../../../platform/mabeam/learning/index.ts";
import { MODEL_REGISTRY } from "./names.ts";
import { type Candidate, wantsScore } from "./registry.ts";
import { localRegistry } from "./registry-server.ts";

const VALIDATED = "release_validated";

export function createPublisher(heldOut: Dataset, warmUpTasks: number): AgentRole {
  return {
    afterTask(ctx, agent) {
      const { model, lastAccuracy, tasks, agent: source } = agent.learnt;
      if (tasks < warmUpTasks) return agent;
      const registry = localRegistry(ctx);
      // The last score belongs to an older model. It only tells whether measuring this one is worth the time.
      if (registry === undefined || !wantsScore(registry, lastAccuracy ?? 0)) return agent;
      const candidate: Candidate = {
        source,
        weights: model.weights,
        score: evaluate(model, heldOut).accuracy,
        delayUs: 0,
      };
      return computeThen(ctx, agent, flopsOfForward(model.shape, heldOut.rows), [VALIDATED, candidate]);
    },
    onMessage(ctx, message, agent) {
      if (!isTagged(message, VALIDATED)) return undefined;
      const candidate = message[1] as Candidate;
      const registry = localRegistry(ctx);
      if (registry !== undefined && wantsScore(registry, candidate.score ?? 0))
        ctx.send({ name: MODEL_REGISTRY, node: ctx.node }, ["command", ["publish", candidate]]);
      return agent;
    },
  };
}
