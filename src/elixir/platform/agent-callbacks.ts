/** Runs the callbacks and invariants of a user's agents, and says what is wrong when one fails. */

/**
 * | callback | returns |
 * |---|---|
 * | `init(agent)` | The first state, once the whole team has joined. It is the only callback that is required. |
 * | `handle_start(state, agent)` | the next state, after `init/1` and after each restart, also on another node |
 * | `step(state, agent)` | the next state, every `every_ms` |
 * | `handle_message(message, state, agent)` | the next state, for each message, timer and outcome of the agent's own proposal |
 * | `handle_vote(ballot, state, agent)` | `:accept`, `:reject` or `:abstain`, alone or as `{decision, "reason"}`. Without it, the agent accepts. The ballot is `%{variable: _, from: _, to: _, proposer: _}`. |
 * | `fields(state)` | A map or keyword list of what pages and exports show. Without it, they show the keys of a map, struct or keyword list, and any other state as `state`. |
 *
 * `agent` is `%{name: :agent_03, index: 2, kind: Trader, peers: [...], from: :agent_07}`. The `index` counts through the whole
 * team from 0, `peers` are all other agents, and `from` is the sender in `handle_message/3`, or nil for a timer or an outcome.
 * With the option `network`, it also has `neighbours`.
 *
 * A state can be any term, but two kinds of result are reported as mistakes. One is a GenServer's result, such as `{:noreply, state}`.
 * The other is a state that turns into `nil`, `:ok` or a timer's reference, which happens when a callback's last line is not the state.
 * `exit/1` with an atom crashes the agent on purpose, and its supervisor restarts it. Any other exit is a mistake.
 *
 * @format Agents in Elixir
 */

import { type Context, type Module, Raise, type RaiseClass, type Term } from "#beam/kernel/index.ts";
import type { Violation } from "#beam/world/checkers/checker.ts";
import { APPLICATION, observe } from "../project/observe.ts";
import { printValue } from "../project/print-values.ts";
import { externalFun } from "../runtime/closures.ts";
import { NO_PROCESS, TracedRaise, traced } from "../runtime/errors.ts";
import { Execution, enter, CALLS_MAX as PROCESS_CALLS_MAX, takeWait } from "../runtime/execution.ts";
import { MACHINE, type Scheduler, waitFor } from "../runtime/machine.ts";
import { type Definition, findExported, type Program } from "../runtime/modules.ts";
import { createElixirCode } from "../runtime/processes.ts";
import { placeOf } from "../runtime/unsupported.ts";
import { textOf } from "../terms/binaries.ts";
import {
  type Binary,
  isAtom,
  isBinary,
  isEmptyList,
  isNumber,
  isSmall,
  isTuple,
  type Tuple,
} from "../terms/kinds.ts";
import { EMPTY, itemsOf, listOf } from "../terms/lists.ts";
import { toNumber } from "../terms/numbers.ts";
import { type AgentHost, type InvariantHost, withHost } from "./agent-calls.ts";
import { CALLBACKS, type Callback } from "./agent-functions.ts";
import type { AgentInvariant, AgentKind, Team } from "./agent-team.ts";

/**
 * Function calls that one callback or invariant of an agent may make. One that makes more is stopped as an endless loop.
 *
 * @limit Elixir
 */
const CALLS_MAX = 5_000_000;
const TEXT_LENGTH_MAX = 80;
const REASON_LENGTH_MAX = 300;

const ENDLESS = `endless loop: it was stopped after ${CALLS_MAX / 1e6} million calls`;
const NO_NETWORK =
  "agent.neighbours exists only with the option network, as in use MABEAM.Agent, network: :ring";
const READ_ONLY = "an invariant cannot use processes or tables";
const WAITS =
  "a callback cannot wait, as Process.sleep, receive, GenServer.call and MABEAM.Coordination do; use Process.send_after(self(), message, ms), send_to/2, variable/1 or propose/2";

/** What has gone wrong in a user's callback. */
export class CallbackError extends Error {
  readonly place: { readonly file: string; readonly line: number; readonly callback: string };

  constructor(reason: string, place: CallbackError["place"]) {
    super(reason);
    this.place = place;
  }
}

export const printed = (term: Term, program: Program, limit = TEXT_LENGTH_MAX): string =>
  printValue(term, limit, program) ?? "an unprintable term";

/** The topmost line of the user's code. `mabeam.ex` is skipped: it is the platform's API, which a console compiles with the user's code. */
function findOwnPlace(stack: Tuple = []): ReturnType<typeof placeOf> | undefined {
  return stack.map(placeOf).find(({ line, file }) => line > 0 && file !== "mabeam.ex");
}

