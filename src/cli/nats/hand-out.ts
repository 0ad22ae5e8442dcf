/**
 * The command's side: hands jobs to workers and collects their results.
 *
 * Invariants: results are heard once each and in the order of the jobs, however often a job was run. They stay on the
 * server until the command ends, which is how an interrupted one resumes.
 */

import { randomUUID } from "node:crypto";
import { type Msg, type NatsConnection, RequestError, type Subscription } from "@nats-io/nats-core";
import type { NatsServer } from "#api/node/nats-options.ts";
import { note } from "#api/node/subcommand.ts";
import { pluralize, type Result } from "#beam/base/index.ts";
import { type Connection, connectTo } from "./connect.ts";
import { type JobFiles, type JobMessage, type RemoteJob, VERSION } from "./job.ts";
import {
  dataSubject,
  describeDataStream,
  ensureStreams,
  hashOf,
  inboxOf,
  isStored,
  load,
  queueCapacity,
  queueSubject,
  removeData,
  removeJobs,
  store,
  submit,
} from "./queue.ts";
import { refusalIn, SizeLimitError, watchRefusals } from "./refusals.ts";
import { RECHECK_AFTER_MS, REFUSED_FOR_MS, SWEEP_EVERY_MS } from "./waits.ts";
import { WorkerList } from "./worker-list.ts";

export interface Work<J, R> {
  readonly jobs: Iterable<J>;
  /** Where `jobs` is no array: what, beside the first job, tells this command from others. */
  readonly scope?: unknown;
  readonly toRemote: (job: J) => RemoteJob;
  readonly files: JobFiles;
  /** The jobs' inputs hold Elixir code, so they need the same workers as files of code do. */
  readonly hasConsoleEntries?: boolean;
  /** Answers false when the rest is not needed. */
  readonly hear: (result: R, job: J) => boolean;
  /** Only workers that give this as their version get the jobs. */
  readonly version?: string;
}

const RECONNECT_FOR_MS = 60_000;
/** Of files and results that were stored and then gone, with no result heard in between. */
const LOSSES_MAX = 3;

export async function handOut<J, R>(server: NatsServer, work: Work<J, R>): Promise<void> {
  const connection = await connectTo(server, RECONNECT_FOR_MS);
  try {
    await new Dispatcher(connection, work).run();
  } finally {
    await connection.nats.close();
  }
}

function refused(reason: string): string {
  return `the NATS server refuses the jobs: ${reason}`;
}

interface Entry<J> {
  readonly job: J;
  readonly message: JobMessage;
  result?: Result<unknown>;
  /** When, and on which connection, it was last known to be queued. */
  checked?: { readonly atMs: number; readonly link: string } | undefined;
}

class Dispatcher<J, R> {
  private readonly connection: Connection;
  private readonly work: Work<J, R>;
  private readonly workers: WorkerList;
  private readonly queue: string;
  private readonly filesKey: string;
  private readonly upcoming: Iterator<J>;
  private next: IteratorResult<J>;
  private runId: string;
  /** Handed out and not yet heard, in order. */
  private readonly entries: Entry<J>[] = [];
  private resumed = 0;
  private capacity = Number.POSITIVE_INFINITY;
  /** Since when requests have been refused, with no result heard and no sweep completed. */
  private refusedSinceMs: number | undefined;
  private losses = 0;
  private isSweeping = false;
  private fatal: string | undefined;
  private wake = (): void => undefined;

  constructor(connection: Connection, work: Work<J, R>) {
    const { version = VERSION, files } = work;
    this.connection = connection;
    this.work = work;
    const needsCode = files.code !== undefined || work.hasConsoleEntries === true;
    this.workers = new WorkerList(version, needsCode);
    this.queue = queueSubject(version, needsCode ? "code" : "builtin");
    this.filesKey = hashOf(files);
    this.upcoming = work.jobs[Symbol.iterator]();
    this.next = this.upcoming.next();
    const known: readonly J[] = Array.isArray(work.jobs)
      ? work.jobs
      : this.next.done
        ? []
        : [this.next.value];
    this.runId = hashOf([version, this.filesKey, work.scope, known.map(work.toRemote)]);
  }

