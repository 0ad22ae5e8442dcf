/**
 * A client of the config server that keeps working while the server is down. Its state is plain data that the owner
 * keeps in its own state, and no function waits.
 *
 * Invariants
 * - A cached value is never returned after its time to live.
 * - Writes reach the server in order, one at a time. Each is accepted, replaced by a later write to the same path, or
 *   ends in the dead letters.
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import { type Context, isTagged, type Ref, type Term } from "#beam/kernel/index.ts";
import { checkResponse, sameTerm, sendRequest } from "#beam/otp/index.ts";
import { reportDone, reportRefused } from "#beam/world/outcomes.ts";
import { type Destination, type Ticket, userRequestIn } from "#beam/world/requests.ts";
import { type PlatformError, platformError, reportFailure, retryDelayUs } from "../errors/index.ts";
import { CONFIG_SERVER, countOnNode, type Settings, type SettingValue } from "../service/index.ts";
import { awaitService, lookupService } from "../service-discovery/index.ts";
import { record } from "../telemetry/index.ts";
import { SETTINGS_ROW, SUPERSEDED } from "./config-server.ts";

/** The setting that says how long clients may use their cache. Without it in the schema, nothing is cached. */
export const CACHE_TTL = "config.cache_ttl_ms";

const QUEUE_MAX = 32;
const DEAD_LETTERS_KEPT = 8;
const RETRY = "config_retry";

/** For users' changes, as `["set_config", path, value]` or `[RESET_CONFIG]`. They wait in the queue for as long as the server is down. */
export const CONFIG_REQUESTS: Omit<Destination, "server"> = {
  stream: "config",
  patienceUs: Number.MAX_SAFE_INTEGER,
};

export const RESET_CONFIG = "reset_config";

type Change = {
  readonly path: string;
  readonly value: SettingValue;
  /** A reset waits in the same queue, so that it keeps its place among the writes. */
  readonly isReset?: true;
  /** Present when a user asked for it. */
  readonly $order?: Ticket;
};

const RESET: Change = { path: "all settings", value: "initial values", isReset: true };

type Write = Change & { readonly wasQueued: boolean };

export type DeadLetter = {
  readonly path: string;
  readonly value: SettingValue;
  readonly error: PlatformError;
};

export type ConfigClient = {
  /** Where the last read was answered from. */
  readonly mode: "live" | "cache" | "expired";
  readonly cache: { readonly settings: Settings; readonly readUs: number; readonly expiresUs: number } | null;
  /** Oldest first. The first one is in flight while there is a `request`. */
  readonly queue: readonly Write[];
  readonly request: Ref | null;
  readonly retryTimer: Ref | null;
  /** Failures in a row. */
  readonly attempts: number;
  /** The newest writes that can never succeed. */
  readonly deadLetters: readonly DeadLetter[];
  readonly cacheHits: number;
  readonly queued: number;
  readonly drained: number;
};

export function createConfigClient(): ConfigClient {
  const idle = { queue: [], request: null, retryTimer: null, attempts: 0, deadLetters: [] };
  return { mode: "live", cache: null, ...idle, cacheHits: 0, queued: 0, drained: 0 };
}

/** All settings: from the server, else from the cache, else the error `config_unavailable`. */
export function readSettings(
  ctx: Context,
  client: ConfigClient,
): readonly [ConfigClient, Result<Settings, PlatformError>] {
  if (lookupService(ctx, CONFIG_SERVER).ok) {
    const settings = ctx.tableGet(CONFIG_SERVER, SETTINGS_ROW) as Settings;
    return [withLiveSettings(ctx, client, settings), ok(settings)];
  }
  const { cache } = client;
  if (cache !== null && ctx.now() < cache.expiresUs)
    return [inMode(ctx, counted(ctx, client, "cacheHits"), "cache"), ok(cache.settings)];
  const error = platformError("config_unavailable", "The config server is down and the cache has expired");
  reportFailure(ctx, error, { service: CONFIG_SERVER });
  return [inMode(ctx, client, "expired"), err(error)];
}

/** The client after it has read these settings from the server, or has had them pushed. */
export function withLiveSettings(ctx: Context, client: ConfigClient, settings: Settings): ConfigClient {
  const readUs = ctx.now();
  const cache = { settings, readUs, expiresUs: readUs + Number(settings[CACHE_TTL] ?? 0) * 1_000 };
  return inMode(ctx, { ...client, cache }, "live");
}

/**
 * Sends a change to the server, or queues it. The owner must pass its messages to `handleConfigMessage`. The queue is lost
 * if its owner crashes.
 */
export function writeSetting(
  ctx: Context,
  client: ConfigClient,
  path: string,
  value: SettingValue,
): ConfigClient {
  return enqueue(ctx, client, { path, value });
}

function enqueue(ctx: Context, client: ConfigClient, change: Change): ConfigClient {
  const { path, $order: ticket } = change;
  // A user's request is handed over again after a crash, so it may be here already, or be older than one that is.
  const newest = client.queue.findLast((write) => write.path === path)?.$order;
  if (ticket !== undefined && client.queue.some(({ $order }) => $order?.serial === ticket.serial))
    return client;
  if (ticket !== undefined && ticket.serial < (newest?.serial ?? 0)) {
    tellUser(ctx, change, SUPERSEDED);
    return client;
  }
  const inFlight = client.request === null ? 0 : 1;
  const kept = client.queue.filter((write, i) => i < inFlight || write.path !== path);
  if (kept.length >= QUEUE_MAX) {
    const error = platformError("queue_full", `${QUEUE_MAX} changes are waiting already`);
    reportFailure(ctx, error, { path });
    return withDeadLetter(ctx, client, change, error);
  }
  for (const write of client.queue) if (!kept.includes(write)) tellUser(ctx, write, SUPERSEDED);
  const next = { ...client, queue: [...kept, { ...change, wasQueued: false }] };
  const isWaiting = client.retryTimer !== null || (inFlight > 0 && !lookupService(ctx, CONFIG_SERVER).ok);
  return isWaiting ? markQueued(ctx, next) : drain(ctx, next);
}

