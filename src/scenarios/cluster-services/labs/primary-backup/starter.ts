/** A primary-backup store. This one follows the view service, but its primary tells the backup nothing. */

import {
  address,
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

type Request =
  | readonly ["get", key: string]
  | readonly ["append", key: string, value: number, client: string, seq: number];
type View = { readonly number: number; readonly primary: string | null; readonly backup: string | null };
type Lists = { readonly [key: string]: readonly number[] };

type State = {
  readonly node: string;
  readonly lab: string;
  readonly boot: number;
  readonly view: View;
  readonly acknowledged: number;
  readonly lists: Lists;
};

/** Gives the reply to a request, and the next lists. */
function apply(lists: Lists, request: Request): [Term, Lists] {
  const list = lists[request[1]] ?? [];
  if (request[0] === "get") return [["ok", list], lists];
  // Your task: a client may send the same append several times.
  const [, key, value] = request;
  return ["ok", { ...lists, [key]: [...list, value] }];
}

const store = defineServer<State>("store", {
  init(ctx, { node, lab }: LabConfig) {
    ctx.send(ctx.self, "ping");
    const view = { number: 0, primary: null, backup: null };
    return started({ node, lab, boot: ctx.draw("boot"), view, acknowledged: 0, lists: {} });
  },

  handleCall(_ctx, request: Request, _from, state) {
    if (state.view.primary !== state.node) return reply(["error", "not_primary"], state);
    // Your task: involve the backup. To wait for it, make this a generator like handleInfo.
    const [result, lists] = apply(state.lists, request);
    return reply(result, { ...state, lists });
  },

  *handleInfo(ctx, message, state) {
    if (message !== "ping") return noreply(state);
    // Times are in microseconds.
    ctx.sendAfter(50_000, ctx.self, "ping");
    const answer = yield* tryCall(
      ctx,
      address("views", state.lab),
      ["ping", state.boot, state.acknowledged],
      20_000,
    );
    if (!answer.ok) return noreply(state);
    const view = answer.value as View;
    // Your task: a primary may acknowledge a view only when its backup has all the data.
    return noreply({ ...state, view, acknowledged: view.number });
  },
});

export default defineSolution("primary-backup", {
  modules: [store],
  start: (config) => serverChild(store, config),
});
