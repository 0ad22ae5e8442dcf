/**
 * A primary that never blocks. It numbers the operations, streams them to the backup as casts, and answers each one when
 * the backup has confirmed its number. In a new view, it sends a snapshot instead until that is confirmed.
 */

import {
  address,
  type Context,
  cast,
  defineServer,
  defineSolution,
  defineSupervisor,
  type From,
  type LabConfig,
  noreply,
  reply,
  replyTo,
  serverChild,
  started,
  supervisorChild,
  type Term,
  tryCall,
} from "mabeam-live";

type Request =
  | readonly ["get", key: string]
  | readonly ["append", key: string, value: number, client: string, seq: number];
type View = { readonly number: number; readonly primary: string | null; readonly backup: string | null };
type Data = {
  /** The number of operations so far, reads included. */
  readonly version: number;
  readonly lists: { readonly [key: string]: readonly number[] };
  readonly seqs: { readonly [client: string]: number };
};
type Update = { readonly version: number; readonly request: Request };
type Message =
  | readonly ["view", View]
  | readonly ["snapshot", view: number, from: string, Data]
  | readonly ["updates", view: number, from: string, readonly Update[]]
  | readonly ["stored", view: number, from: string, version: number];
type State = {
  readonly view: View;
  /** The latest view in which this server, as the primary, knew that the backup had its data. */
  readonly synced: number;
  readonly data: Data;
  readonly waiting: readonly (Update & { readonly from: From; readonly result: Term })[];
};

const TICK_US = 50_000;

function apply(data: Data, request: Request): Data {
  const next = { ...data, version: data.version + 1 };
  if (request[0] === "get") return next;
  const [, key, value, client, seq] = request;
  if (seq <= (data.seqs[client] ?? 0)) return next;
  const lists = { ...data.lists, [key]: [...(data.lists[key] ?? []), value] };
  return { ...next, lists, seqs: { ...data.seqs, [client]: seq } };
}

function confirm(ctx: Context, state: State, version: number): State {
  for (const one of state.waiting) if (one.version <= version) replyTo(ctx, one.from, one.result);
  const waiting = state.waiting.filter((one) => one.version > version);
  return { ...state, synced: state.view.number, waiting };
}

function replicate(ctx: Context, state: State): State {
  const { view, data, waiting } = state;
  if (view.primary !== ctx.nodeName) return { ...state, waiting: [] };
  if (view.backup === null) return confirm(ctx, state, data.version);
  const backup = address("store", view.backup);
  const updates = waiting.map(({ version, request }) => ({ version, request }));
  if (state.synced !== view.number) cast(ctx, backup, ["snapshot", view.number, ctx.nodeName, data]);
  else if (updates.length > 0) cast(ctx, backup, ["updates", view.number, ctx.nodeName, updates]);
  return state;
}

function store(ctx: Context, state: State, from: string, data: Data): State {
  cast(ctx, address("store", from), ["stored", state.view.number, ctx.nodeName, data.version]);
  return { ...state, data };
}

function receive(ctx: Context, state: State, message: Message): State {
  if (message[0] === "view") return replicate(ctx, { ...state, view: message[1] });
  if (message[1] !== state.view.number) return state;
  if (message[0] === "stored") return confirm(ctx, state, message[3]);
  if (message[0] === "snapshot") return store(ctx, state, message[2], message[3]);
  const fresh = message[3].filter(({ version }) => version > state.data.version);
  const data = fresh.reduce((sum, { request }) => apply(sum, request), state.data);
  return store(ctx, state, message[2], data);
}

/** Pings in a process of its own, so that the server goes on while the view service is out of reach. */
const pinger = defineServer<{ readonly lab: string; readonly boot: number }>("pinger", {
  init: (ctx, { lab }: LabConfig) => started({ lab, boot: ctx.draw("boot") }),
  *handleCast(ctx, acknowledged: number, state) {
    const answer = yield* tryCall(
      ctx,
      address("views", state.lab),
      ["ping", state.boot, acknowledged],
      20_000,
    );
    if (answer.ok) cast(ctx, "store", ["view", answer.value]);
    return noreply(state);
  },
});

const server = defineServer<State>("store", {
  init(ctx) {
    ctx.send(ctx.self, "tick");
    const view = { number: 0, primary: null, backup: null };
    return started({ view, synced: 0, data: { version: 0, lists: {}, seqs: {} }, waiting: [] });
  },

  handleCall(ctx, request: Request, from, state) {
    if (state.view.primary !== ctx.nodeName) return reply(["error", "not_primary"], state);
    const data = apply(state.data, request);
    const result = request[0] === "get" ? ["ok", data.lists[request[1]] ?? []] : "ok";
    const waiting = [...state.waiting, { version: data.version, request, from, result }];
    return noreply(replicate(ctx, { ...state, data, waiting }));
  },

  handleCast: (ctx, message: Message, state) => noreply(receive(ctx, state, message)),

  handleInfo(ctx, _tick, state) {
    ctx.sendAfter(TICK_US, ctx.self, "tick");
    cast(ctx, "pinger", state.synced);
    return noreply(state);
  },
});

const top = defineSupervisor("top", (_ctx, config: LabConfig) => [
  "ok",
  [{ strategy: "one_for_all", intensity: 0, period: 1 }, [serverChild(pinger, config), serverChild(server)]],
]);

export default defineSolution("primary-backup", {
  modules: [server, pinger, top],
  start: (config) => supervisorChild(top, config),
});
