/**
 * The worker's side: takes jobs from the server and runs each on a thread.
 *
 * Invariant: a job is acknowledged only after its result is stored, so one whose worker dies is handed to another.
 */

import { hostname } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import type { Consumer, JsMsg } from "@nats-io/jetstream";
import type { NatsServer } from "#api/node/nats-options.ts";
import { messageOf, note } from "#api/node/subcommand.ts";
import { ensure, err, type Result } from "#beam/base/index.ts";
import { needsConsole } from "#beam/world/console.ts";
import type { RemoteWorker } from "#worker/remote-worker.ts";
import { startRemote } from "../thread.ts";
import { type Connection, connectTo } from "./connect.ts";
import type { JobFiles, JobMessage, RemoteJob } from "./job.ts";
import {
  consumerOf,
  dataSubject,
  decode,
  ensureStreams,
  inboxOf,
  isStored,
  load,
  type QueueName,
  store,
  WORKERS_SUBJECT,
  type WorkerInfo,
} from "./queue.ts";
import { refusalIn, SizeLimitError, watchRefusals } from "./refusals.ts";
import { ACK_WAIT_MS, LINGER_MS, REFUSED_FOR_MS } from "./waits.ts";
import { printable } from "./worker-list.ts";

export interface WorkerOptions extends Omit<WorkerInfo, "name" | "refusal"> {
  readonly onJob?: (message: JobMessage, result: Result<unknown>, ms: number) => void;
}

export interface RunningWorker {
  readonly name: string;
  /** Settles when it has stopped; with the reason, if the server ended the connection for good or its account cannot work. */
  readonly stopped: Promise<string | undefined>;
  /** Hands its jobs back. */
  readonly stop: () => Promise<void>;
}

const PULL_MS = 2_000;
const RETRY_MS = 500;
/** A job that has been delivered this often without a result probably kills its workers. */
const DELIVERIES_MAX = 10;
const REFUSALS_MAX = 100;

interface Shared {
  readonly connection: Connection;
  readonly options: WorkerOptions;
  readonly held: Set<JsMsg>;
  /** Why a job was given up, by the inbox of its command, until that command has been told. */
  readonly refusals: Map<string, string>;
  /** The run of the job that was taken last. */
  lastRun?: string;
  /** Why this worker's account cannot work. It then takes no further job. */
  fatal?: string;
  isStopping: boolean;
}

export async function startWorker(server: NatsServer, options: WorkerOptions): Promise<RunningWorker> {
  const { version, threads, allowsCode } = options;
  const connection = await connectTo(server, Number.POSITIVE_INFINITY);
  const { nats } = connection;
  const queues: readonly QueueName[] = allowsCode ? ["builtin", "code"] : ["builtin"];
  const shared: Shared = { connection, options, held: new Set(), refusals: new Map(), isStopping: false };
  const name = `${hostname()}/${process.pid}`;
  const pool: JobThread[] = [];
  void watchRefusals(nats, (reason) => {
    if (shared.fatal !== undefined) return;
    shared.fatal = reason;
    if (shared.lastRun !== undefined) giveUp(shared, shared.lastRun, reason);
    setTimeout(() => void stop(shared), LINGER_MS).unref();
  });
  try {
    for (const queue of queues) {
      const consumer = await consumerOf(connection, version, queue);
      const added = Array.from({ length: threads }, () => new JobThread());
      for (const thread of added) void takeJobs(shared, { queue, consumer, thread });
      pool.push(...added);
    }
  } catch (error) {
    await nats.close();
    throw new Error(`cannot open the job queue at ${server.address}: ${messageOf(error)}`);
  }
  answerCommands(shared, { name, version, threads, allowsCode });
  const heartbeat = setInterval(() => {
    if (!nats.isClosed()) for (const message of shared.held) message.working();
  }, ACK_WAIT_MS / 4);
  const stopped = nats.closed().then(async (error) => {
    shared.isStopping = true;
    clearInterval(heartbeat);
    await Promise.all(pool.map((thread) => thread.end()));
    if (shared.fatal !== undefined) return `the NATS server refuses this worker: ${shared.fatal}`;
    return error ? `the server closed the connection: ${messageOf(error)}` : undefined;
  });
  return { name, stopped, stop: () => stop(shared).then(async () => void (await stopped)) };
}

async function stop(shared: Shared): Promise<void> {
  const { nats } = shared.connection;
  if (shared.isStopping) return;
  shared.isStopping = true;
  // With a delay, or the server would hand them straight to this worker's own open requests.
  for (const message of shared.held) message.nak(RETRY_MS);
  await Promise.race([nats.flush().catch(() => undefined), sleep(RETRY_MS)]);
  await nats.close();
}

/** The command learns of it with the answer to its next question: the streams may be what is refused. */
function giveUp({ refusals }: Shared, run: string, reason: string): void {
  if (refusals.size >= REFUSALS_MAX) refusals.clear();
  refusals.set(inboxOf(run), reason);
}

