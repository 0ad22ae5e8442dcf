/** The name by which pictures, tables and sentences call a process. */

import { formatTerm, type Process, type Term } from "../../engine/kernel/index.ts";
import { callbackStateOf, isSupervisor } from "../../engine/otp/index.ts";

const LENGTH_MAX = 60;
/** The label of a server that is named through a registry is its inspected key. */
const KEY = /^[-\d":{[%#<~]/;
const PLAIN = /^[a-z]/;
/** The library's callback modules, by what a program calls their processes. */
const BEHAVIOURS: ReadonlyMap<string, string> = new Map([
  ["Supervisor.Default", "Supervisor"],
  ["Agent.Server", "Agent"],
]);

const isAlias = (term: Term): term is string => typeof term === "string" && term.startsWith("Elixir.");

function written(term: Term): string {
  const text = formatTerm(term, LENGTH_MAX);
  return BEHAVIOURS.get(text) ?? text;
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
  if (isAlias(name)) return written(name);
  // The process table asks this of up to a million plain processes.
  if (childId === undefined && name === undefined && entry.module !== "elixir" && PLAIN.test(label))
    return label;
  const module = callbackStateOf(process)?.module;
  if (hasRegistryKey(process) && (isAlias(module) || isSupervisor(process))) {
    const kind = written(isAlias(childId) ? childId : isAlias(module) ? module : "Supervisor");
    // A key with a reference or a pid tells a reader nothing.
    return /#\w+</.test(label) ? kind : `${kind} ${written(label)}`;
  }
  if (entry.module !== "elixir" && !isAlias(module)) return written(childId ?? label);
  if (name !== undefined) return written(name);
  if (isAlias(childId)) return written(childId);
  const own = label === "fn" ? undefined : written(label);
  const id = written(childId ?? "undefined");
  if (id === "undefined" || id.toLowerCase() === own?.toLowerCase()) return own ?? pid.toString();
  return own === undefined || id.includes(own) ? id : `${own} ${id}`;
}
