/**
 * A printing press, which is a shared resource used under a lock, and the printers that use it.
 *
 * The press does not trust the lock: it remembers the largest fencing token that it has seen and rejects smaller ones. So a
 * printer that was paused, and still believes that it holds the lock, cannot spoil another printer's sheet.
 */

import {
  type Become,
  type Blocking,
  become,
  type Context,
  type EventsOf,
  emit,
  getDoubleWritten,
  type Module,
  type Process,
  putDoubleWritten,
  receiveWithin,
  type Term,
  TIMEOUT,
} from "#beam/kernel/index.ts";
import { type ChildSpec, defineServer, reply, serverStateOf, started, tryCall } from "#beam/otp/index.ts";
import type { Invoked, Returned } from "#beam/world/client-events.ts";
import { OPEN_FENCE, pass } from "#foundation/election/index.ts";
import { acquireLock, awaitBarrier, type HeldLock, releaseLock } from "#foundation/primitives/index.ts";
import { count } from "#foundation/shared-data/index.ts";
import { record } from "#foundation/telemetry/index.ts";

export const PRESS = "press";
/** The node that runs the press. */
export const PRESS_NODE = 0;
const DISK_KEY = "press/token";

/** Seeded bug: the press prints for any token. */
export const PRESS_TAKES_ANY_TOKEN = "press_takes_any_token";

/** Seeded bug: a restarted press does not read the newest token from its disk. */
const PRESS_FORGETS_FENCE = "press_forgets_fence";

export const PRESS_EVENTS = {
  "press.refused": {
    description: "The store rejected a node with a stale fencing token.",
    importance: 3,
    measurements: ["token", "newest"],
    metadata: ["printer"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof PRESS_EVENTS> {}
}

/** Null for a press that checks tokens. */
type PressOptions = { readonly isUnfenced: true } | null;

export type PressState = { readonly token: number; readonly sheets: number; readonly isUnfenced?: true };

const press = defineServer<PressState>(PRESS, {
  init(ctx, options: PressOptions) {
    const token = ctx.hasDefect(PRESS_FORGETS_FENCE) ? undefined : getDoubleWritten(ctx, DISK_KEY);
    return started({ token: typeof token === "number" ? token : OPEN_FENCE.token, sheets: 0, ...options });
  },
  handleCall(ctx: Context, request: Term, [printer], state) {
    const token = (request as readonly Term[])[1] as number;
    const passed = pass(state, token);
    if (!passed.ok && !state.isUnfenced && !ctx.hasDefect(PRESS_TAKES_ANY_TOKEN)) {
      record(ctx, "press.refused", { token, newest: state.token, printer });
      return reply(["error", ...passed.error], state);
    }
    putDoubleWritten(ctx, DISK_KEY, token);
    return reply(["ok", state.sheets + 1], { ...state, token, sheets: state.sheets + 1 });
  },
});

/** The state of the press; undefined for any other process. */
export function readPress(process: Process): PressState | undefined {
  const server = serverStateOf(process);
  return server?.module === PRESS ? (server.state as PressState) : undefined;
}

export type PrinterConfig = { readonly parties: number; readonly thinkUs: number; readonly printUs: number };
type Printer = { readonly client: string; readonly id: number };

/** How long a printer waits for the others, and for the lock. */
const TOGETHER_US = 1_500_000;
const LOCK_WITHIN_US = 3_000_000;

/** Prints one sheet: wait at the barrier, acquire the lock, print, count, release. */
function* print(ctx: Context, config: PrinterConfig, { client, id }: Printer): Blocking<Become> {
  const { parties, thinkUs, printUs } = config;
  yield* receiveWithin(ctx.drawBetween("think", 1_000, 2 * thinkUs), () => false);
  yield* awaitBarrier(ctx, "sheet", parties, TOGETHER_US);
  const operation = { client, key: PRESS };
  emitCall(ctx, { ...operation, id, op: "acquire", value: null });
  const lock = yield* acquireLock(ctx, PRESS, { timeoutUs: LOCK_WITHIN_US });
  emitReturn(ctx, {
    client,
    id,
    outcome: lock.ok ? "ok" : "unknown",
    result: lock.ok ? lock.value.token : null,
  });
  if (lock.ok) yield* printUnder(ctx, lock.value, { client, id: id + 1, printUs });
  // Discards late notifications. The press has already rejected any stale token.
  while ((yield* receiveWithin(0)) !== TIMEOUT);
  return become("printer", "print", [config, { client, id: id + 2 }]);
}

function* printUnder(
  ctx: Context,
  lock: HeldLock,
  { client, id, printUs }: Printer & { readonly printUs: number },
): Blocking<void> {
  yield* receiveWithin(ctx.drawBetween("print", 1, 2 * printUs), () => false);
  const printed = yield* tryCall(ctx, { name: PRESS, node: PRESS_NODE }, ["print", lock.token]);
  if (printed.ok && (printed.value as readonly Term[])[0] === "ok") yield* count(ctx, "sheets");
  emitCall(ctx, { client, id, op: "release", key: PRESS, value: lock.token });
  const released = yield* releaseLock(ctx, lock);
  // A release by a client that no longer holds the lock counts as failed.
  const outcome = released.ok ? "ok" : released.error === "not_holder" ? "failed" : "unknown";
  emitReturn(ctx, { client, id, outcome, result: released.ok });
}

function emitCall(ctx: Context, data: Invoked): void {
  emit(ctx, "client.invoked", data);
}

function emitReturn(ctx: Context, data: Returned): void {
  emit(ctx, "client.returned", data);
}

const printer: Module = {
  name: "printer",
  functions: {
    start_link: (ctx: Context, config: PrinterConfig) => [
      "ok",
      ctx.spawn(["printer", "start", [config]], { link: true, label: "printer" }),
    ],
    start: (ctx: Context, config: PrinterConfig) => {
      const client = `${ctx.nodeName}@${ctx.nodeIncarnation}.${ctx.self.serial}`;
      return become("printer", "print", [config, { client, id: 1 }]);
    },
    print: print as never,
  },
};

export function pressChildren(node: number, config: PrinterConfig, isFenced: boolean): readonly ChildSpec[] {
  const options: PressOptions = isFenced ? null : { isUnfenced: true };
  const start = ["gen_server", "start_link", [PRESS, options, { name: PRESS }]] as const;
  const own: ChildSpec = { id: "printer", start: ["printer", "start_link", [config]] };
  return node === PRESS_NODE ? [{ id: PRESS, start }, own] : [own];
}

export const PRESS_MODULES: readonly Module[] = [press, printer];