function answerCommands({ connection: { nats }, refusals }: Shared, info: WorkerInfo): void {
  const others = new Set<string>();
  nats.subscribe(WORKERS_SUBJECT, {
    callback(error, question) {
      if (error !== null) return;
      const inbox = question.reply ?? "";
      question.respond(JSON.stringify({ ...info, refusal: refusals.get(inbox) }));
      refusals.delete(inbox);
      const version = printable(question.string());
      if (version === printable(info.version) || others.has(version)) return;
      others.add(version);
      note(`refused by a command of version ${version}: this worker has version ${info.version}`);
    },
  });
}

interface Slot {
  readonly queue: QueueName;
  readonly thread: JobThread;
  consumer: Consumer;
}

async function takeJobs(shared: Shared, slot: Slot): Promise<void> {
  const { connection, options, held } = shared;
  while (!shared.isStopping && shared.fatal === undefined && !connection.nats.isClosed()) {
    try {
      const delivery = await slot.consumer.next({ expires: PULL_MS });
      if (delivery === null || shared.isStopping) continue;
      held.add(delivery);
      await handle(shared, slot.thread, delivery).finally(() => held.delete(delivery));
    } catch {
      // An outage, or a server that came back without its data. A job that was held is delivered again.
      await sleep(RETRY_MS, undefined, { ref: false });
      slot.consumer = await consumerOf(connection, options.version, slot.queue).catch(() => slot.consumer);
    }
  }
}

async function handle(shared: Shared, thread: JobThread, delivery: JsMsg): Promise<void> {
  const message = messageIn(delivery);
  if (message === undefined) return delivery.term();
  shared.lastRun = message.run;
  try {
    await runJob(shared, thread, { delivery, message });
  } catch (error) {
    if (shared.isStopping) return;
    note(`gave up a job: ${messageOf(error)}`);
    giveUp(shared, message.run, messageOf(error));
    // Another attempt would be refused as well. A command that misses the answer submits the job again.
    delivery.term();
  }
}

async function runJob(
  shared: Shared,
  thread: JobThread,
  { delivery, message }: { readonly delivery: JsMsg; readonly message: JobMessage },
): Promise<void> {
  const { connection, options } = shared;
  const subject = dataSubject(message.run, message.id);
  if (delivery.redelivered && (await persist(shared, () => isStored(connection, subject))))
    return delivery.ack();
  const { job } = message;
  if (job.kind === "trial" && needsConsole(job.order.inputs) && !options.allowsCode) return delivery.term();
  if (!thread.hasFiles(message.files)) {
    const filesSubject = dataSubject(message.run, message.files);
    const files = (await persist(shared, () => load(connection, filesSubject))) as JobFiles | undefined;
    // Its command has ended. One that still runs stores the files and submits the job again.
    if (files === undefined) return delivery.term();
    if (files.code !== undefined && !options.allowsCode) return delivery.term();
    await thread.restart(message.files, files);
  }
  const startedMs = performance.now();
  const result =
    delivery.info.deliveryCount > DELIVERIES_MAX
      ? err(`a job was handed out ${DELIVERIES_MAX} times, and no worker finished it`)
      : await thread.run(job);
  if (shared.isStopping) return;
  const ms = performance.now() - startedMs;
  await persist(shared, () => store(connection, subject, result));
  delivery.ack();
  options.onJob?.(message, result, ms);
}

/** Waits out an outage, so that the work is not lost. A refusal that lasts is thrown, in words. */
async function persist<T>(shared: Shared, request: () => Promise<T>): Promise<T> {
  const { connection } = shared;
  let refusedSinceMs: number | undefined;
  for (;;) {
    try {
      return await request();
    } catch (error) {
      const reason = await refusalIn(connection.nats, error);
      if (shared.isStopping || shared.fatal !== undefined) throw new Error(shared.fatal);
      if (error instanceof SizeLimitError && refusedSinceMs !== undefined) throw error;
      refusedSinceMs = reason === undefined ? undefined : (refusedSinceMs ?? performance.now());
      if (performance.now() - (refusedSinceMs ?? Number.POSITIVE_INFINITY) >= REFUSED_FOR_MS)
        throw new Error(reason);
      await sleep(RETRY_MS);
      // The streams' limits may have changed since they were read.
      await ensureStreams(connection).catch(() => undefined);
    }
  }
}

/** Undefined for a message that no command has sent. */
function messageIn({ data }: JsMsg): JobMessage | undefined {
  try {
    const message = decode(data) as JobMessage;
    const isValid = [message.run, message.id, message.files].every((key) => /^[0-9a-f]{24}$/.test(key));
    return isValid && typeof message.job.kind === "string" ? message : undefined;
  } catch {
    return undefined;
  }
}

type RunJob = (job: RemoteJob) => Promise<Result<unknown>>;

/** One thread of a worker. It is replaced for each set of users' files, so that no command's code meets another's. */
class JobThread {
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
