/** An operation-based counter: a grow-only set of numbered additions. A replica pushes each new one, and pulls what it lacks. */

import {
  address,
  type Context,
  cast,
  defineServer,
  defineSolution,
  type LabConfig,
  noreply,
  reply,
  serverChild,
  started,
} from "mabeam-live";

type Addition = { readonly origin: string; readonly seq: number; readonly amount: number };
/** For each origin, the number up to which no addition is missing. */
type Versions = Readonly<Record<string, number>>;
type Message = ["additions", readonly Addition[]] | ["pull", string, Versions];
type State = { readonly config: LabConfig; readonly seq: number; readonly log: readonly Addition[] };

const PULL_US = 200_000;

const has = (log: readonly Addition[], origin: string, seq: number): boolean =>
  log.some((one) => one.origin === origin && one.seq === seq);

function versionOf(log: readonly Addition[], origin: string): number {
  let seq = 0;
  while (has(log, origin, seq + 1)) seq++;
  return seq;
}

function toPeers(ctx: Context, { config }: State, message: Message): void {
  for (const peer of config.peers) cast(ctx, address("counter", peer), message);
}

const counter = defineServer<State>("counter", {
  init(ctx, config: LabConfig) {
    const log = (ctx.diskGet("log") ?? []) as readonly Addition[];
    ctx.send(ctx.self, "pull");
    return started({ config, log, seq: versionOf(log, config.node) });
  },

  handleCall(ctx, request: "value" | ["add", number], _from, state) {
    const value = state.log.reduce((sum, { amount }) => sum + amount, 0);
    if (request === "value") return reply(value, state);
    const addition = { origin: state.config.node, seq: state.seq + 1, amount: request[1] };
    const log = [...state.log, addition];
    ctx.diskPut("log", log);
    toPeers(ctx, state, ["additions", [addition]]);
    return reply("ok", { ...state, log, seq: addition.seq });
  },

  handleCast(ctx, message: Message, state) {
    if (message[0] === "additions") {
      const fresh = message[1].filter(({ origin, seq }) => !has(state.log, origin, seq));
      return noreply({ ...state, log: [...state.log, ...fresh] });
    }
    const [, peer, versions] = message;
    const missing = state.log.filter(({ origin, seq }) => seq > (versions[origin] ?? 0));
    if (missing.length > 0) cast(ctx, address("counter", peer), ["additions", missing]);
    return noreply(state);
  },

  handleInfo(ctx, _pull, state) {
    const { node, servers } = state.config;
    const versions = Object.fromEntries(servers.map((origin) => [origin, versionOf(state.log, origin)]));
    toPeers(ctx, state, ["pull", node, versions]);
    ctx.sendAfter(PULL_US, ctx.self, "pull");
    return noreply(state);
  },
});

export default defineSolution("crdt-counter", {
  modules: [counter],
  start: (config) => serverChild(counter, config),
});
