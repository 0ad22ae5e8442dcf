/**
 * The agents' role: after a task, publish the model if it beats the stable version on the validation rows, or on the examples
 * that the user has labelled.
 */

import { isTagged } from "#beam/kernel/index.ts";
import { currentRows } from "#mabeam/agents/core/index.ts";
import { type AgentRole, computeThen } from "#mabeam/platform/index.ts";
import { type Dataset, evaluate, flopsOfForward, type PackedModel, withWeights } from "#ml/learning/index.ts";
import { totalLossOn, trainOnLabelled } from "./labelled.ts";
import { MODEL_REGISTRY } from "./names.ts";
import { type Candidate, type Registry, wantsScore, whyNotWanted } from "./registry.ts";
import { localRegistry } from "./registry-server.ts";

const VALIDATED = "release_validated";

/** A release must save this much loss on the labelled examples: in nats, and as a share of the stable version's. */
const LABELLED_GAIN_MIN = { nats: 0.1, share: 0.4 };

/** The stable version, if a release is possible now and this model fits the labelled examples clearly better. */
function versionBeatenOnLabels(
  { stable, canary, labelled }: Registry,
  model: PackedModel,
  like: Dataset,
): number | undefined {
  if (labelled === undefined || canary !== null || stable === null || !("weights" in stable))
    return undefined;
  const loss = totalLossOn(labelled, withWeights(model, stable.weights), like);
  const gain = loss - totalLossOn(labelled, model, like);
  return gain >= Math.max(LABELLED_GAIN_MIN.nats, LABELLED_GAIN_MIN.share * loss)
    ? stable.version
    : undefined;
}

export function createPublisher(heldOut: Dataset, warmUpTasks: number): AgentRole {
  return {
    afterTask(ctx, before) {
      const registry = localRegistry(ctx);
      const agent =
        registry?.labelled === undefined ? before : trainOnLabelled(ctx, before, registry.labelled);
      const { model, lastAccuracy, tasks, agent: source } = agent.learnt;
      if (tasks < warmUpTasks || registry === undefined) return agent;
      const fitsLabelsBetterThan = versionBeatenOnLabels(registry, model, heldOut);
      // The last score belongs to an older model. It only tells whether measuring this one is worth the time.
      if (fitsLabelsBetterThan === undefined && !wantsScore(registry, lastAccuracy ?? 0)) return agent;
      const candidate: Candidate = {
        source,
        weights: model.weights,
        score: evaluate(model, currentRows(ctx, heldOut)).accuracy,
        delayUs: 0,
        ...(fitsLabelsBetterThan !== undefined && { fitsLabelsBetterThan }),
      };
      return computeThen(ctx, agent, flopsOfForward(model.shape, heldOut.rows), [VALIDATED, candidate]);
    },
    onMessage(ctx, message, agent) {
      if (!isTagged(message, VALIDATED)) return undefined;
      const candidate = message[1] as Candidate;
      const registry = localRegistry(ctx);
      if (registry !== undefined && whyNotWanted(registry, candidate) === undefined)
        ctx.send({ name: MODEL_REGISTRY, node: ctx.node }, ["command", ["publish", candidate]]);
      return agent;
    },
  };
}
