/** Entry point of `elixir/platform`: the platform's API under its original Elixir names, for the console and for files, and users' agents. */

/**
 * The [console](docs/playground.md#the-platforms-api) has these functions on the platform; in other scenarios they raise. A
 * file with `platform_feature/0` or agents has them too, unless it has a module of the same name. They wait, so an agent's callback must `spawn` them. A
 * name is an atom or a string, and a failure is `{:error, {type, "message"}}`.
 *
 * | function | result |
 * |---|---|
 * | `Foundation.ProcessRegistry.lookup/2`, `list_services/1` | `{:ok, pid}` or `:error`, and the names. The namespace `:production` has this node's services and agents. A service that is starting is given 200 ms. |
 * | `MABEAM.Foundation.Interface.with_service_fallback/3` | That of the first function, which gets the service's pid. That of the fallback if the service is missing or unresponsive, or if the function exits. |
 * | a call to `:config_server` | It takes `:get_all`, `{:get, path}` and `{:update, path, value}`. A path is a list of atoms or a dotted string. |
 * | `Foundation.Config.get/0,1` | `{:ok, value}`, from the server or else the cache |
 * | `get_cached_config/0` | `{:ok, settings}`. While the server is down they come from this node's cache, until `config.cache_ttl_ms` has passed. |
 * | `MABEAM.Events.emit_agent_event/3` | `:ok`. The event is on the Events page and in the event store. While the store is down, the node keeps the newest {@value events.ts#EVENTS_BUFFERED}. |
 * | `MABEAM.Events.query_agent_history/1` | `{:ok, events}`, the agent's newest {@value ../../foundation/event-store/query.ts#PAGE} in this node's store |
 * | `MABEAM.Coordination.propose_variable_change/2,3` | `{:ok, consensus}` for a decided vote, also a rejection. It waits for at most `timeout:` ms, or by default {@value variables.ts#DECISION_TIMEOUT_US}. |
 * | `MABEAM.Coordination.get_variable/1`, `list_variables/0`, `list_agents/0` | `{:ok, value}`, a map and a list, as this node knows them |
 *
 * @format Platform API in Elixir
 */

import { installNotes } from "#analysis/console/transcript.ts";
import { installExchanges } from "#analysis/timeline/exchanges.ts";
import type { Module } from "#beam/kernel/index.ts";
import type { ConsoleRuntime } from "#beam/world/console.ts";
import { CONSOLE_REQUESTS, PROGRAM_REQUESTS } from "#foundation/config/index.ts";
import { hookModules } from "#foundation/hooks/index.ts";
import { nativeDefinition } from "../compiler/definitions.ts";
import { createLibrary } from "../compiler/library.ts";
import { observeExchanges } from "../exchanges/observe-exchanges.ts";
import { type CompiledProject, type Elixir, loadElixir } from "../index.ts";
import { EMPTY_PROGRAM, type Program } from "../runtime/modules.ts";
import type { SourceFile } from "../syntax/read-source.ts";
import agentText from "./agent.ex?raw";
import { AGENT_MODULE } from "./agent-calls.ts";
import { answerInElixir, CONFIG_FUNCTIONS } from "./configuration.ts";
import { EVENT_FUNCTIONS } from "./events.ts";
import text from "./platform.ex?raw";
import { listRejectionNotes } from "./rejection-notes.ts";
import { SERVICE_FUNCTIONS } from "./services.ts";
import { VARIABLE_FUNCTIONS } from "./variables.ts";

export {
  CallbackError,
  callbackError,
  printed,
  runCallback,
  runInvariant,
  runResult,
  teamCode,
} from "./agent-callbacks.ts";
export type { AgentHost } from "./agent-calls.ts";
export { type AgentInvariant, type AgentKind, type Team, teamOf } from "./agent-team.ts";
export {
  agentTerm,
  ballotTerms,
  checkedState,
  fieldsOf,
  fieldValue,
  messageTerm,
  plainParts,
  voteOf,
} from "./agent-terms.ts";

const NATIVE = "mabeam";
const NATIVES = { ...SERVICE_FUNCTIONS, ...CONFIG_FUNCTIONS, ...EVENT_FUNCTIONS, ...VARIABLE_FUNCTIONS };

export async function loadPlatformConsole(): Promise<ConsoleRuntime> {
  const elixir = await loadElixir();
  const functions = new Map(
    Object.entries(NATIVES).map(([key, run]) => [key, nativeDefinition(NATIVE, key, run)]),
  );
  const base = { ...EMPTY_PROGRAM, modules: new Map([[NATIVE, { name: NATIVE, functions }]]) };
  const { program } = elixir.compile({ file: "mabeam.ex", text }, base);
  installExchanges(observeExchanges);
  installNotes(listRejectionNotes);
  return elixir.consoleWith({ program, modules: hookModules([CONSOLE_REQUESTS.add(answerInElixir)]) });
}

let offered: Program["offered"];

/**
 * Compiles files that run on the platform. They get the API as a library, so an error
 * inside the API has the user's line. Throws a `CompileError`.
 */
export function compileForPlatform(elixir: Elixir, files: readonly SourceFile[]): CompiledProject {
  const sources = [
    { file: "platform/platform.ex", text },
    { file: "platform/agent.ex", text: agentText },
  ];
  offered ??= createLibrary(sources, [{ name: NATIVE, blocking: NATIVES }, AGENT_MODULE], elixir.parse).find;
  return elixir.compileProject(files, { base: { ...EMPTY_PROGRAM, offered } });
}

/** What the nodes need beside such a program: the config server's answers to its requests. */
export const PLATFORM_MODULES: readonly Module[] = hookModules([PROGRAM_REQUESTS.add(answerInElixir)]);
