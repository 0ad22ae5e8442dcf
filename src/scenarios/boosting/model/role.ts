/** What an agent does for the training: it answers for the shards that it is asked about, runs trials, and proposes their values. */

import { type Context, isTagged, type Pid, type Term } from "#beam/kernel/index.ts";
import { type ProposeRequest, proposeAsync } from "#mabeam/coordination/index.ts";
import { type AgentRole, type AgentState, canComputeNow, computeThen } from "#mabeam/platform/index.ts";
import type { Tree } from "#ml/boosting/index.ts";
import type { Agreed } from "./machine.ts";
import { BOOSTING, STOPS_ON_TEST } from "./names.ts";
import { AGREED_ROW, type Answer, type Committed, type Request, type Result } from "./protocol.ts";
import { dataOf, shardOf } from "./training-data.ts";
import { runTrial, trialRowsOf } from "./trials.ts";

/** A job is charged at most so much virtual time, so that deadlines and the length of a run do not depend on the table. */
const CHARGE_MAX_S = { trial: 0.2, histograms: 0.005, loss: 0.005, test: 0.005 } as const;

export const ROLE: AgentRole = {
  onMessage(ctx, message, agent) {
    if (!isTagged(message, BOOSTING)) return undefined;
    const [, verb, body, replyTo] = message;
    if (verb === "computed") ctx.send(replyTo as Pid, [BOOSTING, "answer", body]);
    if (agent.isSuspended) return agent;
    if (verb === "propose")
      proposeAsync(ctx, { changes: body as ProposeRequest["changes"], proposer: agent.spec.id });
    return verb === "request" ? onRequest(ctx, agent, body as Request) : agent;
  },
};

function onRequest(ctx: Context, agent: AgentState, request: Request): AgentState {
  const { key, shard, job, replyTo } = request;
  const isThis = (message: Term): boolean => {
    const answer = isTagged(message, BOOSTING) && message[3] === replyTo ? (message[2] as Answer) : undefined;
    return answer?.key === key && answer.shard === shard;
  };
  if (agent.jobs.some(({ result }) => result.kind === "role" && isThis(result.message))) return agent;
  const result = compute(ctx, request);
  if (result === undefined) return agent;
  const flops = Math.min(flopsOf(ctx, request), CHARGE_MAX_S[job.kind] * agent.spec.config.flopsPerSecond);
  const answer: Answer = { key, shard, agent: agent.spec.id, result };
  const computed = [BOOSTING, "computed", answer, replyTo];
  if (canComputeNow(ctx, agent, flops, computed)) return computeThen(ctx, agent, flops, computed);
  ctx.send(replyTo, [BOOSTING, "answer", { ...answer, result: null }]);
  return agent;
}

/** Undefined while this node's replica lacks trees; the coordinator will ask again. */
function compute(ctx: Context, { job, shard, shards }: Request): Result | undefined {
  const data = dataOf(ctx);
  if (job.kind === "trial") return runTrial(data, job.candidate.values);
  const { fit } = job;
  const committed = committedTrees(ctx, fit);
  if (committed === undefined) return undefined;
  const id = { shard, shards };
  if (job.kind === "histograms") return data.workspaceOf(fit, "learn", id).histograms(committed, job.growth);
  if (job.kind === "test") {
    const kept = committed.slice(0, job.rounds * data.trainingOf(fit).base.length);
    return data.workspaceOf(fit, "test", id).validationLoss(kept);
  }
  const trees = committed.concat(job.growth.trees);
  return {
    train: data.workspaceOf(fit, "sample", id).validationLoss(trees),
    validation: data
      .workspaceOf(fit, ctx.hasDefect(STOPS_ON_TEST) ? "test" : "learn", id)
      .validationLoss(trees),
  };
}

function committedTrees(
  ctx: Context,
  { id, isRefit, trees, newest }: Committed,
): readonly Tree[] | undefined {
  const agreed = ctx.tableExists(BOOSTING)
    ? (ctx.tableGet(BOOSTING, AGREED_ROW) as Agreed | undefined)
    : undefined;
  const fit = isRefit ? agreed?.refit : agreed?.fit;
  const known = fit?.id === id ? fit.model.trees : [];
  if (known.length >= trees) return known.length === trees ? known : known.slice(0, trees);
  return known.length + newest.length === trees ? known.concat(newest) : undefined;
}

/** One addition for each cell that the job reads. */
function flopsOf(ctx: Context, { job, ...id }: Request): number {
  const data = dataOf(ctx);
  const columns = data.task.frame.columns.length;
  if (job.kind === "trial") return trialRowsOf(data) * columns * data.parameters.boostingRounds;
  const rows = shardOf(data.rowsOf(job.fit), id).length;
  return rows * (job.kind === "histograms" ? columns : 1) * data.trainingOf(job.fit).base.length;
}
