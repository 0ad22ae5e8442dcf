/** The clients of the behaviours in `beam/otp`. A server is a pid or `{name, node}`, and the library converts exit reasons. */

import { type Blocking, type Context, error, exit, isTagged, Pid, type Term } from "#beam/kernel/index.ts";
import {
  cast,
  type From,
  GEN_SERVER,
  replyTo,
  type ServerName,
  stopServer,
  tryAsk,
} from "#beam/otp/index.ts";
import { thenOf } from "../runtime/behaviours.ts";
import { putStored, storedAt } from "../runtime/dictionary.ts";
import { context } from "../runtime/errors.ts";
import { continueAs, ELIXIR } from "../runtime/execution.ts";
import { type Code, waitFor } from "../runtime/machine.ts";
import { onSharedState } from "../runtime/shared-state.ts";
import { checkChildSpecs } from "../supervisors/child-specs.ts";
import { adopted, adoptReason } from "../terms/foreign.ts";
import { isPid, type Tuple } from "../terms/kinds.ts";
import { atomArgument, integerArgument, listArgument } from "./arguments.ts";
import { noteServerCall } from "./initial-call.ts";
import { delegateModule, type NativeModule } from "./native-module.ts";
import { addressOf, isNameOnNode } from "./process-arguments.ts";

/** Longer than any run, and still a safe integer in microseconds. */
const TIMEOUT_MAX_MS = 2 ** 42;

function serverOf(ctx: Context, server: Term): ServerName {
  if (isPid(server)) return server;
  if (!isNameOnNode(server)) exit(["noproc", null]);
  return addressOf(ctx, server) ?? exit([["nodedown", server[1]], null]);
}

/** The arguments of the native function are the server, one value and a timeout. */
const client = (
  ask: (ctx: Context, to: ServerName, value: Term, timeoutUs: number) => Blocking<Term>,
): Code =>
  onSharedState((ctx, server, value, timeout) => {
    const to = serverOf(ctx, server);
    const timeoutUs =
      timeout === "infinity"
        ? Number.POSITIVE_INFINITY
        : 1000 * Math.min(integerArgument(timeout, 3, 0), TIMEOUT_MAX_MS);
    return waitFor((running) => ask(running, to, value, timeoutUs));
  });

/** Drops the stack of the process, which goes on as a function of the Elixir kernel module. */
const leaveFor = (name: string, args: Tuple): Term =>
  // biome-ignore lint/correctness/useYield: only the result of a wait can end an execution
  waitFor(function* () {
    return continueAs(ELIXIR, name, args);
  });

/** `:gen.call/4`, whose tag is an alias unless the call is local and has no timeout. */
function* ask(
  ctx: Context,
  to: ServerName,
  [label, request]: readonly [string, Term],
  timeoutUs: number,
): Blocking<Term> {
  const isPlain = timeoutUs === Number.POSITIVE_INFINITY && to instanceof Pid && to.node === ctx.node;
  const answer = yield* tryAsk(ctx, to, [label, request, isPlain ? "monitor" : "alias"], timeoutUs);
  if (!answer.ok) exit([adoptReason(answer.error), null]);
  return isTagged(answer.value, "error") ? adoptReason(answer.value) : answer.value;
}

function* askSystem(ctx: Context, to: ServerName, request: Term, timeoutUs: number): Blocking<Term> {
  const answer = yield* ask(ctx, to, ["system", request], timeoutUs);
  if (request === "suspend" || request === "resume") return answer;
  if (isTagged(answer, "error")) error(answer[1]);
  return adopted(isTagged(answer, "ok") ? answer[1] : answer);
}

/** Holds the name under which a server was started. OTP keeps that out of the process dictionary too. */
const nameStoreOf = (pid: Pid): string => `$server.${pid.serial}`;

export const OTP_BRIDGE_MODULES: readonly NativeModule[] = [
  delegateModule("sys", "elixir_sys_debug", {
    "trace/2": "trace",
    "trace/3": "trace",
    "statistics/2": "statistics",
    "statistics/3": "statistics",
    "log/2": "log",
    "log/3": "log",
    "no_debug/1": "no_debug",
    "no_debug/2": "no_debug",
  }),
  {
    name: "elixir_otp",
    functions: {
      "server_module?/1": (module) => "init" in (context().code.get(atomArgument(module))?.callbacks ?? {}),
      "continue_as_server/4": (starter, isLinked, module, argument) => {
        noteServerCall(module, argument);
        const parent = isLinked === true ? starter : undefined;
        return continueAs(GEN_SERVER, "init_it", [starter, parent, module, argument, undefined]);
      },
      "check_child_specs/2": (specs, autoShutdown) => {
        const checked = checkChildSpecs(context(), listArgument(specs), autoShutdown ?? undefined);
        return checked.ok ? "ok" : ["error", checked.error];
      },
      "put_start_name/1": (name) => putStored(context(), nameStoreOf(context().self), "name", name) ?? null,
      "start_name/1": (pid) => storedAt(context(), nameStoreOf(pid as Pid), "name") ?? null,
    },
    blocking: {
      "enter_server/3": (module, state, next) =>
        leaveFor("enter_server", [module, state, { next: thenOf(next) ?? exit(["bad_return_value", next]) }]),
      "enter_statem/5": (...[module, parent, state, data, actions]) =>
        leaveFor("enter_statem", [{ module, parent: parent ?? undefined, state, data }, actions]),
      "call/3": client((ctx, to, request, timeoutUs) => ask(ctx, to, ["$gen_call", request], timeoutUs)),
      "labelled_call/3": client((ctx, to, message, timeoutUs) =>
        ask(ctx, to, message as [string, Term], timeoutUs),
      ),
      "stop/3": client(stopServer),
      "system/3": client(askSystem),
      "replace_state/3": client((ctx, to, fun, timeoutUs) =>
        askSystem(ctx, to, ["replace_state", fun], timeoutUs),
      ),
      "cast/2": onSharedState((ctx, server, request) => {
        const to = isPid(server) ? server : isNameOnNode(server) && addressOf(ctx, server);
        if (to) cast(ctx, to, request);
        return "ok";
      }),
      "reply/2": onSharedState((ctx, from, value) => {
        replyTo(ctx, from as From, value);
        return "ok";
      }),
    },
  },
];
