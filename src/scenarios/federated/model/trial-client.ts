/** An agent's side of trial federations: it asks for them, and judges their results. */

import { createPrng } from "#beam/base/index.ts";
import { isTagged, type Term } from "#beam/kernel/index.ts";
import { shuffledIndices } from "#beam/numeric/index.ts";
import { optionsOf, type TrainingComparison } from "#mabeam/agents/core/index.ts";
import { type AgentState, roleState } from "#mabeam/platform/index.ts";
import { compareLosses, PENDING, SAMPLE_ROWS } from "#ml/learning/index.ts";
import { keyOfOptions, keyOfTrial, type TrialRequest, type TrialResult } from "./trials.ts";

const ASK_FOR_TRIAL = "ask_for_trial";

const RESULTS = roleState<readonly TrialResult[]>("trialResults");
/** For the next update. Whoever still waits for a trial asks again in each round. */
const REQUESTS = roleState<readonly TrialRequest[]>("trialRequests");

/** Each agent compares the two models on a sample of its own, as it does without a federation. */
export const compareByTrial: TrainingComparison = (ctx, learner, request) => {
  const agent = learner as AgentState;
  const result = RESULTS.live(agent)?.find(({ key }) => key === keyOfTrial(request));
  if (result === undefined) {
    ctx.send(ctx.self, [ASK_FOR_TRIAL, request as TrialRequest]);
    return PENDING;
  }
  const source = createPrng("comparison", ctx.draw(`agent:${agent.spec.id}`));
  const rows = shuffledIndices(result.current.length, source).subarray(0, SAMPLE_ROWS);
  const sampleOf = (losses: Float32Array) => Float64Array.from(rows, (row) => losses[row] as number);
  return compareLosses(sampleOf(result.current), sampleOf(result.proposed), 0);
};

/** Undefined for any other message. */
export function onTrialRequest(message: Term, agent: AgentState): AgentState | undefined {
  if (!isTagged(message, ASK_FOR_TRIAL)) return undefined;
  const request = message[1] as TrialRequest;
  const known = REQUESTS.live(agent) ?? [];
  const isSame = (other: TrialRequest): boolean =>
    other.isForVote === request.isForVote && keyOfTrial(other) === keyOfTrial(request);
  return known.some(isSame) ? agent : REQUESTS.withLive(agent, [...known, request]);
}

export function withTrialResults(agent: AgentState, results: readonly TrialResult[] | undefined): AgentState {
  return results === RESULTS.live(agent) ? agent : RESULTS.withLive(agent, results ?? []);
}

/** A trial compares with the global model, so it must start from the values that this is trained with. */
export function startsFromOwnValues(agent: AgentState, { current }: TrialRequest): boolean {
  const options = optionsOf(agent);
  return options !== undefined && keyOfOptions(options) === keyOfOptions(current);
}

export function takeTrialRequests(agent: AgentState): readonly [AgentState, readonly TrialRequest[]] {
  const requests = REQUESTS.live(agent) ?? [];
  if (requests.length === 0) return [agent, requests];
  return [REQUESTS.withLive(agent, []), requests.filter((one) => startsFromOwnValues(agent, one))];
}
