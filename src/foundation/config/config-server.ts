/**
 * The gen_server "config_server": validates changes of settings, keeps them on disk, and spreads them to the other nodes.
 *
 * Invariants
 * - A change is on disk before it is acknowledged.
 * - Every published value is valid.
 * - A write is broadcast once; lost copies are repaired by anti-entropy with one peer at a time.
 */

import { assert, err, ok, type Result } from "#beam/base/index.ts";
import { type Context, getDoubleWritten, isTagged, type Process, type Term } from "#beam/kernel/index.ts";
import {
  type CallResult,
  cast,
  defineServer,
  noreply,
  reply,
  serverStateOf,
  started,
} from "#beam/otp/index.ts";
import { CONSOLE_TABLE } from "#beam/world/console.ts";
import { type PlatformError, platformError, reportFailure } from "../errors/index.ts";
import {
  createEvent,
  createEventBuffer,
  type EventBuffer,
  offerEvent,
  syncEvents,
} from "../event-store/index.ts";
import { defineHook } from "../hooks/index.ts";
import {
  asService,
  CONFIG_SERVER,
  HEALTHY,
  type Settings,
  type SettingValue,
  tellService,
  tryPersist,
} from "../service/index.ts";
import { record } from "../telemetry/index.ts";
import { merge, type Overrides, overriding, settingsOf } from "./overrides.ts";
import { PINS_CHANGED, pinsHere, withPins } from "./pins.ts";
import { type ConfigSchema, checkUpdate } from "./schema.ts";
import { pushSettings, subscribersOf } from "./subscribers.ts";

/** Seeded bugs. */
export const CONFIG_NOT_PERSISTED = "config_not_persisted";
export const CONFIG_NOT_VALIDATED = "config_not_validated";
const RESET_DELETES = "config_reset_deletes";
const PUSHES_ONLY_OWN = "config_pushes_only_own";

/** The row of the server's table from which clients read all settings. */
export const SETTINGS_ROW = "settings";

export const SUPERSEDED = platformError(
  "config_update_forbidden",
  "A later change of this setting has replaced it",
);

/** Answers the calls in Elixir's terms, which the server's own clients do not make. */
export type ElixirRequests = (
  request: Term,
  settings: Settings,
  write: (path: string, value: Term) => Result<null, PlatformError>,
) => Term;

/** Every run of a thread finds it once Elixir is loaded, so it applies only when a console is in use. */
export const CONSOLE_REQUESTS = defineHook<ElixirRequests>("config_console_requests");
/** For a user's Elixir file, from the start of the run. */
export const PROGRAM_REQUESTS = defineHook<ElixirRequests>("config_program_requests");

const DISK_KEY = "config_overrides";
const ANTI_ENTROPY_US = 2_000_000;
const EVENTS_BUFFERED = 32;

type ConfigArgs = {
  readonly schema: ConfigSchema;
  /** Services that are told of every change. */
  readonly listeners: readonly string[];
};

export type ConfigState = ConfigArgs & {
  readonly overrides: Overrides;
  readonly settings: Settings;
  /** False while the disk refuses changes that came from other nodes. */
  readonly isPersisted: boolean;
  readonly events: EventBuffer;
  readonly round: number;
  /** When the settings were last published; absent until there is a subscriber. */
  readonly changedUs?: number;
};

