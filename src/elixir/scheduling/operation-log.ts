/** Describes shared operations in the words of the user's code, as domain events. */

import { type Context, emit, isTagged, type Term } from "#beam/kernel/index.ts";
import { dictionaryOf, storedAt } from "../runtime/dictionary.ts";
import { atCompileTime, elixirText } from "../runtime/execution.ts";
import type { SourceFile } from "../syntax/read-source.ts";
import { isFun, isPid, isTuple, moduleText, type Tuple } from "../terms/kinds.ts";
import { itemsOf, keywordValue, listOf } from "../terms/lists.ts";
import type { Schedule } from "./policies.ts";

export const OPERATION_EVENT = "elixir.operation";

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents {
    [OPERATION_EVENT]: LoggedOperation;
  }
}

export type LoggedOperation = {
  readonly process: string;
  readonly operation: string;
  /** `file:line`, or empty. */
  readonly place: string;
};

/** The last operation of a test that fails. Its arguments are `{kind, reason, stacktrace}`. */
export const FAILURE = "failure";

export interface Operation {
  /** `Module.function`, or `receive`, `reply`, `exit` or `FAILURE`. */
  readonly name: string;
  readonly args: Tuple;
  /** Undefined for a timeout, and for an operation that has none yet. */
  readonly result?: Term;
  readonly hasRaised?: boolean;
  /** Whether an EXIT or DOWN to any process is still on its way. */
  readonly areSignalsLate?: boolean;
  readonly at: Term;
}

/** The library makes these for tasks, calls and starts. They are listed only where the user's line names them. */
const PLUMBING =
  /^(send|receive|(de)?monitor|(un)?link|(un)?alias|whereis|register|flag|process_flag|exit|alive\?|send_after|cancel_timer)$/;

/** The public names of the library's helpers. Its other helpers are not listed. */
const PUBLIC_NAMES: Readonly<Record<string, string>> = {
  ":elixir_otp.call": "GenServer.call",
  ":elixir_otp.cast": "GenServer.cast",
  ":elixir_otp.reply": "GenServer.reply",
  ":elixir_otp.stop": "GenServer.stop",
  ":elixir_otp.system": ":sys.request",
  ":elixir_otp.replace_state": ":sys.replace_state",
  ":elixir_process.spawn_labelled": "spawn",
  ":elixir_registry.entries": "Registry.select",
  ":elixir_registry.put_value": "Registry.update_value",
  ":erlang.register": "Process.register",
};

const WITHOUT_RESULT = /^(send|exit|reply|GenServer\..*|Process\.(exit|link|unlink))$/;
const TERM_LENGTH_MAX = 60;
const INSPECT_OPTIONS = listOf([
  ["limit", 8],
  ["printable_limit", 40],
]);

/**
 * It runs outside the process, so that a user's `Inspect` implementation cannot change the run. The pids of the test's node are
 * written as local ones, as in ExUnit's report.
 */
