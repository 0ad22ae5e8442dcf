/** Raises an exception given as `[CLASS, REASON]` in the scenario language. */

import { Raise, type RaiseClass } from "#beam/kernel/index.ts";
import type { Json } from "./json.ts";
import type { World } from "./world.ts";

export function raiseJson(world: World, raise: Json | undefined): never {
  const [kind, reason] = raise as readonly [RaiseClass, Json];
  throw new Raise(kind, world.decode(reason));
}
