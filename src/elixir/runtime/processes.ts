/** The kernel module that runs Elixir processes. */

import {
  type Become,
  type Blocking,
  type Context,
  exit,
  type Mfa,
  type Module,
  type Term,
} from "../../engine/kernel/index.ts";
import type { Tuple } from "../terms/kinds.ts";
import { externalFun } from "./closures.ts";
import { type TracedRaise, traced } from "./errors.ts";
import { callElixir, ELIXIR, Execution, runProcess, type Settings } from "./execution.ts";

/** What `ctx.spawn` needs to run `fun` in a new process. */
export function spawnable(fun: Term, args: Tuple): Mfa {
  return [ELIXIR, "resume", [[["apply", fun, args]], null, null, 0]];
}

/** The reason with which a process exits when it does not catch something. */
function exitReason({ class: kind, reason, stack }: TracedRaise): Term {
  if (kind === "exit") return reason;
  return [kind === "throw" ? ["nocatch", reason] : reason, stack];
}

function* resume(
  ctx: Context,
  ...[frames, value, at, quanta]: [Tuple[], Term, Term, number]
): Blocking<Become | undefined> {
  try {
    return yield* runProcess(ctx, new Execution([...frames], value, at, quanta));
  } catch (thrown) {
    const raised = traced(thrown);
    yield* callElixir(ctx, externalFun("elixir", "report_crash", 2), [raised.class, exitReason(raised)]);
    return exit(exitReason(raised));
  }
}

export function elixirModule(settings: Settings): Module {
  return { name: ELIXIR, functions: { resume }, callbacks: settings };
}