/** Creates an error at the topmost line of the user's code in the stack, or else at the callback's first line. */
export function callbackError(
  kind: AgentKind,
  name: Callback,
  reason: string,
  stack: Tuple = [],
): CallbackError {
  const first = kind.callback(name) ?? kind.callback("init");
  const { file = kind.file, line = first?.line ?? 1 } = findOwnPlace(stack) ?? {};
  return new CallbackError(reason, {
    file,
    line,
    callback: `${kind.name}.${name}/${CALLBACKS[name].length}`,
  });
}

/** Decodes the arguments of a native function that sends a message. `result` computes that function's return value. */
type Sending = (...args: Term[]) => {
  readonly to: Term;
  readonly message: Term;
  readonly delayMs: Term;
  readonly result: (timer: Term) => Term;
};

const sendingNow =
  (result: (message: Term) => Term): Sending =>
  (to, message) => ({ to, message, delayMs: 0, result: () => result(message) });

/** A timer with options, such as `abs: true`, gets a null delay, so that `schedulerOf` leaves it to the native function. */
const sendingLater: Sending = (delayMs, to, message, options = EMPTY) => ({
  to,
  message,
  delayMs: isEmptyList(options) ? delayMs : null,
  result: (timer) => timer,
});

const SENDERS: readonly (readonly [module: string, name: string, arity: number, Sending])[] = [
  ["erlang", "send", 2, sendingNow((message) => message)],
  ["erlang", "send", 3, sendingNow(() => "ok")],
  ["elixir_otp", "cast", 2, sendingNow(() => "ok")],
  ["erlang", "send_after", 4, sendingLater],
];

/** `SENDERS`, keyed by their native implementation, so that an alias such as `Kernel.send/2` is found too. */
let senders: ReadonlyMap<unknown, Sending> | undefined;

/**
 * Intercepts the sends of a callback. `host` is the platform's side of the agent.
 * - A message to `self()` goes through the host, because the agent's process could mistake it for one of the platform's.
 * - A message to an agent's name is refused. The name is registered locally, so it would arrive only while both share a node.
 */
function schedulerOf(host: AgentHost): Scheduler {
  return {
    operate(native, args, perform) {
      senders ??= new Map(
        SENDERS.map(([module, name, arity, read]) => {
          const definition = findExported(module, name, arity);
          return [(definition?.bare ?? definition)?.run, read];
        }),
      );
      const sending = senders.get(native)?.(...args);
      if (sending === undefined) return perform();
      const { to, message, delayMs, result } = sending;
      const name = isTuple(to) ? to[0] : to;
      if (typeof name === "string" && host.agents().includes(name))
        throw new Error(
          `an agent is reached with send_to(:${name}, message), because it may run on any node`,
        );
      const isOwn = to === MACHINE.self && isSmall(delayMs) && delayMs >= 0;
      return isOwn ? result(host.sendToSelf(delayMs, message)) : perform();
    },
    receive: waitFor,
    // These three serve the search for races (../scheduling/), which does not run callbacks.
    noteFailure() {},
    clockAheadUs: () => 0,
    lateNoticesUs: () => 0,
  };
}

/** Runs a callback until it returns. If it would block, this throws a JavaScript error, which Elixir's `rescue` cannot catch. */
function runToEnd({ module, name, arity }: Definition, args: Tuple): Term {
  const execution = new Execution([["apply", externalFun(module, name, arity), args]]);
  while (execution.advance() !== "done") {
    if (takeWait() !== undefined) throw new Error(WAITS);
    execution.countQuantum(CALLS_MAX);
  }
  return execution.value;
}

const isEndless = ({ reason }: Raise): boolean => isTuple(reason) && reason[0] === "endless_loop";

function reasonOf(raised: TracedRaise, { module, name }: Definition, args: Tuple, program: Program): string {
  const { class: kind, reason, stack } = raised;
  if (isEndless(raised)) return ENDLESS;
  const [top] = (itemsOf(stack) ?? []) as Tuple[];
  if (reason === "function_clause" && top?.[0] === module && top[1] === name) {
    const [first, second] = args.map((one) => printed(one, program));
    if (name === "handle_message") return `no clause matches the message ${first} in the state ${second}`;
    if (name !== "init")
      return `no clause matches the ${name === "handle_vote" ? "ballot" : "state"} ${first}`;
  }
  // A call to a name that is not on this node exits before it would wait.
  const call = kind === "exit" && isTuple(reason) ? reason[1] : undefined;
  if (isTuple(call) && call[1] === "call") return WAITS;
  const banner = describeRaise(raised, program);
  return banner.includes("key :neighbours not found") && banner.includes("index: ") ? NO_NETWORK : banner;
}

function describeRaise({ class: kind, reason, stack }: TracedRaise, program: Program): string {
  const how = { program, callsMax: CALLS_MAX };
  const banner = textOf(observe("Elixir.Exception", "format_banner", [kind, reason, stack], how) as Binary);
  return banner
    .replace(/^\*\* /, "")
    .replace(/\s+/g, " ")
    .trim()
    .slice(0, REASON_LENGTH_MAX);
}

