/** One thread of a worker. It is replaced for each set of users' files, so that no command's code meets another's. */

import { ensure, err, type Result } from "../../engine/base/index.ts";
import { messageOf } from "../../host/node/subcommand.ts";
import type { RemoteWorker } from "../../host/remote-worker.ts";
import { startRemote } from "../thread.ts";
import type { JobFiles, RemoteJob } from "./job.ts";

export type RunJob = (job: RemoteJob) => Promise<Result<unknown>>;

export class JobThread {
  private current: { readonly key: string; readonly thread: RemoteWorker<RunJob> } | undefined;

  hasFiles(key: string): boolean {
    return this.current?.key === key && !this.current.thread.hasDied();
  }

  async restart(key: string, files: JobFiles): Promise<void> {
    await this.end();
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("NATS_")));
    this.current = { key, thread: startRemote<RunJob>("job.node-worker.js", { workerData: files, env }) };
  }

  /** One job at a time, after `restart`. */
  run(job: RemoteJob): Promise<Result<unknown>> {
    return ensure(this.current, "a job needs a thread")
      .thread.call<Result<unknown>>((run) => run(job))
      .catch((error: unknown) => err(`the worker's thread stopped: ${messageOf(error)}`));
  }

  async end(): Promise<void> {
    const thread = this.current?.thread;
    this.current = undefined;
    await thread?.end();
  }
}
