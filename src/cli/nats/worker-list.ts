/** The workers that a command knows of. It tells the user about those that it refuses, and when there is none. */

import type { Msg, NatsConnection } from "@nats-io/nats-core";
import { note } from "#api/node/subcommand.ts";
import { WORKERS_SUBJECT, type WorkerInfo } from "./queue.ts";

const WINDOW_MIN = 8;

/** For text from another machine: short, and without characters that a terminal would act on. */
export function printable(text: unknown, lengthMax = 80): string {
  return String(text)
    .replace(/[^\x20-\x7e]/g, "?")
    .slice(0, lengthMax);
}

export class WorkerList {
  private readonly version: string;
  private readonly needsCode: boolean;
  private readonly refused = new Set<string>();
  /** Of the workers that answered the last question and the one before. */
  private threads = 0;
  private threadsBefore = 0;
  private asked = 0;
  private isWaiting = false;

  constructor(version: string, needsCode: boolean) {
    this.version = version;
    this.needsCode = needsCode;
  }

  ask(nats: NatsConnection, inbox: string): void {
    const isWaiting = this.asked++ > 0 && this.threads + this.threadsBefore === 0;
    if (isWaiting && !this.isWaiting)
      note(
        `waiting for a worker; start one with: mabeam worker --nats URL${this.needsCode ? " --allow-code" : ""}`,
      );
    this.isWaiting = isWaiting;
    [this.threadsBefore, this.threads] = [this.threads, 0];
    nats.publish(WORKERS_SUBJECT, this.version, { reply: inbox });
  }

  /** Answers why the worker has given up a job, if it has. */
  hear(reply: Msg): string | undefined {
    const worker = infoOf(reply);
    if (worker === undefined) return undefined;
    const reason = this.whyRefused(worker);
    if (reason === undefined) this.threads += Number(worker.threads) || 1;
    else if (!this.refused.has(worker.name)) {
      this.refused.add(worker.name);
      note(`refused worker ${printable(worker.name)}: ${reason}`);
    }
    // An answer to the first question is about an earlier run of the same command.
    if (worker.refusal === undefined || this.asked === 1) return undefined;
    return `the NATS server refuses worker ${printable(worker.name)}: ${printable(worker.refusal, 300)}`;
  }

  /**
   * How many jobs to keep handed out, so that each thread finds its next one waiting. A thread still waits two round trips for
   * each job, to fetch it and to store its result.
   */
  window(): number {
    return Math.max(WINDOW_MIN, 2 * Math.max(this.threads, this.threadsBefore));
  }

  private whyRefused({ version, allowsCode }: WorkerInfo): string | undefined {
    if (version !== this.version)
      return `it has version ${printable(version)}, and this command has ${this.version}`;
    return this.needsCode && !allowsCode
      ? "these jobs run your code, and it was started without --allow-code"
      : undefined;
  }
}

/** Undefined also for the server's empty reply that nobody listens. */
function infoOf(reply: Msg): WorkerInfo | undefined {
  try {
    return reply.json<WorkerInfo | null>() ?? undefined;
  } catch {
    return undefined;
  }
}