function brief(term: Term): string {
  const text = atCompileTime(() => elixirText("Elixir.Kernel", "inspect", [term, INSPECT_OPTIONS]))
    .replaceAll("#PID<1.", "#PID<0.")
    .replace(/#(Function|Reference)<[^>]*>/g, "#$1<…>")
    .replace(/\s*\n\s*/g, " ");
  return text.length > TERM_LENGTH_MAX ? `${text.slice(0, TERM_LENGTH_MAX)}…` : text;
}

function placeOf(at: Term): readonly [file: string, line: number] | undefined {
  if (!isTuple(at)) return undefined;
  const location = at[3];
  const file = String.fromCodePoint(...((itemsOf(keywordValue(location, "file")) ?? []) as number[]));
  return [file, keywordValue(location, "line") as number];
}

function nameOf(ctx: Context, term: Term): string | undefined {
  const name = isPid(term) && term.node === ctx.node ? ctx.processInfo(term, "registered_name") : undefined;
  return typeof name === "string" ? moduleText(name) : undefined;
}

/** Of the running process, if it has no name. */
function roleOf(ctx: Context, show: typeof brief): string | undefined {
  const stored = (key: string): Term => storedAt(ctx, dictionaryOf(ctx.self), key);
  const label = stored("$process_label");
  if (label !== undefined) return show(label);
  if (stored("$callers") !== undefined) return "Task";
  const call = stored("$initial_call");
  const module = isTuple(call) ? call[call[0] === "supervisor" ? 1 : 0] : undefined;
  return typeof module === "string" ? moduleText(module) : undefined;
}

const FAILURE_TEXTS: Readonly<Record<string, string>> = {
  "Elixir.ExUnit.AssertionError": "** the assertion fails",
  "Elixir.ExUnit.TimeoutError": "** times out",
};

function failureText([kind, reason]: Tuple): string {
  if (kind !== "error") return kind === "throw" ? "** throws" : "** exits";
  const exception = (reason as { readonly __struct__?: Term } | null)?.__struct__;
  if (typeof exception !== "string") return "** fails";
  return FAILURE_TEXTS[exception] ?? `** raises ${moduleText(exception)}`;
}

/** `:rpc` and `:erpc` make each call in a process of its own, whose function has captured the node and the call. */
function remoteCallText(fun: Term, show: typeof brief): string | undefined {
  if (!isFun(fun) || !fun.id.startsWith("elixir_node call_all/")) return undefined;
  const [node, module, name, args] = fun.env;
  return `RPC to ${show(node)}: ${show(module)}.${String(name)}(${itemsOf(args)?.map(show).join(", ")})`;
}

function textOf(
  ctx: Context,
  name: string,
  { args, result, hasRaised }: Operation,
  show: typeof brief,
): string {
  const remote = remoteCallText(args[0], show);
  if (remote !== undefined) return remote;
  const isClient = /^(GenServer|:sys)\./.test(name);
  const shown = name.startsWith("spawn") ? [] : args.slice(0, isClient ? 2 : undefined);
  const texts = shown.map((arg, index) => (isClient && index === 0 && nameOf(ctx, arg)) || show(arg));
  if (name === "Process.register") texts.reverse();
  const call = texts.length === 0 ? name : `${name}(${texts.join(", ")})`;
  if (hasRaised === true) return `${call} raises`;
  if (result === undefined) return name === "receive" ? "receive times out" : call;
  return WITHOUT_RESULT.test(name) ? call : `${call} → ${show(result)}`;
}

/** A link or monitor that outlasts its process is one whose signal the schedule has delayed. */
function lateSignalText(ctx: Context): string {
  const deadIn = (item: "links" | "monitors"): Term =>
    (ctx.processInfo(ctx.self, item) as Tuple).find(
      (other) => isPid(other) && other.node === ctx.node && !ctx.isAlive(other),
    );
  const [linked, monitored] = [deadIn("links"), deadIn("monitors")];
  if (linked !== undefined) return ` (the EXIT of ${brief(linked)} is late)`;
  return monitored === undefined ? "" : ` (the DOWN of ${brief(monitored)} is late)`;
}

/** The call of `:global` behind an operation on its table or a job for its server. Any other operation stays as it is. */
function asGlobalCall(operation: Operation): Operation {
  const { name, args } = operation;
  if (name === ":ets.lookup_element" && args[0] === "global_names")
    return { ...operation, name: ":global.whereis_name", args: [args[1]] };
  const request = name.endsWith("send") && isTagged(args[1], "call") ? (args[1] as Tuple)[2] : undefined;
  const job = isTagged(request, "job") ? (request as Tuple)[1] : undefined;
  if (!isTagged(job, "register") && !isTagged(job, "unregister")) return operation;
  const [verb, ...rest] = job as Tuple;
  const call = `:global.${rest[3] === "any" ? "re_" : ""}${String(verb)}_name`;
  return { ...operation, name: call, args: rest.slice(0, 2), result: undefined };
}

export type OperationLog = (ctx: Context, operation: Operation, watched: Schedule["watched"]) => void;

/** Without `showsTerms` it is much faster, and the run has the same hash. */
export function createOperationLog(sources: readonly SourceFile[], showsTerms = true): OperationLog {
  const show = showsTerms ? brief : (): string => "";
  const lines = new Map(sources.map(({ file, text }) => [file, text.split("\n")]));
  return (ctx, performed, watched) => {
    if (performed.args[0] === "global_name_server") return;
    const operation = asGlobalCall(performed);
    if (operation.name === FAILURE && watched !== null) {
      const places = (itemsOf(operation.args[2]) ?? []).map(placeOf);
      return emit(ctx, OPERATION_EVENT, {
        process: `${show(watched.pid)} ${watched.label}`,
        operation: failureText(operation.args),
        place: places.find((place) => place !== undefined && lines.has(place[0]))?.join(":") ?? "",
      });
    }
    const name = PUBLIC_NAMES[operation.name] ?? operation.name.replace(/^Kernel\./, "");
    const word = name.slice(name.lastIndexOf(".") + 1);
    const place = placeOf(operation.at);
    const source = (place && lines.get(place[0])?.[place[1] - 1]) ?? "";
    const isPlumbing = PLUMBING.test(word) && !/^(exit$|Registry)/.test(name) && !source.includes(word);
    if (name.startsWith(":elixir") || (isPlumbing && operation.hasRaised !== true)) return;
    const label = ctx.self === watched?.pid ? watched.label : (nameOf(ctx, ctx.self) ?? roleOf(ctx, show));
    const home = ctx.node === 0 ? "" : ` on ${ctx.nodeName.replace(/@.*/, "")}`;
    const logged: LoggedOperation = {
      process: (label === undefined ? show(ctx.self) : `${show(ctx.self)} ${label}`) + home,
      operation:
        textOf(ctx, name, operation, show) + (operation.areSignalsLate === true ? lateSignalText(ctx) : ""),
      place: place?.join(":") ?? "",
    };
    emit(ctx, OPERATION_EVENT, logged);
  };
}