const server = defineServer<ConfigState>(CONFIG_SERVER, {
  init(ctx, args: ConfigArgs) {
    const stored = ctx.hasDefect(CONFIG_NOT_PERSISTED) ? undefined : getDoubleWritten(ctx, DISK_KEY);
    const twice = args.schema.find(
      ({ path }, i) => args.schema.findIndex((other) => other.path === path) < i,
    );
    assert(twice === undefined, `two settings are named "${twice?.path}"`);
    ctx.tableNew(CONFIG_SERVER);
    ctx.sendAfter(ANTI_ENTROPY_US, ctx.self, ["anti_entropy", 0]);
    const events = createEventBuffer(EVENTS_BUFFERED);
    const empty = { ...args, overrides: {}, settings: {}, isPersisted: true, events, round: 0 };
    return started(followPins(ctx, publish(ctx, empty, (stored as Overrides | undefined) ?? {})));
  },

  handleCall(ctx, request: Term, _from, state) {
    if (isTagged(request, "reset")) {
      const [next, result] = reset(ctx, state, request[1]);
      return reply(result, next);
    }
    if (!isTagged(request, "update") || typeof request[1] !== "string")
      return answerOther(ctx, request, state);
    const [, path, value, serial] = request;
    const newest = state.overrides[String(path)]?.$order ?? 0;
    if (typeof serial === "number" && serial <= newest)
      return reply(serial === newest ? ok(null) : err(SUPERSEDED), state);
    const [next, result] = update(ctx, state, [path, value, serial]);
    return reply(result, next);
  },

  handleCast(ctx, request: Term, state) {
    if (request === PINS_CHANGED) return noreply(followPins(ctx, state));
    if (isTagged(request, "notify")) tellService(ctx, String(request[1]), ["config_changed", state.settings]);
    if (!isTagged(request, "merge")) return noreply(state);
    const merged = merge(state.overrides, request[1] as Overrides);
    if (merged === state.overrides) return noreply(state);
    const isPersisted = tryPersist(ctx, DISK_KEY, merged);
    return noreply(publish(ctx, { ...state, isPersisted }, merged, !ctx.hasDefect(PUSHES_ONLY_OWN)));
  },

  handleInfo(ctx, message, state) {
    if (message === PINS_CHANGED) return noreply(republish(ctx, state));
    if (isTagged(message, "set_config")) return noreply(update(ctx, state, message.slice(1))[0]);
    if (!isTagged(message, "anti_entropy") || message[1] !== state.round) return noreply(state);
    const { overrides, round } = state;
    ctx.sendAfter(ANTI_ENTROPY_US, ctx.self, ["anti_entropy", round + 1]);
    const peers = Object.keys(overrides).length === 0 ? [] : ctx.connectedNodes();
    const peer = peers[(ctx.node + round) % peers.length];
    if (peer !== undefined) cast(ctx, { name: CONFIG_SERVER, node: peer }, ["merge", overrides]);
    const isPersisted = state.isPersisted || tryPersist(ctx, DISK_KEY, overrides);
    const next = { ...state, isPersisted, round: round + 1 };
    // A full mailbox may have dropped the news of a pin, or of a lease's end.
    return noreply(pinsHere(ctx) === undefined ? next : republish(ctx, next));
  },
});

/**
 * Start argument: `{ schema, listeners }`. An operator's change is the message `["set_config", path, value]`. Settings are
 * eventually consistent and the last writer wins, so use a variable for anything that the cluster must agree on.
 */
export const configServerModule = asService<ConfigState>(server, {
  health: (_ctx, { isPersisted }) =>
    isPersisted ? HEALTHY : { status: "degraded", reason: "cannot write to disk" },
  dependencyReady: (ctx, _dependency, state) => ({ ...state, events: syncEvents(ctx, state.events) }),
});

function answerOther(ctx: Context, request: Term, before: ConfigState): CallResult<ConfigState> {
  let state = before;
  const write = (path: string, value: Term): Answered[1] => {
    const [next, result] = update(ctx, state, [path, value]);
    state = next;
    return result;
  };
  const [ofProgram] = PROGRAM_REQUESTS.valuesIn(ctx);
  const [answer = ofProgram] = CONSOLE_REQUESTS.valuesIn(ctx);
  if (answer !== undefined && (ofProgram !== undefined || ctx.tableExists(CONSOLE_TABLE))) {
    const answered = answer(request, state.settings, write);
    return reply(answered, state);
  }
  const result = isTagged(request, "update")
    ? update(ctx, state, request.slice(1))[1]
    : err("unknown_request");
  return reply(result, state);
}

export function configStateOf(process: Process): ConfigState | undefined {
  const found = serverStateOf(process);
  return found?.module === CONFIG_SERVER ? (found.state as ConfigState) : undefined;
}

type Answered = readonly [ConfigState, Result<null, PlatformError>];

function refuse(
  ctx: Context,
  state: ConfigState,
  change: { readonly path: Term; readonly value?: Term },
  error: PlatformError,
): Answered {
  const { path } = change;
  record(ctx, "config.rejected", { path, code: error.code, reason: error.message });
  reportFailure(ctx, error, change);
  return [state, err(error)];
}

