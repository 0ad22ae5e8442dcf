/**
 * The streams and subjects on the server: a work queue of jobs, and a store for users' files and results.
 *
 * Invariants: a job's subject is a hash of its content, and holds at most one message, so submitting it twice is harmless.
 * Each version of the program has its own queues, so no worker is handed a job of another.
 */

import { createHash } from "node:crypto";
import {
  AckPolicy,
  type Consumer,
  DiscardPolicy,
  JetStreamApiError,
  RetentionPolicy,
} from "@nats-io/jetstream";
import { nanos } from "@nats-io/nats-core";
import type { Connection } from "./connect.ts";

const JOBS = "MABEAM_JOBS";
const DATA = "MABEAM_DATA";

/** Commands ask here which workers there are. */
export const WORKERS_SUBJECT = "mabeam.workers";

export interface WorkerInfo {
  readonly name: string;
  readonly version: string;
  readonly threads: number;
  readonly allowsCode: boolean;
}

/** Jobs that run a user's code wait apart, for the workers that allow it. */
export type QueueName = "builtin" | "code";

/** A job goes to another worker when its worker has been silent for this long. */
export const ACK_WAIT_MS = 5_000;
const KEPT_MS = 7 * 24 * 3_600_000;
/** Room for headers within the server's limit for one message. */
const HEADROOM_BYTES = 1_024;
const SUBJECT_FULL = 10_077;

export function hashOf(value: unknown): string {
  return createHash("sha256").update(JSON.stringify(value)).digest("hex").slice(0, 24);
}

export async function ensureStreams({ manager }: Connection): Promise<void> {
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
  const known = await manager.streams.names("mabeam.>").next();
  for (const stream of streams) if (!known.includes(stream.name)) await manager.streams.add(stream);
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

export async function submit({ manager }: Connection, subject: string, job: unknown): Promise<void> {
  try {
    await manager.jetstream().publish(subject, encode(job));
  } catch (error) {
    const isQueued =
      error instanceof JetStreamApiError && error.code === SUBJECT_FULL && /per subject/.test(error.message);
    if (!isQueued) throw error;
  }
}

export function dataSubject(run: string, key: string): string {
  return `mabeam.data.${run}.${key}`;
}

/** A value of any size. The first part goes last and starts with the number of parts, so a value is whole or absent. */
export async function store({ nats, manager }: Connection, subject: string, value: unknown): Promise<void> {
  const bytes = encode(value);
  const partBytes = (nats.info?.max_payload ?? 65_536) - HEADROOM_BYTES;
  const count = Math.ceil(bytes.length / partBytes);
  const part = (index: number): Uint8Array => bytes.subarray(index * partBytes, (index + 1) * partBytes);
  const client = manager.jetstream();
  for (let index = 1; index < count; index++) await client.publish(`${subject}.${index}`, part(index));
  const head = Buffer.alloc(4);
  head.writeUInt32BE(count);
  await client.publish(subject, Buffer.concat([head, part(0)]));
}

export async function readPart({ manager }: Connection, subject: string): Promise<Uint8Array | undefined> {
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

/** Removes a run's waiting jobs, files and results. */
export async function forget({ manager }: Connection, queue: string, run: string): Promise<void> {
  await manager.streams.purge(JOBS, { filter: `${queue}.${run}.*` });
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
