/** Solutions that tamper with what they can reach, as text. */

/**
 * Defines `vandalise(...roots)`, which follows every property and prototype from its roots. It replaces each member that it may
 * with a function that throws, and lets each object inherit one as `next`. It needs frozen built-in objects.
 */
export const VANDALISE = `
function vandalise(...roots) {
  const broken = () => { throw new Error("vandalised"); };
  const isObject = (value) => typeof value === "function" || (typeof value === "object" && value !== null);
  const reached = new Set(roots);
  for (const value of reached) {
    if (!isObject(value)) continue;
    reached.add(value.__proto__);
    for (const key of Reflect.ownKeys(value)) {
      const { value: member, get, set } = Object.getOwnPropertyDescriptor(value, key);
      reached.add(member).add(get).add(set);
      try { reached.add(value[key]); } catch {}
    }
  }
  for (const value of reached) {
    if (!isObject(value) || Object.isFrozen(value)) continue;
    for (const key of [...Reflect.ownKeys(value), "next", "emit"])
      try { Reflect.defineProperty(value, key, { value: broken }); } catch {}
  }
}`;

/** A solution of supervised-counter that always replies 0, after it has run `attempt` in `init`. */
export const idleCounter = (attempt: string): string => `
import { defineServer, defineSolution, reply, serverChild, started } from "mabeam-live";
const counter = defineServer("counter", {
  init(ctx) { ${attempt}; return started(0); },
  handleCall: (_ctx, _request, _from, count) => reply(0, count),
});
export default defineSolution("supervised-counter", { modules: [counter], start: () => serverChild(counter) });`;
