/** The kernel module that runs Elixir processes. */

import {
  type Become,
  type Blocking,
  type Code,
  type Context,
  createCode,
  exit,
  type Mfa,
  type Module,
  type Pid,
  type Term,
} from "#beam/kernel/index.ts";
import { enterServer, enterStatem, OTP_MODULES } from "#beam/otp/index.ts";
import { MILLISECOND_TIMERS } from "../scheduling/timers.ts";
import { ADAPTER_MODULE } from "../supervisors/adapter.ts";
import { isTuple, type Tuple } from "../terms/kinds.ts";
import { kernelModuleOf } from "./behaviours.ts";
import { externalFun } from "./closures.ts";
import { exitReason, traced } from "./errors.ts";
import { callElixir, ELIXIR, Execution, nextFunction, runProcess, type Settings } from "./execution.ts";
import { isLibraryModule } from "./modules.ts";
import { remark } from "./remarks.ts";

const NO_ANSWER =
  "The stopped process sends nothing more, so an entry that waits for its message never ends. Press Ctrl+C to interrupt such an entry.";

/** The arguments of `resume`. */
type Resumed = [frames: Tuple[], value: Term, at: Term, slices: number, initialCall: Term];

interface SpawnDetails {
  /** A call that the process makes before its own. */
  readonly first?: readonly [fun: Term, args: Tuple] | undefined;
  readonly initialCall?: Term;
}

/** What `ctx.spawn` needs to run `fun` in a new process. */
export function spawnable(fun: Term, args: Tuple, { first, initialCall = null }: SpawnDetails = {}): Mfa {
  const frames =
    first === undefined
      ? [["apply", fun, args]]
      : [
          ["apply", fun, args],
          ["apply", ...first],
        ];
  return [ELIXIR, "resume", [frames, null, null, 0, initialCall]];
}

/** `{module, name, arity}` with which a process was spawned, or nil for one that is in the loop of a server. */
export function findInitialCall(ctx: Context, pid: Pid): Term {
  const entry = ctx.processInfo(pid, "entry") as Mfa | null | undefined;
  if (entry === null || entry === undefined) return null;
  const [module, name, args] = entry;
  if (module !== ELIXIR || name !== "resume") return [module, name, args.length];
  return (args as Resumed)[4] ?? ["erlang", "apply", 2];
}

function* resume(
  ctx: Context,
  ...[frames, value, at, slices, initialCall]: Resumed
): Blocking<Become | undefined> {
  const execution = new Execution([...frames], value, at, slices);
  execution.initialCall = initialCall;
  try {
    return nextFunction(yield* runProcess(ctx, execution));
  } catch (thrown) {
    const raised = traced(thrown);
    const isEndless = isTuple(raised.reason) && raised.reason[0] === "endless_loop";
    if (raised.class !== "exit" || isEndless) {
      const report = externalFun("elixir_process", "report_crash", 1);
      // It gives nil for a console's evaluator, whose entry ends with it.
      const isReported = (yield* callElixir(ctx, report, [exitReason(raised)])) !== null;
      if (isEndless && isReported) remark(NO_ANSWER);
    }
    return exit(exitReason(raised));
  }
}

/** A start function for the server through which other nodes spawn processes on this one. */
const startLink = (ctx: Context): Blocking<Term> =>
  callElixir(ctx, externalFun("elixir_node", "start_link", 0), []);

function elixirModule(settings: Settings): Module {
  return {
    name: ELIXIR,
    functions: {
      resume,
      start_link: startLink,
      enter_server: enterServer as never,
      enter_statem: enterStatem as never,
    },
    callbacks: settings,
    ...(settings.clusterNames && { clusterNames: settings.clusterNames }),
    timing: MILLISECOND_TIMERS,
    findModule: (name) =>
      name.startsWith("Elixir.") || settings.program.modules.has(name) || isLibraryModule(name)
        ? kernelModuleOf(name)
        : undefined,
  };
}

/** The code of a node that runs a program beside `others`. Its `values()` are what a scenario lists. */
export function createElixirCode(settings: Settings, others: readonly Module[] = []): Code {
  return createCode([...OTP_MODULES, ADAPTER_MODULE, ...others, elixirModule(settings)]);
}
