/**
 * The cluster's singleton jobs: servers that may run on any node. Every node declares them all at start; repeated declarations
 * are harmless.
 */

import { type Context, type Module, receiveWithin } from "#beam/kernel/index.ts";
import { type ChildSpec, defineServer, noreply, started } from "#beam/otp/index.ts";
import { type ClusterChild, startChild } from "#foundation/distributed-supervision/index.ts";

export const JOBS = ["backup", "billing", "mailer", "reports", "search", "thumbnails"] as const;

const WORK_EVERY_US = 200_000;
const ASK_AGAIN_US = 300_000;

type Job = { readonly id: string; readonly epoch: number; readonly rounds: number };

/** This job takes time to shut down, so moving it to another node has to wait. */
const SLOW_TO_END = "backup";
const END_WITHIN_US = 300_000;

/** Works in rounds. Its epoch is a fencing token, by which a resource could reject an older copy. */
const job = defineServer<Job>("cluster_job", {
  init(ctx, { id, epoch }: Pick<Job, "id" | "epoch">) {
    if (id === SLOW_TO_END) ctx.trapExit(true);
    ctx.sendAfter(WORK_EVERY_US, ctx.self, "work");
    return started({ id, epoch, rounds: 0 });
  },
  *terminate(_ctx, _reason, { id }) {
    if (id === SLOW_TO_END) yield* receiveWithin(END_WITHIN_US, () => false);
  },
  handleInfo(ctx, message, state) {
    if (message !== "work") return noreply(state);
    ctx.sendAfter(WORK_EVERY_US, ctx.self, "work");
    return noreply({ ...state, rounds: state.rounds + 1 });
  },
});

function childOf(id: string): ClusterChild {
  return { id, start: ["gen_server", "start_link", ["cluster_job", { id, epoch: "$epoch" }, { name: id }]] };
}

const describer: Module = {
  name: "job_describer",
  functions: {
    start_link: (ctx: Context) => [
      "ok",
      ctx.spawn(["job_describer", "describe", []], { link: true, label: "job_describer" }),
    ],
    *describe(ctx: Context) {
      for (const id of JOBS) {
        for (;;) {
          const answer = yield* startChild(ctx, childOf(id));
          if (answer.ok || answer.error === "already_present") break;
          yield* receiveWithin(ASK_AGAIN_US, () => false);
        }
      }
    },
  },
};

/** A process that declares the jobs and then exits. */
export function jobDescriberChild(): ChildSpec {
  return { id: "job_describer", start: ["job_describer", "start_link", []], restart: "transient" };
}

export const CLUSTER_JOB_MODULES: readonly Module[] = [job, describer];
