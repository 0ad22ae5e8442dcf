/**
 * The functions that `use MABEAM.Agent` imports. They reach the platform through a host object, which `withHost` sets for each
 * callback or invariant.
 */

/**
 * `use MABEAM.Agent` imports the following functions, none of which waits. A function of your own with the same name hides the imported one, which is then
 * `MABEAM.Agent.propose/2`, for example.
 *
 * | imported function | meaning | where |
 * |---|---|---|
 * | `send_to(name, message)` | Sends any term to an agent, or to each of a list, wherever it runs. The message leaves when the callback has returned. | callbacks |
 * | `propose(variable, value)` | Starts a vote. `handle_message/3` later gets `{:decided, %{variable: _, value: _, accepted?: _, reason: _}}`. | callbacks |
 * | `variable(name)` | the newest value that the agent's node knows | callbacks |
 * | `metric(name)`, `metric(name, statistic)` | [A metric of the agent's node](docs/agents.md#tune-a-service): a gauge's value, a counter's `:rate` or `:count`, or a histogram's `:mean`, `:p50`, `:p90`, `:p95`, `:p99`, `:rate` or `:count`, since the agent last read it. A rate, mean or quantile is always a float. | callbacks |
 * | `agents()`, `agents(Module)` | the names of the whole team or of one kind, in order, also of those that are down | everywhere |
 * | `parameter(name)` | this run's value | everywhere |
 * | `now_ms()` | the virtual time since the run began; in a callback, by the clock of the agent's node | everywhere |
 * | `states(Module)` | `%{name => state}` of the running agents of that kind; in a result, the last states of all of them | invariants, results |
 *
 * A timer is `Process.send_after(self(), message, ms)`. It ends with the agent's process, so set it again in `handle_start/2`.
 *
 * @format Agents in Elixir
 */

import { nearestName } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import type { NativeModule } from "../natives/native-module.ts";
import { raiseMessage } from "../runtime/errors.ts";
import { inspected } from "../runtime/execution.ts";
import { isBinary, moduleText } from "../terms/kinds.ts";
import { itemsOf, listOf } from "../terms/lists.ts";
import { mapOf } from "../terms/maps.ts";
import { float } from "../terms/numbers.ts";
import { toPlain } from "../terms/plain-data.ts";
import type { Team } from "./agent-team.ts";
import { nameOf } from "./native.ts";

/** What both a callback and an invariant can read. A kind of agent is named after its module, as the source writes it. */
export interface TeamReader {
  readonly agents: (kind?: string) => readonly string[];
  readonly parameter: (name: string) => Term;
  readonly nowUs: () => number;
}

/** The platform, as a callback sees it. Values of parameters and variables are plain data. */
export interface AgentHost extends TeamReader {
  /** Whether the agent exists. That includes one that `agents` does not list, because it has retired or has not joined yet. */
  readonly isOnRoster: (name: string) => boolean;
  readonly send: (to: string, message: Term) => void;
  /** Returns the timer's reference. */
  readonly sendToSelf: (afterMs: number, message: Term) => Term;
  readonly variable: (name: string) => Term;
  /** Without a statistic, the default of the metric's kind. It throws for an unknown metric or statistic. */
  readonly metric: (name: string, statistic?: string) => number | null;
  readonly isGauge: (name: string) => boolean;
  readonly propose: (variable: string, value: Term) => void;
}

export interface InvariantHost extends TeamReader {
  readonly states: (kind: string) => Readonly<Record<string, Term>>;
}

interface Caller {
  readonly team: Team;
  readonly host: AgentHost | InvariantHost;
}

let caller: Caller | undefined;

/** Runs Elixir code that may call the imported functions. */
export function withHost<T>(team: Team, host: Caller["host"], act: () => T): T {
  const outer = caller;
  caller = { team, host };
  try {
    return act();
  } finally {
    caller = outer;
  }
}

const refuse = (message: string): never => raiseMessage("ArgumentError", message);

const callerOf = (name: string): Caller =>
  caller ?? refuse(`${name} works only in a callback or an invariant of an agent`);

function inCallback(name: string): Caller & { readonly host: AgentHost } {
  if (caller === undefined || !("send" in caller.host))
    return refuse(`${name} works only in an agent's callback`);
  return { team: caller.team, host: caller.host };
}

/** Converts an atom or a string to one of `names`. It raises an `ArgumentError` for any other name. */
function known(what: string, given: Term, names: readonly string[]): string {
  const name = nameOf(given);
  if (names.includes(name)) return name;
  const nearest = nearestName(name, names);
  const hint =
    nearest === undefined
      ? `declare it in use MABEAM.Agent, ${what}s: [...]`
      : `did you mean ${inspected(nearest)}?`;
  return refuse(`there is no ${what} ${inspected(given)}; ${hint}`);
}

function kindIn({ kinds }: Team, given: Term): string {
  const modules = kinds.map(({ module }) => module);
  return moduleText(known("kind of agent", given, modules));
}

function sendTo(to: Term, message: Term): Term {
  const { host } = inCallback("send_to/2");
  const names = host.agents();
  for (const one of itemsOf(to) ?? [to]) {
    const name = isBinary(one) ? nameOf(one) : one;
    if (typeof name !== "string" || !(names.includes(name) || host.isOnRoster(name))) {
      const [first, last] = [inspected(names[0]), inspected(names.at(-1))];
      const hint = one === null ? ", and agent.from is nil for a timer or an outcome" : "";
      return refuse(`there is no agent ${inspected(one)}; the names go from ${first} to ${last}${hint}`);
    }
    host.send(name, message);
  }
  return "ok";
}

/** A rate, mean or quantile is a float even when it is whole, so that `Float.round/2` does not fail now and then. */
function readMetric(name: Term, statistic?: Term): Term {
  const { host } = inCallback(statistic === undefined ? "metric/1" : "metric/2");
  const [metric, chosen] = [nameOf(name), statistic === undefined ? undefined : nameOf(statistic)];
  const value = host.metric(metric, chosen);
  const isInteger = Number.isSafeInteger(value) && (chosen === "count" || host.isGauge(metric));
  return value === null || isInteger ? value : float(value);
}

export const AGENT_MODULE: NativeModule = {
  name: "Elixir.MABEAM.Agent",
  functions: {
    "send_to/2": sendTo,
    "propose/2"(variable, value) {
      const { team, host } = inCallback("propose/2");
      host.propose(known("variable", variable, team.variables.names), toPlain(value, inspected));
      return "ok";
    },
    "variable/1"(given) {
      const { team, host } = inCallback("variable/1");
      const name = known("variable", given, team.variables.names);
      return team.variables.termOf(name, host.variable(name));
    },
    "metric/1": (name) => readMetric(name),
    "metric/2": readMetric,
    "agents/0": () => listOf(callerOf("agents/0").host.agents()),
    "agents/1"(kind) {
      const { team, host } = callerOf("agents/1");
      return listOf(host.agents(kindIn(team, kind)));
    },
    "parameter/1"(given) {
      const { team, host } = callerOf("parameter/1");
      const name = known("parameter", given, team.parameters.names);
      return team.parameters.termOf(name, host.parameter(name));
    },
    "now_ms/0": () => Math.floor(callerOf("now_ms/0").host.nowUs() / 1_000),
    "states/1"(kind) {
      if (caller === undefined || !("states" in caller.host))
        return refuse(
          "only an invariant can read the states of other agents; an agent must send them a message",
        );
      return mapOf(Object.entries(caller.host.states(kindIn(caller.team, kind))));
    },
  },
};
