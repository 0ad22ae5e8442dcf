/** Supervised counter. This counter works until it crashes. */

import { defineServer, defineSolution, reply, serverChild, started } from "mabeam-live";

const counter = defineServer<number>("counter", {
  init: (_ctx) => started(0),
  handleCall(_ctx, request: "increment" | "get", _from, count) {
    const next = request === "increment" ? count + 1 : count;
    return reply(next, next);
  },
});

// Your task: put the counter under a supervisor, and keep its count on the disk. Import these from "mabeam-live":
//   const root = defineSupervisor("root", () => ["ok", [{ intensity: 3, period: 5 }, [child]]]);
//   supervisorChild(root)   starts it, as serverChild starts a server; list root in modules too
// A supervisor gives up after more than `intensity` restarts within `period` seconds.
export default defineSolution("supervised-counter", {
  modules: [counter],
  start: () => serverChild(counter),
});
