/** One thread of a worker. It is replaced for each set of users' files, so that no command's code meets another's. */

import { Worker } from "node:worker_threads";
import { err, type Result } from "../../engine/base/index.ts";
import { messageOf } from "../../host/node/subcommand.ts";
import type { JobFiles, RemoteJob } from "./job.ts";

/** Beside the bundle of the program. */
const ENTRY = "job.node-worker.js";

export class JobThread {
  private current: { readonly key: string; readonly worker: Worker } | undefined;
  private settle = (_result: Result<unknown>): void => undefined;

  hasFiles(key: string): boolean {
    return this.current?.key === key;
  }

  async restart(key: string, files: JobFiles): Promise<void> {
    await this.end();
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("NATS_")));
    const worker = new Worker(new URL(ENTRY, import.meta.url), { workerData: files, env });
    const died = (reason: string): void => {
      if (this.current?.worker !== worker) return;
      this.current = undefined;
      this.settle(err(`the worker's thread stopped: ${reason}`));
    };
    worker.on("message", (result: Result<unknown>) => this.settle(result));
    worker.on("error", (error) => died(messageOf(error)));
    worker.on("exit", (code) => died(`exit code ${code}`));
    this.current = { key, worker };
  }

  /** One job at a time, after `restart`. */
  run(job: RemoteJob): Promise<Result<unknown>> {
    return new Promise((resolve) => {
      this.settle = resolve;
      this.current?.worker.postMessage(job);
    });
  }

  async end(): Promise<void> {
    const worker = this.current?.worker;
    this.current = undefined;
    await worker?.terminate();
  }
}
