/** Spawning, sending, links and monitors. */

import type { Address, Pid, Term } from "../../engine/kernel/index.ts";
import { badArgument, context } from "../runtime/errors.ts";
import { spawnable } from "../runtime/processes.ts";
import { isFun } from "../terms/kinds.ts";
import type { Functions, NativeModule } from "./native-module.ts";

/** Its data is the exit code. */
export const HALT_EVENT = "elixir.halt";

const started = (fun: Term): ReturnType<typeof spawnable> =>
  spawnable(isFun(fun) ? fun : badArgument(1, "not a fun"), []);

const SHARED: Functions = {
  "spawn/1": (fun) => context().spawn(started(fun)),
  "spawn_link/1": (fun) => context().spawn(started(fun), { link: true }),
  "spawn_monitor/1": (fun) => context().spawnMonitor(started(fun)) as readonly [Pid, Term],
  "make_ref/0": () => context().makeRef(),
  "send/2": (to, message) => {
    context().send(to as Address, message);
    return message;
  },
};

export const PROCESS_MODULES: readonly NativeModule[] = [
  { name: "Elixir.Kernel", functions: SHARED },
  { name: "erlang", functions: SHARED },
  { name: "elixir", functions: { "draw/0": () => context().draw("elixir") } },
  {
    name: "erlang",
    functions: {
      "halt/1": (code) => {
        context().emit(HALT_EVENT, code);
        return "ok";
      },
    },
  },
];
