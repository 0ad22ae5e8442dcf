/**
 * Isolated work with a time limit: a coordinator runs each job in a worker of its own and collects the outcomes.
 *
 * Invariants, while the coordinator is supervised
 * - The caller gets one outcome for each job, at most `GRACE_US` after the limit, whatever crashes or hangs.
 * - No worker outlives its coordinator.
 */

import {
  type Blocking,
  type Context,
  isTagged,
  type Mfa,
  type Module,
  type Ref,
  receiveWithin,
  type Term,
  TIMEOUT,
} from "#beam/kernel/index.ts";
import { type Task, taskAsync } from "#beam/otp/index.ts";
import { defineHelper, isUnsupervised, RUN, startHelper } from "./short-lived.ts";

export type WorkOutcome =
  | readonly ["ok", value: Term]
  | readonly ["error", "timeout" | "unavailable" | readonly ["crashed", reason: Term]];

export interface IsolatedWork {
  /** The kind of the coordinator; see `defineCoordinator`. */
  readonly kind: string;
  /** They run side by side, and again if the coordinator crashes. */
  readonly jobs: readonly Mfa[];
  readonly limitUs: number;
  /** Only without a supervisor: the coordinator is linked to the caller, and takes it along when it dies. */
  readonly link?: boolean;
}

/** Time for a coordinator to report what finished within the limit. */
const GRACE_US = 10_000;

type Coordinator = {
  readonly replyTo: Ref;
  readonly jobs: readonly Mfa[];
  readonly deadlineUs: number;
  readonly workers: readonly (Task & { readonly outcome: WorkOutcome | null })[];
};

/** The outcomes, in the order of the jobs. */
export function* runIsolated(ctx: Context, work: IsolatedWork): Blocking<readonly WorkOutcome[]> {
  const { kind, jobs, limitUs, link = false } = work;
  const replyTo = ctx.alias();
  const state: Coordinator = { replyTo, jobs, deadlineUs: ctx.now() + limitUs, workers: [] };
  const patienceUs = isUnsupervised(ctx, kind) ? Number.POSITIVE_INFINITY : limitUs + GRACE_US;
  // As in Task.await, a linked caller exits with its task even if it traps exits.
  const wasTrapping = link && isUnsupervised(ctx, kind) && ctx.trapExit(false);
  const isStarted = startHelper(ctx, kind, state, { link });
  const answer = yield* receiveWithin(isStarted ? patienceUs : 0, (message) => isTagged(message, replyTo));
  ctx.unalias(replyTo);
  if (wasTrapping) ctx.trapExit(true);
  if (answer === TIMEOUT) return jobs.map(() => ["error", isStarted ? "timeout" : "unavailable"]);
  return (answer as readonly Term[])[1] as readonly WorkOutcome[];
}

/** The module of a kind of coordinator; list it in a scenario's code. */
export function defineCoordinator(kind: string): Module {
  return defineHelper<Coordinator>(kind, (ctx, message, before) => {
    const workers = message === RUN ? startWorkers(ctx, kind, before) : before.workers.map(noting(message));
    if (message !== "deadline" && workers.some(({ outcome }) => outcome === null))
      return { ...before, workers };
    for (const { pid, outcome } of workers) if (outcome === null) ctx.exit(pid, "kill");
    ctx.send(before.replyTo, [before.replyTo, workers.map(({ outcome }) => outcome ?? ["error", "timeout"])]);
    return undefined;
  });
}

function startWorkers(ctx: Context, kind: string, { jobs, deadlineUs }: Coordinator): Coordinator["workers"] {
  ctx.trapExit(true);
  ctx.sendAfter(Math.max(0, deadlineUs - ctx.now()), ctx.self, "deadline");
  return jobs.map((job) => ({ ...taskAsync(ctx, job, `${kind} worker`), outcome: null }));
}

type Worker = Coordinator["workers"][number];

function noting(message: Term): (worker: Worker) => Worker {
  return (worker) => {
    if (worker.outcome !== null) return worker;
    if (isTagged(message, worker.ref)) return { ...worker, outcome: ["ok", message[1]] };
    const hasEnded = isTagged(message, "DOWN") && message[1] === worker.ref;
    return hasEnded ? { ...worker, outcome: ["error", ["crashed", message[4]]] } : worker;
  };
}