  async run(): Promise<void> {
    const { nats } = this.connection;
    void watchRefusals(nats, (reason) => this.abort(refused(reason)));
    this.runId = await claimRun(nats, this.runId);
    const inbox = inboxOf(this.runId);
    nats.subscribe(inbox, { callback: (error, reply) => void (error ?? this.onWorker(reply)) });
    nats.subscribe(dataSubject(this.runId, "*"), {
      callback: (error, stored) => void (error ?? this.onStored(stored)),
    });
    void nats.closed().then(() => this.abort("the NATS server did not come back"));
    this.workers.ask(nats, inbox);
    await this.prepare().catch(async (error: unknown) => {
      const reason = await refusalIn(nats, error);
      throw new Error(this.fatal ?? (reason === undefined ? "the NATS server went away" : refused(reason)));
    });
    const timer = setInterval(() => void this.sweep(inbox), SWEEP_EVERY_MS);
    const error = await this.collect().finally(() => {
      clearInterval(timer);
      // What is left behind expires, so a server that has just gone away is no reason to fail.
      return removeJobs(this.connection, this.queue, this.runId).catch(() => undefined);
    });
    if (this.resumed > 0) note(`resumed: ${pluralize(this.resumed, "job was", "jobs were")} done already`);
    await removeData(this.connection, this.runId).catch(() => undefined);
    if (error !== undefined) throw new Error(error);
  }

  /** Ends with the error of the first job that failed, if one did. */
  private async collect(): Promise<string | undefined> {
    for (;;) {
      for (let first = this.entries[0]; first?.result !== undefined; first = this.entries[0]) {
        this.entries.shift();
        if (!first.result.ok) return first.result.error;
        if (!this.work.hear(first.result.value as R, first.job)) return undefined;
      }
      if (this.next.done && this.entries.length === 0) return undefined;
      if (this.fatal !== undefined) throw new Error(`${this.fatal}. Run the same command again to resume.`);
      this.fill();
      await new Promise<void>((resolve) => {
        this.wake = resolve;
      });
    }
  }

  private fill(): void {
    for (let open = this.open().length; !this.next.done; open++) {
      if (open >= Math.min(this.workers.window(), this.capacity)) return;
      const job = this.work.toRemote(this.next.value);
      const entry = {
        job: this.next.value,
        message: { run: this.runId, id: hashOf(job), files: this.filesKey, job },
      };
      this.capacity = queueCapacity(this.connection, entry.message);
      this.entries.push(entry);
      this.next = this.upcoming.next();
      // After a failure the next sweep tries again.
      this.findOrSubmit(entry).then(
        (isFound) => {
          this.resumed += Number(isFound);
        },
        (error: unknown) => this.onFailure(error),
      );
    }
  }

  private open(): readonly Entry<J>[] {
    return this.entries.filter(({ result }) => result === undefined);
  }

  /** True if the files had to be stored. */
  private async prepare(): Promise<boolean> {
    const subject = dataSubject(this.runId, this.filesKey);
    await ensureStreams(this.connection);
    if (await isStored(this.connection, subject)) return false;
    await store(this.connection, subject, this.work.files);
    return true;
  }

  /** True if the result was there. */
  private async findOrSubmit(entry: Entry<J>): Promise<boolean> {
    const { message } = entry;
    const checked = { atMs: performance.now(), link: this.link() };
    const result = await load(this.connection, dataSubject(this.runId, message.id));
    if (result === undefined)
      await submit(this.connection, `${this.queue}.${this.runId}.${message.id}`, message);
    else this.settle(message.id, result);
    entry.checked = checked;
    return result !== undefined;
  }

