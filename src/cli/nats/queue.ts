/**
 * The streams and subjects on the server: a work queue of jobs, and a store for users' files and results.
 *
 * Invariants: a job's subject is a hash of its content, and holds at most one message, so submitting it twice is harmless.
 * Each version of the program has its own queues, so no worker is handed a job of another.
 */

/**
 * `--nats` uses two streams. They are created on first use, and left as they are if they exist. An account with
 * `max_bytes_required` must create them itself.
 *
 * | name | subjects | settings |
 * |---|---|---|
 * | `MABEAM_JOBS` | `mabeam.jobs.>` | `retention: workqueue`, `max_msgs_per_subject: 1`, `discard: new`, `discard_new_per_subject: true`, `max_age` of 7 days |
 * | `MABEAM_DATA` | `mabeam.data.>` | `max_msgs_per_subject: 1`, `max_age` of 7 days; with a limit, also `discard: new`, or it drops the results that a resumed command needs |
 *
 * | limit | effect |
 * |---|---|
 * | the server's `max_payload`, a stream's `max_msg_size` | Files and results are split to fit. A job is one message, which must fit. It is usually a few kB, but a job of `measure` holds the whole plan. |
 * | `max_bytes` or `max_msgs` of `MABEAM_JOBS` | A command hands out no more jobs at a time than fit. |
 * | `max_bytes` or `max_msgs` of `MABEAM_DATA` | It must hold the files and all results of the running commands. |
 *
 * @format NATS streams
 */

import { createHash } from "node:crypto";
import {
  AckPolicy,
  type Consumer,
  DiscardPolicy,
  JetStreamApiError,
  RetentionPolicy,
  type StreamConfig,
} from "@nats-io/jetstream";
import { nanos } from "@nats-io/nats-core";
import { messageOf } from "#api/node/subcommand.ts";
import type { Connection } from "./connect.ts";
import { describeStream, SizeLimitError } from "./refusals.ts";
import { ACK_WAIT_MS } from "./waits.ts";

const JOBS = "MABEAM_JOBS";
const DATA = "MABEAM_DATA";

/** Commands ask here which workers there are. */
export const WORKERS_SUBJECT = "mabeam.workers";

export interface WorkerInfo {
  readonly name: string;
  readonly version: string;
  readonly threads: number;
  readonly allowsCode: boolean;
  /** Why the worker has given up a job of the command that asks. */
  readonly refusal?: string | undefined;
}

/** Where a command hears the workers' answers. */
export function inboxOf(run: string): string {
  return `_INBOX.mabeam.${run}.workers`;
}

/** Jobs that run a user's code wait apart, for the workers that allow it. */
export type QueueName = "builtin" | "code";

const KEPT_MS = 7 * 24 * 3_600_000;
/** Room for the headers and the count of parts within the limit for one message. */
const HEADROOM_BYTES = 64;
/** A stream's max_bytes also counts each message's subject and record header. */
const RECORD_BYTES = 192;
const SUBJECT_FULL = 10_077;

export function hashOf(value: unknown): string {
  return createHash("sha256").update(JSON.stringify(value)).digest("hex").slice(0, 24);
}

export async function ensureStreams({ manager, streams: configs }: Connection): Promise<void> {
  const shared = { max_age: nanos(KEPT_MS), max_msgs_per_subject: 1 };
  const streams = [
    { ...shared, name: DATA, subjects: ["mabeam.data.>"] },
    {
      ...shared,
      name: JOBS,
      subjects: ["mabeam.jobs.>"],
      retention: RetentionPolicy.Workqueue,
      discard: DiscardPolicy.New,
      discard_new_per_subject: true,
    },
  ];
  // One that exists is left as it is: an operator may have given it replicas or limits.
  const known = await manager.streams.list("mabeam.>").next();
  for (const stream of streams) {
    const { config } =
      known.find((info) => info.config.name === stream.name) ??
      (await manager.streams.add(stream).catch(failedTo(`create the stream ${stream.name}`)));
    configs.set(stream.name, config);
  }
}

function failedTo(what: string): (error: unknown) => never {
  return (error) => {
    throw new Error(`cannot ${what}: ${messageOf(error)}`, { cause: (error as Error).cause });
  };
}

function configOf({ streams }: Connection, stream: string): StreamConfig {
  return streams.get(stream) as StreamConfig;
}

export function describeDataStream(connection: Connection): string {
  return describeStream(configOf(connection, DATA));
}

/** The most that one message of a stream can carry, and the setting that limits it. */
function roomIn(connection: Connection, stream: string): { readonly bytes: number; readonly limit: string } {
  const payload = connection.nats.info?.max_payload ?? 65_536;
  const size = configOf(connection, stream).max_msg_size;
  return size > 0 && size < payload
    ? { bytes: size - HEADROOM_BYTES, limit: `max_msg_size of the stream ${stream} is ${size}` }
    : { bytes: payload - HEADROOM_BYTES, limit: `the server's max_payload is ${payload}` };
}

/** How many such values a stream holds. Beyond that, one that discards old messages drops them without an error. */
function capacityOf({ max_bytes, max_msgs }: StreamConfig, bytes: number, parts: number): number {
  const byBytes = max_bytes > 0 ? max_bytes / (bytes + parts * RECORD_BYTES) : Number.POSITIVE_INFINITY;
  return Math.floor(Math.min(byBytes, max_msgs > 0 ? max_msgs / parts : Number.POSITIVE_INFINITY));
}

