/** The name by which pictures, tables and sentences call a process. */

import { formatTerm, type Pid, type Process, type Term } from "../kernel/index.ts";
import { callbackStateOf, isSupervisor } from "../otp/index.ts";
import { CONSOLE_SERVER, EVALUATOR_LABEL } from "./console.ts";

const LENGTH_MAX = 60;
/** The label of a server that is named through a registry is its inspected key. */
const KEY = /^[-\d":{[%#<~]/;
const PLAIN = /^[a-z]/;
/** The library's callback modules, by what a program calls their processes. */
const BEHAVIOURS: ReadonlyMap<string, string> = new Map([
  ["Supervisor.Default", "Supervisor"],
  ["Agent.Server", "Agent"],
]);

/** The registered names and the labels of the processes that a node starts for itself. */
const RUNTIME_NAMES: ReadonlySet<string | undefined> = new Set([
  "rex",
  "rex_block_call",
  "net_kernel",
  "application_controller",
  "global_name_server",
  "timer_server",
  "telemetry_handler_table",
  CONSOLE_SERVER,
]);
const RUNTIME_LABEL =
  /^(init|:user|:global_registrar|Node\.monitor|Task\.async_stream|peer port|\{:(application_master|file),.*)$/;
/** A key such as `{Todo.Server, "bob"}` or `{:database_worker, 1}`. */
const TAGGED_KEY = /^\{(:?[A-Za-z][\w.]*), ([^,]+)\}$/;

/** Whether it belongs to the node itself, and not to the program. */
export function isRuntimeProcess({ name, label }: Pick<Process, "name" | "label">): boolean {
  return RUNTIME_NAMES.has(name) || RUNTIME_LABEL.test(label);
}

/** A tag that repeats the module is left out, and one that names a module replaces a behaviour's name. */
function withKey(kind: string, key: string): string {
  const [, tag, id = key] = TAGGED_KEY.exec(key) ?? [];
  const letters = (text: string): string => text.replace(/[:_.]/g, "").toLowerCase();
  if (tag === undefined || letters(kind).endsWith(letters(tag))) return `${kind} ${written(id)}`;
  return !tag.startsWith(":") && [...BEHAVIOURS.values()].includes(kind)
    ? `${tag} ${written(id)}`
    : `${kind} ${written(key)}`;
}

const isAlias = (term: Term): term is string => typeof term === "string" && term.startsWith("Elixir.");

function written(term: Term): string {
  const text = formatTerm(term, LENGTH_MAX);
  return BEHAVIOURS.get(text) ?? text;
}

/** As the console of n1 and its sequence diagrams write it. */
export function consolePid({ node, serial }: Pick<Pid, "node" | "serial">): string {
  return `#PID<${node === 0 ? 0 : node + 1}.${serial}.0>`;
}

/** Whether it is a server that has a key in a registry. */
export function hasRegistryKey({ label, loop }: Process): boolean {
  return loop !== undefined && KEY.test(label);
}

/**
 * An Elixir process goes by its registered name, or by its module with its key in a registry (`Chat.Room "lobby"`) or with its child
 * id (`Worker 2`). Any other goes by its child id, or else its label. `childId` is its id in its supervisor, if it has one.
 */
export function processName(process: Process, childId?: Term): string {
  const { name, label, entry, pid } = process;
  if (label === EVALUATOR_LABEL) return label;
  if (isAlias(name)) return written(name);
  // The process table asks this of up to a million plain processes.
  if (childId === undefined && name === undefined && entry.module !== "elixir" && PLAIN.test(label))
    return label;
  const module = callbackStateOf(process)?.module;
  if (hasRegistryKey(process) && (isAlias(module) || isSupervisor(process))) {
    const kind = written(isAlias(childId) ? childId : isAlias(module) ? module : "Supervisor");
    // A key with a reference or a pid tells a reader nothing.
    return /#\w+</.test(label) ? kind : withKey(kind, label);
  }
  if (entry.module !== "elixir" && !isAlias(module)) return written(childId ?? label);
  if (name !== undefined) return written(name);
  if (isAlias(childId)) return written(childId);
  const own = label === "fn" ? undefined : written(label.replace(/^fn in /, ""));
  const id = written(childId ?? "undefined");
  if (id === "undefined" || id.toLowerCase() === own?.toLowerCase()) return own ?? consolePid(pid);
  return own === undefined || id.includes(own) ? id : `${own} ${id}`;
}
