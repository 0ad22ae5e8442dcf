/** A counter under a supervisor, which writes each count to the disk before it replies. */

import {
  defineServer,
  defineSolution,
  defineSupervisor,
  reply,
  serverChild,
  started,
  supervisorChild,
} from "mabeam-live";

const counter = defineServer<number>("counter", {
  init: (ctx) => started(Number(ctx.diskGet("count") ?? 0)),
  handleCall(ctx, request: "increment" | "get", _from, count) {
    if (request === "get") return reply(count, count);
    ctx.diskPut("count", count + 1);
    return reply(count + 1, count + 1);
  },
});

const root = defineSupervisor("root", () => ["ok", [{ intensity: 20, period: 1 }, [serverChild(counter)]]]);

export default defineSolution("supervised-counter", {
  modules: [counter, root],
  start: () => supervisorChild(root),
});