/** How many such jobs the queue holds; throws if not even one. */
export function queueCapacity(connection: Connection, job: unknown): number {
  const [{ length }, room, config] = [encode(job), roomIn(connection, JOBS), configOf(connection, JOBS)];
  if (length > room.bytes)
    throw new SizeLimitError(`a job needs a message of ${length + HEADROOM_BYTES} bytes, but ${room.limit}`);
  const capacity = capacityOf(config, length, 1);
  if (capacity === 0)
    throw new SizeLimitError(`a job of ${length} bytes does not fit the stream ${describeStream(config)}`);
  return capacity;
}

export function queueSubject(version: string, queue: QueueName): string {
  return `mabeam.jobs.${hashOf(version)}.${queue}`;
}

/** All workers of one version share it. */
export async function consumerOf(
  connection: Connection,
  version: string,
  queue: QueueName,
): Promise<Consumer> {
  await ensureStreams(connection);
  const info = await connection.manager.consumers.add(JOBS, {
    durable_name: `${queue}_${hashOf(version)}`,
    filter_subject: `${queueSubject(version, queue)}.>`,
    ack_policy: AckPolicy.Explicit,
    ack_wait: nanos(ACK_WAIT_MS),
    max_ack_pending: 100_000,
    max_waiting: 100_000,
    inactive_threshold: nanos(KEPT_MS),
  });
  return connection.manager.jetstream().consumers.getConsumerFromInfo(info);
}

export async function submit(connection: Connection, subject: string, job: unknown): Promise<void> {
  try {
    await connection.manager.jetstream().publish(subject, encode(job));
  } catch (error) {
    const isQueued =
      error instanceof JetStreamApiError && error.code === SUBJECT_FULL && /per subject/.test(error.message);
    if (!isQueued) failedTo(`add a job to the stream ${describeStream(configOf(connection, JOBS))}`)(error);
  }
}

export function dataSubject(run: string, key: string): string {
  return `mabeam.data.${run}.${key}`;
}

/** A value of any size. The first part goes last and starts with the number of parts, so a value is whole or absent. */
export async function store(connection: Connection, subject: string, value: unknown): Promise<void> {
  const { manager } = connection;
  const [bytes, room, stream] = [encode(value), roomIn(connection, DATA), describeDataStream(connection)];
  if (room.bytes <= 0) throw new SizeLimitError(`no data fits in a message: ${room.limit}`);
  const count = Math.ceil(bytes.length / room.bytes);
  if (capacityOf(configOf(connection, DATA), bytes.length, count) === 0)
    throw new SizeLimitError(`${bytes.length} bytes do not fit the stream ${stream}`);
  const part = (index: number): Uint8Array => bytes.subarray(index * room.bytes, (index + 1) * room.bytes);
  const head = Buffer.alloc(4);
  head.writeUInt32BE(count);
  const client = manager.jetstream();
  try {
    for (let index = 1; index < count; index++) await client.publish(`${subject}.${index}`, part(index));
    await client.publish(subject, Buffer.concat([head, part(0)]));
  } catch (error) {
    // The parts without their first would keep a full stream full.
    if (count > 1 && error instanceof JetStreamApiError)
      await manager.streams.purge(DATA, { filter: `${subject}.*` }).catch(() => undefined);
    failedTo(`store ${bytes.length} bytes in the stream ${stream}`)(error);
  }
}

/** A full stream drops its oldest messages first, and the second part is a value's oldest. */
export async function isStored(connection: Connection, subject: string): Promise<boolean> {
  const head = await readPart(connection, subject);
  if (head === undefined) return false;
  return Buffer.from(head).readUInt32BE() === 1 || (await readPart(connection, `${subject}.1`)) !== undefined;
}

async function readPart({ manager }: Connection, subject: string): Promise<Uint8Array | undefined> {
  return (await manager.streams.getMessage(DATA, { last_by_subj: subject }))?.data;
}

/** Undefined when there is none. `first` saves a request where that part is known already. */
export async function load(connection: Connection, subject: string, first?: Uint8Array): Promise<unknown> {
  const head = first ?? (await readPart(connection, subject));
  if (head === undefined) return undefined;
  const parts = [head.subarray(4)];
  for (let index = 1; index < Buffer.from(head).readUInt32BE(); index++) {
    const part = await readPart(connection, `${subject}.${index}`);
    if (part === undefined) return undefined;
    parts.push(part);
  }
  return decode(Buffer.concat(parts));
}

/** One by one: after a purge of some subjects, nats-server 2.9.10 never delivers the waiting jobs of other commands. */
export async function removeJobs({ manager }: Connection, queue: string, run: string): Promise<void> {
  const { streams } = manager;
  const { state } = await streams.info(JOBS, { subjects_filter: `${queue}.${run}.*` });
  // A worker may finish a job meanwhile, which removes it.
  await Promise.allSettled(
    Object.keys(state.subjects ?? {}).map(async (subject) => {
      const job = await streams.getMessage(JOBS, { last_by_subj: subject });
      if (job !== null) await streams.deleteMessage(JOBS, job.seq, false);
    }),
  );
}

/** Removes a run's files and results. */
export async function removeData({ manager }: Connection, run: string): Promise<void> {
  await manager.streams.purge(DATA, { filter: dataSubject(run, ">") });
}

/** JSON that also keeps NaN, the infinities and −0. */
function encode(value: unknown): Uint8Array {
  const keep = (_key: string, one: unknown): unknown => {
    if (Object.is(one, -0)) return { $number: "-0" };
    return typeof one === "number" && !Number.isFinite(one) ? { $number: String(one) } : one;
  };
  return Buffer.from(JSON.stringify(value, keep));
}

export function decode(bytes: Uint8Array): unknown {
  return JSON.parse(Buffer.from(bytes).toString(), (_key, one: { $number?: unknown } | null) =>
    typeof one?.$number === "string" ? Number(one.$number) : one,
  );
}
