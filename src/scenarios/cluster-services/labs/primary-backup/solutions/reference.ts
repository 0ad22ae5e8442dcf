/** A primary-backup store. The primary forwards each operation, reads included, and answers once the backup has it. */

import {
  address,
  type Context,
  defineServer,
  defineSolution,
  type LabConfig,
  noreply,
  reply,
  serverChild,
  started,
  type Term,
  tryCall,
} from "mabeam-live";

const PING_US = 50_000;
const TIMEOUT_US = 20_000;

type Request =
  | readonly ["get", key: string]
  | readonly ["append", key: string, value: number, client: string, seq: number];
type View = { readonly number: number; readonly primary: string | null; readonly backup: string | null };
type Data = {
  readonly lists: { readonly [key: string]: readonly number[] };
  readonly lastSeq: { readonly [client: string]: number };
};
type FromPrimary =
  readonly ["transfer", view: number, data: Data] | readonly ["forward", view: number, request: Request];

type State = {
  readonly node: string;
  readonly lab: string;
  readonly boot: number;
  readonly view: View;
  readonly acknowledged: number;
  /** Whether this primary knows that its backup has the same data. */
  readonly isInSync: boolean;
  readonly data: Data;
};

function apply(data: Data, request: Request): Data {
  if (request[0] === "get") return data;
  const [, key, value, client, seq] = request;
  if (seq <= (data.lastSeq[client] ?? 0)) return data;
  const list = [...(data.lists[key] ?? []), value];
  return { lists: { ...data.lists, [key]: list }, lastSeq: { ...data.lastSeq, [client]: seq } };
}

function* tellBackup(ctx: Context, { view }: State, kind: FromPrimary[0], content: Term) {
  if (view.backup === null) return true;
  const answer = yield* tryCall(ctx, address("store", view.backup), [kind, view.number, content], TIMEOUT_US);
  return answer.ok && answer.value === "ok";
}

function* synchronize(ctx: Context, state: State) {
  if (state.view.primary !== state.node || state.isInSync) return state;
  const isInSync = yield* tellBackup(ctx, state, "transfer", state.data);
  return isInSync ? { ...state, isInSync, acknowledged: state.view.number } : state;
}

function* serve(ctx: Context, before: State, request: Request) {
  if (before.view.primary !== before.node) return reply(["error", "not_primary"], before);
  const state = yield* synchronize(ctx, before);
  const isForwarded = state.isInSync && (yield* tellBackup(ctx, state, "forward", request));
  // Without an answer the backup may or may not have applied the request, so it needs the whole data again.
  if (!isForwarded) return reply(["error", "no_backup"], { ...state, isInSync: false });
  const data = apply(state.data, request);
  return reply(request[0] === "get" ? ["ok", data.lists[request[1]] ?? []] : "ok", { ...state, data });
}

function follow(state: State, message: FromPrimary) {
  if (message[1] !== state.view.number) return reply("wrong_view", state);
  const data = message[0] === "transfer" ? message[2] : apply(state.data, message[2]);
  return reply("ok", { ...state, data });
}

const store = defineServer<State>("store", {
  init(ctx, { node, lab }: LabConfig) {
    ctx.send(ctx.self, "ping");
    const view = { number: 0, primary: null, backup: null };
    const data = { lists: {}, lastSeq: {} };
    return started({ node, lab, boot: ctx.draw("boot"), view, acknowledged: 0, isInSync: false, data });
  },

  *handleCall(ctx, message: Request | FromPrimary, _from, state) {
    if (message[0] === "get" || message[0] === "append") return yield* serve(ctx, state, message);
    return follow(state, message);
  },

  *handleInfo(ctx, message, state) {
    if (message !== "ping") return noreply(state);
    ctx.sendAfter(PING_US, ctx.self, "ping");
    const answer = yield* tryCall(
      ctx,
      address("views", state.lab),
      ["ping", state.boot, state.acknowledged],
      TIMEOUT_US,
    );
    const view = answer.ok ? (answer.value as View) : state.view;
    const next = view.number > state.view.number ? { ...state, view, isInSync: false } : state;
    return noreply(yield* synchronize(ctx, next));
  },
});

export default defineSolution("primary-backup", {
  modules: [store],
  start: (config) => serverChild(store, config),
});