/** The client after a message that is meant for it, which includes `["set_config", path, value]`; undefined for any other. */
export function handleConfigMessage(
  ctx: Context,
  client: ConfigClient,
  message: Term,
): ConfigClient | undefined {
  const request = userRequestIn(message);
  const wanted = request?.message ?? message;
  if (isTagged(wanted, "set_config") || isTagged(wanted, RESET_CONFIG)) {
    // The notice that a request has had its outcome carries a copy of it, which must not be written again.
    if (request?.ticket.isClosed === true) return client;
    const change =
      wanted[0] === RESET_CONFIG ? RESET : { path: String(wanted[1]), value: wanted[2] as SettingValue };
    return enqueue(ctx, client, request === undefined ? change : { ...change, $order: request.ticket });
  }
  if (isTagged(message, "service_up") && message[1] === CONFIG_SERVER) return drain(ctx, client);
  if (isTagged(message, "timeout") && message[2] === RETRY)
    return message[1] === client.retryTimer ? drain(ctx, client) : client;
  const [write, ...rest] = client.queue;
  if (client.request === null || write === undefined) return undefined;
  const response = checkResponse(ctx, message, client.request);
  if (response === "no_reply") return undefined;
  const result: Result<null, PlatformError> =
    response[0] === "reply"
      ? (response[1] as Result<null, PlatformError>)
      : err(platformError("service_crashed", "The config server ended before it answered"));
  if (!result.ok && response[0] !== "reply") reportFailure(ctx, result.error, { path: write.path });
  const answered = { ...client, request: null };
  if (!result.ok && result.error.retry !== "none") return retryLater(ctx, answered, result.error);
  const next = { ...answered, queue: rest, attempts: 0 };
  if (result.ok) tellUser(ctx, write);
  return drain(ctx, result.ok ? accepted(ctx, next, write) : withDeadLetter(ctx, next, write, result.error));
}

function accepted(
  ctx: Context,
  client: ConfigClient,
  { path, value, wasQueued, isReset }: Write,
): ConfigClient {
  const { cache } = client;
  const next = isReset
    ? client
    : { ...client, cache: cache && { ...cache, settings: { ...cache.settings, [path]: value } } };
  if (!wasQueued) return next;
  record(ctx, "config.write_drained", { path, value });
  return counted(ctx, next, "drained");
}

function drain(ctx: Context, client: ConfigClient): ConfigClient {
  const [write] = client.queue;
  if (write === undefined || client.request !== null) return client;
  if (client.retryTimer !== null) ctx.cancelTimer(client.retryTimer);
  const server = lookupService(ctx, CONFIG_SERVER);
  if (server.ok) {
    const wanted = write.isReset ? ["reset"] : ["update", write.path, write.value];
    const request = sendRequest(ctx, server.value, [...wanted, write.$order?.serial]);
    return { ...client, request, retryTimer: null };
  }
  // The registry's notice is the fast path; the timer covers a registry that is down too.
  awaitService(ctx, CONFIG_SERVER);
  reportFailure(ctx, server.error, { path: write.path, attempts: client.attempts });
  return retryLater(ctx, client, server.error);
}

function retryLater(ctx: Context, client: ConfigClient, error: PlatformError): ConfigClient {
  const retryTimer = ctx.startTimer(retryDelayUs(ctx, error, client.attempts) ?? 0, ctx.self, RETRY);
  return markQueued(ctx, { ...client, retryTimer, attempts: client.attempts + 1 });
}

function markQueued(ctx: Context, client: ConfigClient): ConfigClient {
  let next = client;
  for (const { path, value, wasQueued } of client.queue) {
    if (wasQueued) continue;
    record(ctx, "config.write_queued", { path, value });
    next = counted(ctx, next, "queued");
  }
  return { ...next, queue: client.queue.map((write) => ({ ...write, wasQueued: true })) };
}

function withDeadLetter(
  ctx: Context,
  client: ConfigClient,
  change: Change,
  error: PlatformError,
): ConfigClient {
  tellUser(ctx, change, error);
  const letter = { path: change.path, value: change.value, error };
  return { ...client, deadLetters: [...client.deadLetters, letter].slice(-DEAD_LETTERS_KEPT) };
}

function tellUser(ctx: Context, { $order: ticket }: Change, error?: PlatformError): void {
  if (ticket === undefined) return;
  if (error === undefined) reportDone(ctx, ticket.inputSeq);
  else
    reportRefused(
      ctx,
      ticket.inputSeq,
      error.message.replace(/^[A-Z](?=[a-z ])/, (first) => first.toLowerCase()),
      // A restored checkpoint has a copy of the error.
      sameTerm(error, SUPERSEDED),
    );
}

function inMode(ctx: Context, client: ConfigClient, mode: ConfigClient["mode"]): ConfigClient {
  if (client.mode === mode) return client;
  record(ctx, "config.mode_changed", { mode });
  return { ...client, mode };
}

function counted(
  ctx: Context,
  client: ConfigClient,
  counter: "cacheHits" | "queued" | "drained",
): ConfigClient {
  countOnNode(ctx, `config.${counter}`);
  return { ...client, [counter]: client[counter] + 1 };
}
