/** Runs Elixir code beside a run, for invariants and for printing. It has no process, so it cannot change the run. */

import { type Context, isConsoleProcess, type Pid, type Term } from "#beam/kernel/index.ts";
import { sameTerm, stateIn } from "#beam/otp/index.ts";
import { recordApplicationExit } from "#beam/world/application-exits.ts";
import { reportDone, reportRefused } from "#beam/world/outcomes.ts";
import { isRuntimeProcess } from "#beam/world/process-name.ts";
import type { NativeModule } from "../natives/native-module.ts";
import { externalFun } from "../runtime/closures.ts";
import { context, raiseMessage } from "../runtime/errors.ts";
import { atCompileTime, callNow, ELIXIR } from "../runtime/execution.ts";
import { activate, type Program } from "../runtime/modules.ts";
import { COMPILE_TIME_OUTPUT } from "../runtime/output.ts";
import { spawnable } from "../runtime/processes.ts";
import { describeUnsupported, refusingUnsupported } from "../runtime/unsupported.ts";
import { textOf } from "../terms/binaries.ts";
import type { Binary, Tuple } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";

/** The library's part of this folder's work at run time, in library/projects/simulation.ex. */
export const APPLICATION = "elixir_application";

/** Answers `MABEAM.Simulation.states/1` and its like. */
export type Reader = (kind: string, key: Term) => Term;

interface Observation {
  readonly program: Program;
  readonly callsMax: number;
  readonly read?: Reader;
}

let reader: Reader | undefined;

/** Calls a function of the library. It throws what that raises, also `{:endless_loop, stacktrace}`. What it prints is dropped. */
export function observe(module: string, name: string, args: Tuple, how: Observation): Term {
  const [before, outer, printed] = [activate(how.program), reader, COMPILE_TIME_OUTPUT.length];
  reader = how.read;
  try {
    return refusingUnsupported(
      () => atCompileTime(() => callNow(externalFun(module, name, args.length), args, how.callsMax)),
      (use) => raiseMessage("ArgumentError", describeUnsupported(use)),
    );
  } finally {
    activate(before);
    reader = outer;
    COMPILE_TIME_OUTPUT.length = printed;
  }
}

/** Whether the user's code has started it, as opposed to the platform, the node itself or a console. */
function isOfProgram(ctx: Context, pid: Pid): boolean {
  const [module, label] = ctx.processInfo(pid, "origin") as [string, string];
  if (module !== ELIXIR || isConsoleProcess(pid)) return false;
  const name = ctx.processInfo(pid, "registered_name") as string | null;
  return !isRuntimeProcess({ name: name ?? undefined, label });
}

/** The processes that the caller's traced process has changed. */
function listChanged(ctx: Context): readonly Pid[] {
  const effects = ctx.processInfo(ctx.self, "traced_effects") as readonly (readonly [Pid, Term?, Term?])[];
  const changed = effects.filter(
    (effect) => effect.length === 1 || !sameTerm(stateIn(effect[1]), stateIn(effect[2])),
  );
  return [...new Set(changed.map(([pid]) => pid))];
}

export const OBSERVER_MODULE: NativeModule = {
  name: APPLICATION,
  functions: {
    "read/2": (kind, key) =>
      reader === undefined
        ? raiseMessage("RuntimeError", "only an invariant can read the whole cluster")
        : reader(kind as string, key),
    "record_exit/3": (application, reason, top) => {
      recordApplicationExit(context(), {
        application: application as string | null,
        reason: textOf(reason as Binary),
        top: top as Pid | null,
      });
      return "ok";
    },
    "program_processes/0": () => {
      const ctx = context();
      return listOf(ctx.processes().filter((pid) => isOfProgram(ctx, pid)));
    },
    "spawn_traced/1": (fun) => context().spawn(spawnable(fun, []), { isTraced: true }),
    "changed_processes/0": () => listOf(listChanged(context())),
    "report/2": (inputSeq, refusal) => {
      if (refusal === null) reportDone(context(), inputSeq as number);
      else reportRefused(context(), inputSeq as number, textOf(refusal as Binary));
      return "ok";
    },
  },
};
