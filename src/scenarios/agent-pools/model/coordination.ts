/** The coordination functions of the orchestration variables: they gather measurements from the agents and the balancers. */

import { err, ok, type Result } from "#beam/base/index.ts";
import {
  type Blocking,
  type Context,
  isTagged,
  type RemoteName,
  receiveWithin,
  type Term,
  TIMEOUT,
} from "#beam/kernel/index.ts";
import type { Demand } from "./balancer-state.ts";
import type { Report } from "./directory.ts";
import { onEveryNode, tell } from "./messages.ts";
import { LOAD_BALANCER } from "./names.ts";
import { isInService } from "./reconcile.ts";
import type { LocalCopy } from "./workload-state.ts";

export type OrchestrationError = {
  readonly error:
    | "variable_not_found"
    | "already_running"
    | "no_quorum"
    | "adaptation_failed"
    | "coordination_exception"
    | "timeout";
  readonly detail: string;
};

export interface Measurements {
  readonly reports: readonly Report[];
  /** To each agent on another node. */
  readonly roundTripsUs: readonly number[];
  readonly demands: readonly Demand[];
}

export type Coordination = (
  ctx: Context,
  copy: LocalCopy,
) => Blocking<Result<Measurements, OrchestrationError>>;

const POLL_TIMEOUT_US = 300_000;

type Answer = { readonly value: Term; readonly tookUs: number };

function* poll(ctx: Context, targets: readonly RemoteName[]): Blocking<readonly Answer[]> {
  const replyTo = ctx.alias();
  const startUs = ctx.now();
  for (const target of targets) tell(ctx, target, { is: "poll", replyTo });
  // By sender, so that a duplicated answer counts once.
  const answers = new Map<Term, Answer>();
  while (answers.size < targets.length) {
    const leftUs = Math.max(0, startUs + POLL_TIMEOUT_US - ctx.now());
    const message = yield* receiveWithin(leftUs, (one) => isTagged(one, replyTo));
    if (message === TIMEOUT) break;
    const [, sender, value] = message as readonly Term[];
    answers.set(sender, { value, tookUs: ctx.now() - startUs });
  }
  ctx.unalias(replyTo);
  return [...answers.values()];
}

/** A majority of the agents in service must answer. */
export const askAgents: Coordination = function* (ctx, { state, members }) {
  const serving = members.filter((member) => isInService(state, member));
  const answers = yield* poll(
    ctx,
    serving.map(({ agent, node }) => ({ name: agent, node })),
  );
  if (2 * answers.length <= serving.length)
    return err({
      error: "no_quorum",
      detail: `${answers.length} of ${serving.length} agents answered`,
    } as const);
  const remote = answers.filter(({ value }) => (value as Report).pid.node !== ctx.node);
  const reports = answers.map(({ value }) => value as Report).sort((a, b) => (a.agent < b.agent ? -1 : 1));
  return ok({ reports, roundTripsUs: remote.map(({ tookUs }) => tookUs), demands: [] });
};

export const askAgentsAndBalancers: Coordination = function* (ctx, copy) {
  const measured = yield* askAgents(ctx, copy);
  if (!measured.ok) return measured;
  const answers = yield* poll(ctx, onEveryNode(ctx, LOAD_BALANCER));
  return ok({ ...measured.value, demands: answers.map(({ value }) => value as Demand) });
};