/** The modules that a node loads to run the callbacks and the processes that they spawn. */
export function teamCode({ program }: Team): readonly Module[] {
  return [...createElixirCode({ program, callsMax: PROCESS_CALLS_MAX }).values()];
}

/** Runs in the agent's process. Throws a `CallbackError`, or the `Raise` of an exit on purpose. */
export function runCallback(
  ctx: Context,
  { team, kind, host }: { readonly team: Team; readonly kind: AgentKind; readonly host: AgentHost },
  name: Callback,
  args: Tuple,
): Term {
  const definition = kind.callback(name);
  if (definition === undefined) {
    const head = `def ${name}(${CALLBACKS[name].join(", ")})`;
    throw callbackError(
      kind,
      name,
      `the message ${printed(args[0], team.program)} has arrived, but there is no ${head}`,
    );
  }
  enter(ctx);
  MACHINE.scheduler = schedulerOf(host);
  try {
    return withHost(team, host, () => runToEnd(definition, args));
  } catch (thrown) {
    if (!(thrown instanceof Raise)) throw callbackError(kind, name, (thrown as Error).message, [MACHINE.at]);
    if (thrown.class === "exit" && isAtom(thrown.reason)) throw thrown;
    const raised = traced(thrown);
    throw callbackError(kind, name, reasonOf(raised, definition, args, team.program), itemsOf(raised.stack));
  } finally {
    MACHINE.scheduler = undefined;
  }
}

/** Calls `fields/1` on a state. `observe` runs an Elixir function outside any process. Throws a `CallbackError`. */
export function runFields({ program }: Team, kind: AgentKind, definition: Definition, state: Term): Term {
  try {
    return observe(kind.module, "fields", [state], { program, callsMax: CALLS_MAX });
  } catch (thrown) {
    const raised = traced(thrown);
    const reason = reasonOf(raised, definition, [state], program).replace(
      NO_PROCESS,
      "it can use only the state",
    );
    throw callbackError(kind, "fields", reason, itemsOf(raised.stack));
  }
}

/** Calls a function of the option `results` outside any process. If it fails, this throws an error with the reason and the line. */
export function runResult(
  team: Team,
  kind: AgentKind,
  fun: Term,
  host: InvariantHost,
): number | boolean | null {
  const { program } = team;
  const how = { program, callsMax: CALLS_MAX };
  let value: Term;
  try {
    value = withHost(team, host, () => {
      const states = observe("Elixir.MABEAM.Agent", "states", [kind.module], how);
      return observe("erlang", "apply", [fun, listOf([states])], how);
    });
  } catch (thrown) {
    if (!(thrown instanceof Raise)) throw thrown;
    const raised = traced(thrown);
    const reason = isEndless(raised) ? ENDLESS : describeRaise(raised, program);
    const place = findOwnPlace(itemsOf(raised.stack));
    const at = place === undefined ? "" : `${place.file}:${place.line}: `;
    throw new Error(
      at + reason.replace(NO_PROCESS, "a result cannot use processes, tables or random values"),
    );
  }
  if (isNumber(value)) return toNumber(value);
  if (value === null || typeof value === "boolean") return value;
  throw new Error(
    `it returned ${printed(value, program)}; a result is a number, true or false, or nil for no value`,
  );
}

/**
 * Checks an invariant outside any process. `memory` is the term that an invariant with two arguments keeps between checks.
 * Returns the next such term if the invariant holds, and otherwise the violation.
 */
export function runInvariant(
  team: Team,
  { definition: { module, name, arity } }: AgentInvariant,
  memory: Term,
  host: InvariantHost,
): { readonly memory: Term } | Pick<Violation, "text" | "exception"> {
  const how = { program: team.program, callsMax: CALLS_MAX };
  try {
    return withHost(team, host, () => {
      const states = observe("Elixir.MABEAM.Agent", "states", [module], how);
      const args = arity === 1 ? [states] : [states, memory];
      const [, value, failure] = observe(APPLICATION, "check", [module, name, args], how) as Tuple;
      if (!isBinary(value)) return { memory: arity === 1 ? null : (value as Tuple).at(-1) };
      const text = textOf(value).replace(NO_PROCESS, READ_ONLY);
      if (failure === undefined) return { text };
      const raised = new TracedRaise(...(failure as [RaiseClass, Term, Term]));
      const { file = null, line = null } = findOwnPlace(itemsOf(raised.stack)) ?? {};
      const reason = describeRaise(raised, team.program).replace(NO_PROCESS, READ_ONLY);
      return { text, exception: { reason, file, line } };
    });
  } catch (thrown) {
    if (thrown instanceof Raise && isEndless(thrown)) return { text: `${name}: ${ENDLESS}` };
    throw thrown;
  }
}