  /** Changes with every reconnection. */
  private link(): string {
    const { info } = this.connection.nats;
    return `${info?.server_id} ${info?.client_id}`;
  }

  private isDue({ checked }: Entry<J>): boolean {
    return checked?.link !== this.link() || performance.now() - checked.atMs > RECHECK_AFTER_MS;
  }

  private settle(id: string, result: unknown): void {
    for (const entry of this.entries) if (entry.message.id === id) entry.result ??= result as Result<unknown>;
    [this.refusedSinceMs, this.losses] = [undefined, 0];
    this.wake();
  }

  private onStored({ subject, data }: Msg): void {
    const id = subject.slice(subject.lastIndexOf(".") + 1);
    if (id === this.filesKey) return;
    load(this.connection, subject, data).then(
      (result) => (result === undefined ? this.onLoss(id) : this.settle(id, result)),
      () => this.recheck(id),
    );
  }

  /** Has the next sweep look up this job, or all. */
  private recheck(id?: string): void {
    for (const entry of this.entries)
      if (id === undefined || entry.message.id === id) entry.checked = undefined;
  }

  /** A result is gone, or without `id` the files. A worker drops a job whose files are missing. */
  private onLoss(id?: string): void {
    this.recheck(id);
    if (++this.losses >= LOSSES_MAX)
      this.abort(
        `the stream ${describeDataStream(this.connection)} drops files or results before they are read`,
      );
  }

  private onWorker(reply: Msg): void {
    const refusal = this.workers.hear(reply);
    if (refusal !== undefined) this.abort(refusal);
    this.wake();
  }

  private async sweep(inbox: string): Promise<void> {
    if (this.connection.nats.isClosed()) return;
    this.workers.ask(this.connection.nats, inbox);
    if (this.isSweeping) return;
    this.isSweeping = true;
    try {
      if (await this.prepare()) this.onLoss();
      const due = this.open().filter((entry) => this.isDue(entry));
      await Promise.all(due.map((entry) => this.findOrSubmit(entry)));
      this.refusedSinceMs = undefined;
    } catch (error) {
      await this.onFailure(error);
    }
    this.isSweeping = false;
  }

  private async onFailure(error: unknown): Promise<void> {
    const reason = await refusalIn(this.connection.nats, error);
    const nowMs = performance.now();
    const sinceMs = this.refusedSinceMs ?? nowMs;
    this.refusedSinceMs = reason === undefined ? undefined : sinceMs;
    if (reason !== undefined && (error instanceof SizeLimitError || nowMs - sinceMs >= REFUSED_FOR_MS))
      this.abort(refused(reason));
  }

  private abort(reason: string): void {
    this.fatal ??= reason;
    this.wake();
  }
}

// A run's id names its jobs, files and results on the server.
//
// Invariant: no two running commands hold the same id, so none can remove what another needs. Holding an id is a
// subscription, which ends with the command however that ends.

const ANSWER_MS = 2_000;

/** Where the holder of a run's id listens. */
function holderOf(run: string): string {
  return `_INBOX.mabeam.${run}`;
}

/**
 * `wanted`, under which an interrupted command finds its results again; or a new id while another command holds that one.
 * The connection must not hear its own messages.
 */
async function claimRun(nats: NatsConnection, wanted: string): Promise<string> {
  // Of two commands that subscribe before they ask, at least one finds the other.
  const subscription = hold(nats, wanted);
  const isFree = await nats.request(holderOf(wanted), "", { timeout: ANSWER_MS }).then(
    () => false,
    (error: unknown) => error instanceof RequestError && error.isNoResponders(),
  );
  if (isFree) return wanted;
  subscription.unsubscribe();
  return hashOf(randomUUID());
}

function hold(nats: NatsConnection, run: string): Subscription {
  return nats.subscribe(holderOf(run), { callback: (error, question) => void (error ?? question.respond()) });
}