function update(ctx: Context, state: ConfigState, [path, value, serial]: readonly Term[]): Answered {
  const problem = checkUpdate(state.schema, state.settings, path, value);
  if (problem !== undefined && !(problem.type === "range_error" && ctx.hasDefect(CONFIG_NOT_VALIDATED)))
    return refuse(ctx, state, { path, value }, problem);
  const key = String(path);
  const overrides = {
    ...state.overrides,
    [key]: overriding(ctx, state.overrides[key], value as SettingValue, serial),
  };
  if (!tryPersist(ctx, DISK_KEY, overrides))
    return refuse(ctx, state, { path, value }, storageError(ctx, `the change of ${key}`));
  const data = { path, value, previous: state.settings[key] };
  record(ctx, "config.updated", data);
  return spread(ctx, state, overrides, { type: "config.updated", data });
}

/**
 * Writes the initial value of every setting, also of those that look unchanged here. Deleting the overrides would not do:
 * anti-entropy would bring them back, and an earlier change may still be on its way.
 */
function reset(ctx: Context, state: ConfigState, serial: Term): Answered {
  const isEarlier = (path: string): boolean =>
    typeof serial !== "number" || (state.overrides[path]?.$order ?? 0) < serial;
  const specs = state.schema.filter(({ path, isReadOnly }) => !isReadOnly && isEarlier(path));
  if (specs.length === 0) return [state, ok(null)];
  const writes = specs.map(({ path, initial }) => [
    path,
    overriding(ctx, state.overrides[path], initial, serial),
  ]);
  const overrides: Overrides = ctx.hasDefect(RESET_DELETES)
    ? {}
    : { ...state.overrides, ...Object.fromEntries(writes) };
  if (!tryPersist(ctx, DISK_KEY, overrides))
    return refuse(ctx, state, { path: null }, storageError(ctx, "the reset"));
  const data = { changed: specs.filter(({ path, initial }) => state.settings[path] !== initial).length };
  record(ctx, "config.reset", data);
  return spread(ctx, state, overrides, { type: "config.reset", data });
}

function storageError(ctx: Context, what: string): PlatformError {
  return platformError("storage_failed", `The disk of ${ctx.nodeName} refuses ${what}`);
}

/** Gives overrides that are on disk to the other nodes, the event store and this node's readers. */
function spread(
  ctx: Context,
  state: ConfigState,
  overrides: Overrides,
  facts: { readonly type: string; readonly data: Term },
): Answered {
  for (const node of ctx.connectedNodes()) cast(ctx, { name: CONFIG_SERVER, node }, ["merge", overrides]);
  const events = offerEvent(ctx, state.events, createEvent(ctx, { ...facts, source: CONFIG_SERVER }));
  return [publish(ctx, { ...state, events, isPersisted: true }, overrides), ok(null)];
}

/** Takes the node's pins, and looks at them again when their lease ends. */
function followPins(ctx: Context, state: ConfigState): ConfigState {
  const pins = pinsHere(ctx);
  if (pins === undefined) return state;
  if (pins.lease !== null && ctx.now() < pins.lease.untilUs)
    ctx.sendAfter(pins.lease.untilUs - ctx.now(), ctx.self, PINS_CHANGED);
  return republish(ctx, state);
}

function republish(ctx: Context, state: ConfigState): ConfigState {
  const { schema, overrides, settings } = state;
  const next = settingsOf(schema, withPins(ctx, schema, overrides));
  return schema.every(({ path }) => next[path] === settings[path]) ? state : publish(ctx, state, overrides);
}

function publish(ctx: Context, state: ConfigState, overrides: Overrides, isPushed = true): ConfigState {
  const settings = settingsOf(state.schema, withPins(ctx, state.schema, overrides));
  ctx.tablePut(CONFIG_SERVER, SETTINGS_ROW, settings);
  for (const name of state.listeners) tellService(ctx, name, ["config_changed", settings]);
  const subscribers = subscribersOf(ctx);
  if (isPushed) for (const pid of subscribers) pushSettings(ctx, pid, settings);
  return { ...state, overrides, settings, ...(subscribers.length > 0 && { changedUs: ctx.now() }) };
}
